#!/usr/bin/env bash
# Starts from a snapshot that this release has saved, and brings deleted objects back.
. ./common.bash

jarnetes up --detach --ephemeral-ports --from class.zip
. jarnetes-data/jarnetes.env
prints node/node-0 kubectl get nodes -o name
prints c2VzYW1l kubectl -n shop get secret door -o 'jsonpath={.data.word}'
kubectl -n shop rollout status deployment web

jarnetes etcdctl snapshot save night.db
jarnetes etcdutl check night.db
prints 3 jarnetes open night.db -- kubectl -n shop get configmap prices -o 'jsonpath={.data.tea}'
exits 7 jarnetes open class.zip -- sh -c 'exit 7'

kubectl delete namespace shop
jarnetes etcdctl snapshot save now.db
jarnetes registry changes night.db now.db --type namespaces | grep 'deleted .*/registry/namespaces/shop'
jarnetes registry export ns/shop --snapshot night.db | kubectl apply -f -
prints 3 kubectl -n shop get configmap prices -o 'jsonpath={.data.tea}'
prints '' kubectl -n shop get secret door --ignore-not-found

exits 1 jarnetes snapshot restore missing
jarnetes snapshot restore class.zip
kubectl -n shop get secret door
jarnetes stop
