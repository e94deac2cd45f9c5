# The control plane and two workers that run real containers. The control plane's data lie in the
# folder jarnetes-data; the workers keep images and volumes in Docker's volumes. See docs/guide/workers.md.
x-jarnetes: &jarnetes
  image: ${JARNETES_IMAGE:-jarnetes}
  pull_policy: never
  # SELinux would deny the mounted folders and the socket.
  security_opt: [label=disable]
  logging: &logging
    driver: json-file
    options: {max-size: 20m, max-file: "2"}

x-worker-image: &worker-image
  image: ${JARNETES_IMAGE:-jarnetes}-worker
  pull_policy: never
  environment:
    OFFLINE: ${OFFLINE:-false}
    REGISTRY_MIRROR: ${REGISTRY_MIRROR:-}
    # The control plane has routes to the Pods.
    POD_PROXY: "false"
  # `docker compose logs worker-1` shows what would otherwise fill the screen.
  attach: false
  logging: *logging

# A worker starts containers itself, so it has nearly all rights of the host's root.
x-worker: &worker
  <<: *worker-image
  depends_on: [network]
  cap_add: [ALL]
  cap_drop: [SYS_RESOURCE]
  security_opt: [apparmor=unconfined, label=disable, seccomp=unconfined, systempaths=unconfined]
  device_cgroup_rules: ["a *:* rwm"]
  cgroup: private
  # systemd is the first process.
  init: false
  # As in the image, from which Podman drops it.
  healthcheck: {test: [CMD, worker, health], interval: 3s, timeout: 60s, start_period: 10m, retries: 20}
  # All its Pods together would otherwise weigh as much as one other container.
  cpu_shares: 4096
  tmpfs: ["/run:exec,mode=755"]

