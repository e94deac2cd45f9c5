# kube-apiserver, kube-controller-manager and kube-scheduler on the etcd of 01-etcd-cluster, by the
# workshop's names, ports and flags. The first start fills the folder certs; kubectl on the host
# needs --kubeconfig=certs/admin.kubeconfig.
networks:
  etcd:
    name: etcd
    external: true

x-jarnetes: &jarnetes
  image: ${JARNETES_IMAGE:-jarnetes}
  pull_policy: never
  # SELinux would deny the mounted folders and the socket.
  security_opt: [label=disable]
  logging:
    driver: json-file
    options: {max-size: 20m, max-file: "2"}
  networks: [etcd]

x-component: &component
  <<: *jarnetes
  depends_on:
    certs: {condition: service_completed_successfully}

services:
  # Creates the certificates and keys that are missing.
  certs:
    <<: *jarnetes
    command: [pki, init, --out, /certs]
    volumes:
      - ${CERTS:-./certs}:/certs
      - .:/lab:ro

  kube-apiserver:
    <<: *component
    container_name: kube-apiserver
    entrypoint: /usr/local/bin/kube-apiserver
    networks:
      etcd:
        # 04-second-apiserver shares the usual name. This one reaches only the first server.
        aliases: [kube-apiserver-0]
    command:
      - --bind-address=0.0.0.0
      - --client-ca-file=/var/lib/kubernetes/ca.crt
      - --etcd-servers=http://etcd-1:2379,http://etcd-2:2379,http://etcd-3:2379
      - --encryption-provider-config=/var/lib/kubernetes/encryption-config.yaml
      - --kubelet-certificate-authority=/var/lib/kubernetes/ca.crt
      - --kubelet-client-key=/var/lib/kubernetes/kube-api-server.key
      - --kubelet-client-certificate=/var/lib/kubernetes/kube-api-server.crt
      - --service-account-key-file=/var/lib/kubernetes/service-accounts.crt
      - --service-account-signing-key-file=/var/lib/kubernetes/service-accounts.key
      - --service-account-issuer=https://kube-apiserver:6443
      - --service-cluster-ip-range=10.0.0.0/24
      - --service-node-port-range=30000-32767
      - --storage-media-type=application/json
      - --tls-cert-file=/var/lib/kubernetes/kube-api-server.crt
      - --tls-private-key-file=/var/lib/kubernetes/kube-api-server.key
    volumes:
      - ${CERTS:-./certs}:/var/lib/kubernetes:ro
    ports:
      - ${LAB_ADDRESS:-127.0.0.1}:${APISERVER_PORT:-6443}:6443

  kube-controller-manager:
    <<: *component
    container_name: kube-controller-manager
    entrypoint: /usr/local/bin/kube-controller-manager
    command:
      - --cluster-cidr=10.200.0.0/16
      - --cluster-name=kubernetes
      - --cluster-signing-cert-file=/var/lib/kubernetes/ca.crt
      - --cluster-signing-key-file=/var/lib/kubernetes/ca.key
      - --kubeconfig=/var/lib/kubernetes/kube-controller-manager.kubeconfig
      - --root-ca-file=/var/lib/kubernetes/ca.crt
      - --service-account-private-key-file=/var/lib/kubernetes/service-accounts.key
      - --service-cluster-ip-range=10.0.0.0/24
      - --use-service-account-credentials=true
    volumes:
      - ${CERTS:-./certs}:/var/lib/kubernetes:ro

  kube-scheduler:
    <<: *component
    container_name: kube-scheduler
    entrypoint: /usr/local/bin/kube-scheduler
    command:
      - --config=/etc/kubernetes/kube-scheduler.yaml
    volumes:
      - ./kube-scheduler.yaml:/etc/kubernetes/kube-scheduler.yaml:ro
      - ${CERTS:-./certs}:/var/lib/kubernetes:ro

  # Provides the image if there is none, and says what to type when the lab is ready.
  guide:
    <<: *jarnetes
    build:
      context: ../..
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
        Its objects are stored in 01-etcd-cluster, and stay until that lab starts over.
      NEEDS: The lab 01-etcd-cluster has to run.

  # docker compose run --rm tools
  tools:
    <<: *jarnetes
    profiles: [tools]
    entrypoint: /opt/lab/tools
    # It prints the console's token.
    logging: {driver: none}
    environment:
      ETCDCTL_ENDPOINTS: http://127.0.0.1:2379,http://127.0.0.1:2380,http://127.0.0.1:2381
      KUBECONFIG: /certs/admin.kubeconfig
    volumes:
      - .:/lab
      - ${CERTS:-./certs}:/certs
      - ${DOCKER_SOCKET:-/var/run/docker.sock}:/run/docker.sock
