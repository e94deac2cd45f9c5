#!/usr/bin/env bash
# Installs the launchers, makes certificates, and restores a single etcd from a snapshot.
. ./common.bash

"$CLONE/hack/install" bin
ls bin/{jarnetes,etcd,etcdutl,kube-apiserver,kube-controller-manager,kube-scheduler}
ls -d "$CLONE"/compose/{00-etcd,01-etcd-cluster,02-control-plane,06-all-in-one}

bin/jarnetes pki init --out certs
ls certs/{ca.crt,admin.kubeconfig,kube-api-server.crt,service-accounts.key,encryption-config.yaml}
bin/jarnetes pki inspect certs | grep kube-api-server

read -r client_port peer_port _ <<< "$FREE_PORTS"
export ETCDCTL_ENDPOINTS=https://127.0.0.1:$client_port ETCDCTL_CACERT=certs/etcd/ca.crt
export ETCDCTL_CERT=certs/etcd/healthcheck-client.crt ETCDCTL_KEY=certs/etcd/healthcheck-client.key
peer=http://127.0.0.1:$peer_port
member=(--name one --initial-cluster "one=$peer" --initial-advertise-peer-urls "$peer")

start() { # FOLDER
  bin/etcd "${member[@]}" --data-dir "$1" --listen-peer-urls "$peer" \
    --listen-client-urls "$ETCDCTL_ENDPOINTS" --advertise-client-urls "$ETCDCTL_ENDPOINTS" \
    --cert-file certs/etcd/server.crt --key-file certs/etcd/server.key \
    --client-cert-auth --trusted-ca-file certs/etcd/ca.crt &
  retry etcdctl endpoint health
}
stop() {
  kill $!
  wait
}

start original
etcdctl put color blue
etcdctl snapshot save backup.db
etcdctl put color red
stop

head -c 5000 backup.db > truncated.db
exits 1 bin/etcdutl snapshot restore truncated.db "${member[@]}" --data-dir unused
bin/etcdutl snapshot restore backup.db "${member[@]}" --data-dir restored
start restored
prints blue etcdctl get color --print-value-only
stop
