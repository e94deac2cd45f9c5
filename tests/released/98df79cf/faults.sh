#!/usr/bin/env bash
# Breaks and mends members, and follows the exit status of `status`.
. ./common.bash

ls -d "$CLONE"/compose/{03-etcd-tls,04-second-apiserver,05-scale-out,07-monitoring,08-upstream-etcd} \
  "$CLONE"/compose/{09-workers,10-hard-way,11-kubeadm,etcd-playground}

jarnetes up --ephemeral-ports --nodes 1 --console read-only &
jarnetes env --wait 600
. jarnetes-data/jarnetes.env
grep -q '^http://127.0.0.1:' jarnetes-data/console.url
jarnetes up --print-commands | grep ' kube-apiserver .*--etcd-servers='

exits 1 jarnetes member kill etcd-9
jarnetes member kill etcd-2
retry jarnetes etcdctl put color blue

# A monitor takes the names from the table, also when something is wrong.
exits 1 jarnetes status > status.txt
prints $'etcd-1\netcd-2\netcd-3' awk 'NR > 1 && NR < 5 { print $1 }' status.txt

jarnetes member cut etcd-1
exits 1 env ETCDCTL_COMMAND_TIMEOUT=2s jarnetes etcdctl put without quorum
jarnetes member mend
retry jarnetes status
retry prints blue jarnetes etcdctl get color --print-value-only
jarnetes stop
wait $!
