# Upstream's control plane instead of ours, on the etcd of 01-etcd-cluster. It has the flags and the
# certificates of etcd-playground/02-control-panel, whose certs/generate.sh makes them.
#   docker compose -f control-plane.yaml up -d
#   kubectl --kubeconfig=../etcd-playground/02-control-panel/certs/admin.kubeconfig get namespaces
networks:
  etcd:
    name: etcd
    external: true

services:
  kube-apiserver:
    image: registry.k8s.io/kube-apiserver:v1.31.0
    pull_policy: if_not_present
    extends:
      file: ../etcd-playground/02-control-panel/docker-compose.yaml
      service: kube-apiserver

  kube-controller-manager:
    image: registry.k8s.io/kube-controller-manager:v1.31.0
    pull_policy: if_not_present
    extends:
      file: ../etcd-playground/02-control-panel/docker-compose.yaml
      service: kube-controller-manager

  kube-scheduler:
    image: registry.k8s.io/kube-scheduler:v1.31.0
    pull_policy: if_not_present
    extends:
      file: ../etcd-playground/02-control-panel/docker-compose.yaml
      service: kube-scheduler
