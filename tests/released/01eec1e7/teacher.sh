#!/usr/bin/env bash
# A teacher tests a challenge before handing it out.
. ./common.bash

jarnetes challenge test ./monday --wait 5m
jarnetes challenge solution ./monday --commands | grep -x 'kubectl uncordon node-0'
jarnetes challenge list -o name | grep -x first-day

cp -r monday typo
sed s/level/levle/ monday/challenge.yaml > typo/challenge.yaml
exits 1 jarnetes challenge test ./typo > error.txt 2>&1
grep 'challenge.yaml:2' error.txt
