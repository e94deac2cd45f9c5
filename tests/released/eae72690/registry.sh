#!/usr/bin/env bash
# Reads an object's history, a Secret and the logs, and stops the cluster.
. ./common.bash

exits 1 jarnetes status
jarnetes up --ephemeral-ports --members 1 --nodes 1 \
  --storage-media-type application/vnd.kubernetes.protobuf &
jarnetes env --wait 600
. jarnetes-data/jarnetes.env
retry jarnetes status
prints jarnetes kubectl config current-context

revision=$(kubectl create configmap colors --from-literal=sky=blue -o 'jsonpath={.metadata.resourceVersion}')
kubectl patch configmap colors -p '{"data": {"sky": "grey"}}'
jarnetes registry ls configmaps -n default | grep colors
jarnetes registry get cm/colors --rev "$revision" | grep 'sky: blue'
jarnetes registry history cm/colors | grep kubectl-patch
jarnetes registry diff cm/colors | grep '^+.*grey'
exits 1 jarnetes registry get cm/missing

kubectl create secret generic door --from-literal=word=sesame
jarnetes etcdctl get /registry/secrets/default/door --print-value-only | grep -ac '^k8s:enc:'
jarnetes registry get secret/door -o json | grep c2VzYW1l

jarnetes logs etcd-1 --tail 2 | prints 2 wc -l
jarnetes completion bash | bash -n
jarnetes stop
wait $!
[ ! -e jarnetes-data/jarnetes.env ]
