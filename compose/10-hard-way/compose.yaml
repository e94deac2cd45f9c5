# A control plane as "Kubernetes the hard way" sets it up, and a machine, node-0, that you make a
# worker by hand. To reach it, use the tools' shell.
x-jarnetes: &jarnetes
  image: ${JARNETES_IMAGE:-jarnetes}
  pull_policy: never
  # SELinux would deny the mounted folders and the socket.
  security_opt: [label=disable]
  logging: &logging
    driver: json-file
    options: {max-size: 20m, max-file: "2"}

# A node starts containers itself, so it has nearly all rights of the host's root.
x-node: &node
  image: ${JARNETES_IMAGE:-jarnetes}-worker
  pull_policy: never
  command: manual
  environment:
    OFFLINE: ${OFFLINE:-false}
    REGISTRY_MIRROR: ${REGISTRY_MIRROR:-}
  attach: false
  logging: *logging
  cap_add: [ALL]
  cap_drop: [SYS_RESOURCE]
  security_opt: [apparmor=unconfined, label=disable, seccomp=unconfined, systempaths=unconfined]
  device_cgroup_rules: ["a *:* rwm"]
  cgroup: private
  # systemd is the first process.
  init: false
  # As in the image, from which Podman drops it.
  healthcheck: {test: [CMD, worker, health], interval: 3s, timeout: 60s, start_period: 10m, retries: 20}
  cpu_shares: 4096
  tmpfs: ["/run:exec,mode=755"]

x-component: &component
  <<: *jarnetes
  depends_on:
    certs: {condition: service_completed_successfully}
  volumes:
    - ./certs:/certs:ro

services:
  # Creates the certificates and keys that are missing.
  certs:
    <<: *jarnetes
    command: [pki, init, --out, /certs]
    volumes:
      - ./certs:/certs
      - .:/lab:ro

  etcd:
    <<: *jarnetes
    command:
      - etcd
      - --advertise-client-urls=http://etcd:2379
      - --data-dir=/var/lib/etcd/data
      - --listen-client-urls=http://0.0.0.0:2379
    volumes:
      - etcd:/var/lib/etcd

  kube-apiserver:
    <<: *component
    command:
      - kube-apiserver
      - --authorization-mode=Node,RBAC
      - --bind-address=0.0.0.0
      - --client-ca-file=/certs/ca.crt
      - --enable-admission-plugins=NodeRestriction
      - --encryption-provider-config=/certs/encryption-config.yaml
      - --etcd-servers=http://etcd:2379
      - --kubelet-certificate-authority=/certs/ca.crt
      - --kubelet-client-certificate=/certs/kube-api-server.crt
      - --kubelet-client-key=/certs/kube-api-server.key
      - --service-account-issuer=https://kube-apiserver:6443
      - --service-account-key-file=/certs/service-accounts.crt
      - --service-account-signing-key-file=/certs/service-accounts.key
      - --service-cluster-ip-range=10.0.0.0/24
      - --storage-media-type=application/json
      - --tls-cert-file=/certs/kube-api-server.crt
      - --tls-private-key-file=/certs/kube-api-server.key

  kube-controller-manager:
    <<: *component
    command:
      - kube-controller-manager
      - --kubeconfig=/certs/kube-controller-manager.kubeconfig
      - --root-ca-file=/certs/ca.crt
      - --service-account-private-key-file=/certs/service-accounts.key
      - --use-service-account-credentials=true

  kube-scheduler:
    <<: *component
    command: [kube-scheduler, --kubeconfig=/certs/kube-scheduler.kubeconfig]

  node-0:
    <<: *node
    build:
      context: ../worker
      args: [JARNETES_BASE, JARNETES_IMAGE, JARNETES_WORKER_PROGRAMS]
      network: ${JARNETES_BUILD_NETWORK:-}
    container_name: node-0
    hostname: node-0
    volumes:
      - node-0:/var

  # Provides the image if there is none, and says what to type when the lab is ready. It also serves
  # the console.
  guide:
    <<: *jarnetes
    build:
      context: ../..
      args: [JARNETES_BASE, JARNETES_IMAGE, JARNETES_KUBECTL]
      network: ${JARNETES_BUILD_NETWORK:-}
    depends_on:
      node-0: {condition: service_healthy}
    entrypoint: [/opt/lab/guide, "kube-apiserver:6443"]
    labels: [io.jarnetes.console]
    ports:
      # The console; never on LAB_ADDRESS. Without CONSOLE_PORT, Docker chooses a free port.
      - 127.0.0.1:${CONSOLE_PORT:-}:7380
    environment:
      CONSOLE: ${CONSOLE:-on}
      ETCDCTL_ENDPOINTS: http://etcd:2379
      NEXT: kubectl get nodes
      NOTE: |
        The lesson for this lab is docs/labs/14-worker-by-hand.md.

  # docker compose run --rm tools
  tools:
    <<: *jarnetes
    profiles: [tools]
    entrypoint: /opt/lab/tools
    # It prints the console's token.
    logging: {driver: none}
    environment:
      FORWARD: 2379=etcd:2379 6443=kube-apiserver:6443
      KUBECONFIG: /lab/certs/admin.kubeconfig
    volumes:
      - .:/lab
      - ${DOCKER_SOCKET:-/var/run/docker.sock}:/run/docker.sock

volumes:
  node-0:
  etcd:
