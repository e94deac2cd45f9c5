#!/usr/bin/env bash
# The first lab from a clone, with a crash in the middle.
. ./common.bash

read -r port1 port2 port3 _ <<< "$FREE_PORTS"
start() {
  "$CLONE/hack/run" up --ephemeral-ports --etcd-peer-ports "$port1,$port2,$port3" &
  up=$!
  exports=$("$CLONE/hack/run" env --wait 600)
  eval "$exports"
}

exits 1 "$CLONE/hack/run" env
start
prints $'node/node-0\nnode/node-1' kubectl get nodes -o name
kubectl create namespace workshop
kubectl -n workshop create deployment nginx --image=nginx --replicas=3
kubectl -n workshop rollout status deployment nginx
etcdctl endpoint status --cluster -w json | jq -e 'length == 3'
etcdctl get /registry --prefix --keys-only | grep -x /registry/deployments/workshop/nginx
etcdctl get /registry/namespaces/workshop --print-value-only | jq -e '.status.phase == "Active"'

kubectl -n workshop run failing --image=busybox --restart=Never \
  --annotations=jarnetes.io/exit-after=1s --annotations=jarnetes.io/exit-code=7
retry prints 7 kubectl -n workshop get pod failing \
  -o 'jsonpath={.status.containerStatuses[0].state.terminated.exitCode}'

# The directory is in use.
exits 1 jarnetes up --ephemeral-ports

kill -KILL $up
exits 137 wait $up
# This release could print the old variables during the next start.
rm -f jarnetes-data/jarnetes.env
start
prints 3 kubectl -n workshop get deployment nginx -o 'jsonpath={.spec.replicas}'
kubectl delete namespace workshop
kill $up
wait $up
jarnetes etcdutl check --data-dir jarnetes-data/etcd-3
