# Two machines with containerd, a kubelet and kubeadm, and no cluster yet. To reach it, use
# the tools' shell. Lab 12 extends both machines.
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

services:
  master:
    <<: *node
    build:
      context: ../worker
      args: [JARNETES_BASE, JARNETES_IMAGE, JARNETES_WORKER_PROGRAMS]
      network: ${JARNETES_BUILD_NETWORK:-}
    container_name: master
    hostname: master
    volumes:
      - master:/var

  node-1:
    <<: *node
    container_name: node-1
    hostname: node-1
    volumes:
      - node-1:/var

  # Provides the image if there is none, and says what to type when the lab is ready. It also serves
  # the console.
  guide:
    <<: *jarnetes
    build:
      context: ../..
      args: [JARNETES_BASE, JARNETES_IMAGE, JARNETES_KUBECTL]
      network: ${JARNETES_BUILD_NETWORK:-}
    depends_on:
      master: {condition: service_healthy}
      node-1: {condition: service_healthy}
    entrypoint: [/opt/lab/guide]
    labels: [io.jarnetes.console]
    ports:
      # The console; never on LAB_ADDRESS. Without CONSOLE_PORT, Docker chooses a free port.
      - 127.0.0.1:${CONSOLE_PORT:-}:7380
    volumes:
      - master:/master:ro
    environment:
      CONSOLE: ${CONSOLE:-on}
      ETCDCTL_ENDPOINTS: https://master:2379
      ETCDCTL_CACERT: /master/etc/kubernetes/pki/etcd/ca.crt
      ETCDCTL_CERT: /master/etc/kubernetes/pki/etcd/healthcheck-client.crt
      ETCDCTL_KEY: /master/etc/kubernetes/pki/etcd/healthcheck-client.key
      NEXT: docker exec master kubeadm version
      NOTE: |
        The lesson for this lab is docs/labs/16-kubeadm.md. The console answers only after `kubeadm init`.

  # docker compose run --rm tools
  tools:
    <<: *jarnetes
    profiles: [tools]
    entrypoint: /opt/lab/tools
    # It prints the console's token.
    logging: {driver: none}
    environment:
      FORWARD: 6443=master:6443
      JARNETES_IMAGE: ${JARNETES_IMAGE:-}
    volumes:
      - .:/lab
      - ${DOCKER_SOCKET:-/var/run/docker.sock}:/run/docker.sock

volumes:
  master:
  node-1:
