# The cluster that courses assume: kubeadm makes it of the nodes controlplane and node01, with our
# programs as its static Pods. Its data lie in Docker's volumes. See docs/guide/exam.md.
x-jarnetes: &jarnetes
  image: ${JARNETES_IMAGE:-jarnetes}
  pull_policy: never
  # SELinux would deny the mounted folders and the socket.
  security_opt: [label=disable]
  logging:
    driver: json-file
    options: {max-size: 20m, max-file: "2"}

# A node of lab 11, which has nearly all rights of the host's root.
x-node: &node
  command: exam-node
  # Only the steps of the start are logged. The rest is in the node's journal.
  attach: true
  depends_on:
    programs: {condition: service_completed_successfully}
  # As in the image, from which Podman drops it.
  healthcheck: {test: [CMD, worker, health], interval: 3s, timeout: 60s, start_period: 20m, retries: 20}
  environment:
    ADDONS: ${ADDONS:-}
    # kubeadm copies every variable that ends in _PROXY into its Pods.
    POD_PROXY: ""
    POD_RANGE: 10.244.0.0/16
    SERVICE_RANGE: 10.96.0.0/12
    CLUSTER_DNS: 10.96.0.10

services:
  # Provides the image if there is none, and hands our programs to the nodes.
  programs:
    <<: *jarnetes
    build:
      context: ../..
      args: [JARNETES_BASE, JARNETES_IMAGE, JARNETES_KUBECTL]
      network: ${JARNETES_BUILD_NETWORK:-}
    entrypoint: /opt/lab/share-programs
    volumes:
      - exam:/exam

  controlplane:
    <<: *node
    extends: {file: ../11-kubeadm/compose.yaml, service: master}
    container_name: controlplane
    hostname: controlplane
    labels: [io.jarnetes.worker=controlplane, "io.jarnetes.cluster=${COMPOSE_PROJECT_NAME}"]
    networks:
      default: {ipv4_address: "${NODE_NETWORK:-172.16.80}.10"}
    volumes:
      # `docker compose cp` sees only what Docker has mounted.
      - controlplane:/var
      - controlplane-data:/data
      - controlplane-kubernetes:/etc/kubernetes
      - controlplane-home:/home
      - controlplane-mnt:/mnt
      - controlplane-opt:/opt
      - controlplane-root:/root
      - controlplane-srv:/srv
      - controlplane-tmp:/tmp
      - exam:/exam
      - .:/lab:ro

  node01:
    <<: *node
    extends: {file: ../11-kubeadm/compose.yaml, service: node-1}
    container_name: node01
    hostname: node01
    labels: [io.jarnetes.worker=node01, "io.jarnetes.cluster=${COMPOSE_PROJECT_NAME}"]
    networks:
      default: {ipv4_address: "${NODE_NETWORK:-172.16.80}.11"}
    volumes:
      - node01:/var
      - node01-data:/data
      - node01-kubernetes:/etc/kubernetes
      - node01-home:/home
      - node01-mnt:/mnt
      - node01-opt:/opt
      - node01-root:/root
      - node01-srv:/srv
      - node01-tmp:/tmp
      - exam:/exam
    ports:
      - 127.0.0.1:${NODE_PORT:-30080}:30080

  # Says what to type when the lab is ready, and serves the console.
  guide:
    <<: *jarnetes
    depends_on:
      controlplane: {condition: service_healthy}
      node01: {condition: service_healthy}
    entrypoint: [/opt/lab/guide]
    labels: [io.jarnetes.console]
    ports:
      # The console. Without CONSOLE_PORT, Docker chooses a free port.
      - 127.0.0.1:${CONSOLE_PORT:-}:7380
    volumes:
      - controlplane-kubernetes:/controlplane/etc/kubernetes:ro
    environment:
      CONSOLE: ${CONSOLE:-on}
      ETCDCTL_ENDPOINTS: https://controlplane:2379
      ETCDCTL_CACERT: /controlplane/etc/kubernetes/pki/etcd/ca.crt
      ETCDCTL_CERT: /controlplane/etc/kubernetes/pki/etcd/healthcheck-client.crt
      ETCDCTL_KEY: /controlplane/etc/kubernetes/pki/etcd/healthcheck-client.key
      NEXT: |
        kubectl get nodes
        ssh node01
      NOTE: |
        For Ingresses, Gateways and LoadBalancer Services, put ADDONS=all into the file .env.
      SETTLE_SECONDS: 0

  # docker compose run --rm tools
  tools:
    <<: *jarnetes
    profiles: [tools]
    entrypoint: /opt/lab/node-shell
    # It prints the console's token.
    logging: {driver: none}
    environment:
      JARNETES_CLUSTER: ${COMPOSE_PROJECT_NAME}
    volumes:
      - ${DOCKER_SOCKET:-/var/run/docker.sock}:/run/docker.sock

# kubeadm writes the nodes' addresses into certificates, so they are fixed. Docker's own choices begin
# at 172.17.0.0. Addresses from .200 on are for load balancers.
networks:
  default:
    ipam:
      config:
        - subnet: ${NODE_NETWORK:-172.16.80}.0/24
          ip_range: ${NODE_NETWORK:-172.16.80}.128/26
          gateway: ${NODE_NETWORK:-172.16.80}.1

volumes:
  controlplane:
  node01:
  exam:
  controlplane-data:
  controlplane-home:
  controlplane-kubernetes:
  controlplane-mnt:
  controlplane-opt:
  controlplane-root:
  controlplane-srv:
  controlplane-tmp:
  node01-data:
  node01-home:
  node01-kubernetes:
  node01-mnt:
  node01-opt:
  node01-root:
  node01-srv:
  node01-tmp:
