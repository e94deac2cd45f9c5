#!/usr/bin/env bash
# After a failed `up --detach`, a script restores a backup or starts over, on the same port.
. ./common.bash

start() { up --detach --apiserver-port "${FREE_PORTS%% *}"; }

start
. jarnetes-data/jarnetes.env
kubectl create configmap precious
jarnetes snapshot save nightly
jarnetes stop

damage
exits 1 start
jarnetes snapshot restore nightly
start
. jarnetes-data/jarnetes.env
kubectl get configmap precious
jarnetes stop

damage
exits 1 start
retry rm -r jarnetes-data
start
. jarnetes-data/jarnetes.env
prints '' kubectl get configmap precious --ignore-not-found
jarnetes stop
