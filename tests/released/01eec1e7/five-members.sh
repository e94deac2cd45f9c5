#!/usr/bin/env bash
# Continues with static Pods that this release has run: etcd grew from three members to five,
# and the API server's manifest got the admission plugin AlwaysPullImages.
. ./common.bash

tar -xf five-members.tar.xz
jarnetes up --detach --ephemeral-ports
. jarnetes-data/jarnetes.env

retry jarnetes status
jarnetes etcdctl member list -w json | jq -e '[.members[].name] | sort == ["etcd-\(range(1; 6))"]'
has_five_pods() { kubectl -n kube-system get pods -o name | prints 5 grep -c ^pod/etcd-; }
retry has_five_pods
prints c2VzYW1l kubectl -n shop get secret door -o 'jsonpath={.data.word}'
prints Always kubectl -n shop run new --image=nginx:1 -o 'jsonpath={.spec.containers[0].imagePullPolicy}'

# The upgrade has rolled nothing out again.
kubectl -n shop scale deployment web --replicas=3
kubectl -n shop rollout status deployment web
kubectl -n shop get replicasets -o name | prints 1 wc -l

has_finding() {
  exits 1 jarnetes status -o json | jq -e '.healthy == false and has("components") and has("notes")
    and (.findings[0] | has("kind") and has("cause") and has("effects") and has("commands"))'
}
mv jarnetes-data/manifests/kube-scheduler.yaml .
retry has_finding
mv kube-scheduler.yaml jarnetes-data/manifests/
retry jarnetes status
jarnetes stop
