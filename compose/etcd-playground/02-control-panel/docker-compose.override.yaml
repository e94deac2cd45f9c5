# What this lab has beyond the workshop's file. Compose reads both. They are apart because
# 08-upstream-etcd/control-plane.yaml extends the other one, and must not inherit these services.
x-jarnetes: &jarnetes
  image: ${JARNETES_IMAGE:-jarnetes}
  pull_policy: never
  logging:
    driver: json-file
    options: {max-size: 20m, max-file: "2"}
  networks: [etcd]

x-component: &component
  depends_on:
    certs: {condition: service_completed_successfully}

services:
  kube-apiserver: *component
  kube-controller-manager: *component
  kube-scheduler: *component
  kubectl: *component

  # Creates the certificates and keys that are missing, and gives each component's folder what it
  # needs. A start leaves files that you have changed there alone; generate.sh replaces them.
  certs:
    image: ${JARNETES_IMAGE:-jarnetes}
    security_opt: [label=disable]
    pull_policy: never
    network_mode: none
    working_dir: /lab/certs
    entrypoint:
      - /opt/lab/as-owner
      - bash
      - -ec
      - |
        jarnetes pki init --out /lab/certs
        copy() { cp --update="$${UPDATE:-none}" "$$@"; }
        copy ca.crt ca.key kube-api-server.crt kube-api-server.key service-accounts.crt \
          service-accounts.key encryption-config.yaml ../apiserver/
        copy ca.crt ca.key kube-api-server.crt kube-api-server.key service-accounts.key \
          kube-controller-manager.kubeconfig ../controller-manager/
        copy kube-scheduler.kubeconfig /kube-scheduler.yaml ../scheduler/
        umask 077
        sed 's/127\.0\.0\.1/kube-apiserver/' admin.kubeconfig > /tmp/config
        copy /tmp/config ../kubectl/
    volumes:
      - .:/lab
      - ../../02-control-plane/kube-scheduler.yaml:/kube-scheduler.yaml:ro

  # Provides the image if there is none, and says what to type when the lab is ready.
  guide:
    <<: *jarnetes
    security_opt: [label=disable]
    build:
      context: ../../..
      args: [JARNETES_BASE, JARNETES_IMAGE, JARNETES_KUBECTL]
      network: ${JARNETES_BUILD_NETWORK:-}
    entrypoint:
      - /opt/lab/guide
      - kube-apiserver:6443
      - kube-scheduler:10259
      # This exists once the controllers are working.
      - /registry/configmaps/default/kube-root-ca.crt
    environment:
      NEXT: |
        kubectl get namespaces
        etcdctl get /registry/namespaces --prefix --keys-only
      NOTE: |
        Its objects are stored in 01-cluster, and stay until that lab starts over.
      NEEDS: The lab 01-cluster has to run.

  # docker compose run --rm tools
  tools:
    <<: *jarnetes
    security_opt: [label=disable]
    profiles: [tools]
    entrypoint: /opt/lab/tools
    # It prints the console's token.
    logging: {driver: none}
    environment:
      ETCDCTL_ENDPOINTS: http://127.0.0.1:2379,http://127.0.0.1:2380,http://127.0.0.1:2381
      KUBECONFIG: /certs/admin.kubeconfig
    volumes:
      - .:/lab
      - ./certs:/certs
      - ${DOCKER_SOCKET:-/var/run/docker.sock}:/run/docker.sock