services:
  # Holds the control plane's address and ports while that restarts, and its routes to the Pods.
  network:
    <<: *worker-image
    build:
      context: ../worker
      args: [JARNETES_BASE, JARNETES_IMAGE, JARNETES_WORKER_PROGRAMS]
      network: ${JARNETES_BUILD_NETWORK:-}
    command: routes
    labels: [io.jarnetes.console]
    cap_add: [NET_ADMIN]
    security_opt: [label=disable]
    networks:
      default:
        aliases: [control-plane]
    volumes:
      - ./jarnetes-data/join:/join:ro
    ports:
      - ${LAB_ADDRESS:-127.0.0.1}:${APISERVER_PORT:-6443}:${APISERVER_PORT:-6443}
      - ${LAB_ADDRESS:-127.0.0.1}:${ETCD_1_PORT:-2379}:${ETCD_1_PORT:-2379}
      - ${LAB_ADDRESS:-127.0.0.1}:${ETCD_2_PORT:-22379}:${ETCD_2_PORT:-22379}
      - ${LAB_ADDRESS:-127.0.0.1}:${ETCD_3_PORT:-32379}:${ETCD_3_PORT:-32379}
      # The console; never on LAB_ADDRESS. Without CONSOLE_PORT, Docker chooses a free port.
      - 127.0.0.1:${CONSOLE_PORT:-}:7380

  control-plane:
    <<: *jarnetes
    network_mode: service:network
    # As in the image, from which Podman drops it.
    healthcheck: {test: [CMD, /opt/lab/health], interval: 3s, timeout: 60s, start_period: 10m, retries: 20}
    depends_on:
      network: {condition: service_started, restart: true}
    cpu_shares: 4096
    # UP_FLAGS has more flags. They find the files of this folder in /lab.
    command: >-
      up
      --external-workers=worker-1,worker-2
      --advertise-address=control-plane
      "--addons=${ADDONS:-}"
      --bind-address=0.0.0.0
      "--san=${SAN:-}"
      --apiserver-port=${APISERVER_PORT:-6443}
      --etcd-client-ports=${ETCD_1_PORT:-2379},${ETCD_2_PORT:-22379},${ETCD_3_PORT:-32379}
      --console=${CONSOLE:-on}
      --data-dir=/data/jarnetes-data
      ${UP_FLAGS:-}
    environment:
      JARNETES_LAB: "true"
      JARNETES_CONTAINER: ${COMPOSE_PROJECT_NAME}-control-plane-1
    volumes:
      - ./jarnetes-data:/data/jarnetes-data
      - data:/volume
      - .:/lab:ro

  worker-1:
    <<: *worker
    hostname: worker-1
    labels: [io.jarnetes.worker=worker-1, "io.jarnetes.cluster=${COMPOSE_PROJECT_NAME}"]
    volumes:
      - ./jarnetes-data/join:/join:ro
      - worker-1:/var
    ports:
      - ${LAB_ADDRESS:-127.0.0.1}:${NODE_PORT:-30080}:30080

  worker-2:
    <<: *worker
    hostname: worker-2
    labels: [io.jarnetes.worker=worker-2, "io.jarnetes.cluster=${COMPOSE_PROJECT_NAME}"]
    volumes:
      - ./jarnetes-data/join:/join:ro
      - worker-2:/var

  # Provides the image if there is none, and says what to type when the lab is ready.
  guide:
    <<: *jarnetes
    build:
      context: ../..
      args: [JARNETES_BASE, JARNETES_IMAGE, JARNETES_KUBECTL]
      network: ${JARNETES_BUILD_NETWORK:-}
    depends_on:
      control-plane: {condition: service_healthy}
      worker-1: {condition: service_healthy}
      worker-2: {condition: service_healthy}
    entrypoint: [/opt/lab/guide]
    environment:
      NEXT: |
        kubectl create deployment web --image=nginx
        kubectl create service nodeport web --tcp=80 --node-port=30080
        kubectl rollout status deployment web
        curl --retry 5 --retry-all-errors 127.0.0.1:${NODE_PORT:-30080}
        kubectl logs deployment/web
      NOTE: |
        With kubectl and etcdctl of your own, begin with: . ./jarnetes-data/jarnetes.env
        Or, in any shell, PowerShell too: kubectl --kubeconfig ./jarnetes-data/pki/admin.kubeconfig get nodes
        For kubectl top, Ingresses, Gateways and LoadBalancer Services, start once with ADDONS=all.
      SETTLE_SECONDS: 1

  # docker compose run --rm tools
  tools:
    <<: *jarnetes
    profiles: [tools]
    entrypoint: /opt/lab/tools
    # It prints the console's token.
    logging: {driver: none}
    environment:
      FORWARD: >-
        ${APISERVER_PORT:-6443}=control-plane:${APISERVER_PORT:-6443}
        ${ETCD_1_PORT:-2379}=control-plane:${ETCD_1_PORT:-2379}
        ${ETCD_2_PORT:-22379}=control-plane:${ETCD_2_PORT:-22379}
        ${ETCD_3_PORT:-32379}=control-plane:${ETCD_3_PORT:-32379}
        42379=control-plane:42379 52379=control-plane:52379 62379=control-plane:62379 12379=control-plane:12379
        ${NODE_PORT:-30080}=worker-1:30080
      JARNETES_CLUSTER: ${COMPOSE_PROJECT_NAME}
      JARNETES_DATA_DIR: /lab/jarnetes-data
      JARNETES_IMAGE: ${JARNETES_IMAGE:-}
      JARNETES_UP_HOST: control-plane
      JARNETES_ETCDCTL_DEFAULTS: "true"
      CONSOLE_TOKEN_FILE: /lab/jarnetes-data/console.token
      KUBECONFIG: /lab/jarnetes-data/pki/admin.kubeconfig
      ETCDCTL_ENDPOINTS: https://127.0.0.1:${ETCD_1_PORT:-2379},https://127.0.0.1:${ETCD_2_PORT:-22379},https://127.0.0.1:${ETCD_3_PORT:-32379}
      ETCDCTL_CACERT: /lab/jarnetes-data/pki/etcd/ca.crt
      ETCDCTL_CERT: /lab/jarnetes-data/pki/etcd/healthcheck-client.crt
      ETCDCTL_KEY: /lab/jarnetes-data/pki/etcd/healthcheck-client.key
    volumes:
      - .:/lab
      # The repairs that `up` prints name its own paths.
      - ./jarnetes-data:/data/jarnetes-data
      - ${DOCKER_SOCKET:-/var/run/docker.sock}:/run/docker.sock

volumes:
  # When this is removed, the next start moves the cluster into jarnetes-data/snapshots.
  data:
  worker-1:
  worker-2:
