#!/usr/bin/env bash
# Puts back an object that was overwritten in etcd, and saves the disk of a PVC that is being deleted.
. ./common.bash

jarnetes up --detach --ephemeral-ports --members 1 --nodes 1
. jarnetes-data/jarnetes.env

kubectl create -f - << 'END'
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: orders}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
---
apiVersion: v1
kind: Pod
metadata: {name: db}
spec:
  containers: [{name: db, image: nginx, volumeMounts: [{name: orders, mountPath: /orders}]}]
  volumes: [{name: orders, persistentVolumeClaim: {claimName: orders}}]
END
kubectl wait pod/db --for=condition=Ready --timeout=5m
volume=$(kubectl get pvc orders -o 'jsonpath={.spec.volumeName}')
uid=$(kubectl get pv "$volume" -o 'jsonpath={.metadata.uid}')
policy() { kubectl get pv "$volume" -o 'jsonpath={.spec.persistentVolumeReclaimPolicy}'; }
prints Delete policy

# The Pod keeps the PVC Terminating until the first step has run.
kubectl delete pvc orders --wait=false
jarnetes registry export pvc/orders --output-dir orders > commands.txt
sed -n 1p commands.txt | grep 0-save
grep 0-wait commands.txt
sh orders/0-save.sh
prints Retain policy
kubectl delete pod db
kubectl wait pvc/orders --for=delete --timeout=5m
sed 1d commands.txt > others.sh
sh -e others.sh
kubectl wait pvc/orders '--for=jsonpath={.status.phase}=Bound' --timeout=5m
prints "$volume" kubectl get pvc orders -o 'jsonpath={.spec.volumeName}'
prints "$uid" kubectl get pv "$volume" -o 'jsonpath={.metadata.uid}'

key=/registry/configmaps/default/prices
kubectl create configmap prices --from-literal=tea=3
jarnetes etcdctl get $key --print-value-only > good.bin
jarnetes etcdctl put $key oops
jarnetes registry repair $key
jarnetes etcdctl get $key --print-value-only | cmp - good.bin
prints oops cat jarnetes-data/saved-value-*
retry prints 3 kubectl get configmap prices -o 'jsonpath={.data.tea}'

# A key that never held an object has no good value.
key=/registry/configmaps/default/stray
jarnetes etcdctl put $key stray
if jarnetes registry repair $key; then exit 1; fi
jarnetes registry repair $key --remove
prints '' jarnetes etcdctl get $key
jarnetes stop
