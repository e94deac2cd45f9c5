#!/usr/bin/env bash
# Drives a temporary control plane through its standard input and output.
. ./common.bash

mkfifo commands answers
jarnetes up --temporary --ephemeral-ports --members 1 --data-dir data < commands > answers &
exec 3> commands 4< answers

line=
until [[ $line == 'ready in '* ]]; do read -r line <&4; done
. data/jarnetes.env

ask() { # COMMAND
  local line=
  echo "$1" >&3
  until [[ $line == 'ok '* || $line == 'error '* ]]; do read -r line <&4 || return; done
  echo "$line"
}

kubectl create configmap before
ask 'save clean' | grep '^ok save'
kubectl create configmap after
ask 'reset clean' | grep '^ok reset'
prints configmap/before kubectl get configmap before after --ignore-not-found -o name
ask 'reset unknown' | grep '^error reset.*: '

kubectl create cronjob nightly --image=busybox --schedule='0 3 * * *'
ask 'advance PT26H' | grep '^ok advance'
has_job() { kubectl get jobs -o name | grep nightly-; }
retry has_job

exec 3>&-
wait $!
[ ! -e data ]
