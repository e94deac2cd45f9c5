#!/usr/bin/env bash
# Repairs a cluster that keeps running after its failed start, and exports a deleted object.
. ./common.bash

up() { jarnetes up --detach --ephemeral-ports --members 1 --api-only --etcd-peer-ports "${FREE_PORTS##* }"; }

up
jarnetes stop
cp jarnetes-data/pki/admin.key jarnetes-data/pki/kube-api-server.key
exits 1 up
jarnetes env --allow-unready | grep KUBECONFIG
exits 1 jarnetes status
jarnetes pki repair
jarnetes member restart
jarnetes env --wait 600
. jarnetes-data/jarnetes.env

revision=$(kubectl create configmap prices --from-literal=tea=3 -o 'jsonpath={.metadata.resourceVersion}')
kubectl delete configmap prices
jarnetes registry export configmaps --deleted-since "$revision" > deleted.yaml
kubectl apply --server-side --force-conflicts --field-manager=jarnetes -f deleted.yaml
prints 3 kubectl get configmap prices -o 'jsonpath={.data.tea}'
jarnetes stop
