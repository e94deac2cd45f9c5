# Everything in one container: three members of etcd, the control plane, two simulated nodes. Its
# data lie in the folder jarnetes-data, or in the one that DATA names. The ports are the same inside
# and outside, so that the kubeconfig is right for both.
x-jarnetes: &jarnetes
  image: ${JARNETES_IMAGE:-jarnetes}
  pull_policy: never
  # SELinux would deny the mounted folders and the socket.
  security_opt: [label=disable]
  logging:
    driver: json-file
    options: {max-size: 20m, max-file: "2"}

services:
  jarnetes:
    <<: *jarnetes
    container_name: jarnetes
    labels: [io.jarnetes.console]
    # UP_FLAGS has more flags. They find the files of this folder in /lab.
    command: >-
      up
      --bind-address=0.0.0.0
      "--san=${SAN:-}"
      --apiserver-port=${APISERVER_PORT:-6443}
      --etcd-client-ports=${ETCD_1_PORT:-2379},${ETCD_2_PORT:-22379},${ETCD_3_PORT:-32379}
      --console=${CONSOLE:-on}
      --data-dir=/data/jarnetes-data
      ${UP_FLAGS:-}
    environment:
      JARNETES_LAB: "true"
      # A folder that you have named yourself never starts over.
      KEEP_DATA: ${DATA:-}
    volumes:
      - ${DATA:-./jarnetes-data}:/data/jarnetes-data
      - data:/volume
      - .:/lab:ro
    ports:
      - ${LAB_ADDRESS:-127.0.0.1}:${APISERVER_PORT:-6443}:${APISERVER_PORT:-6443}
      - ${LAB_ADDRESS:-127.0.0.1}:${ETCD_1_PORT:-2379}:${ETCD_1_PORT:-2379}
      - ${LAB_ADDRESS:-127.0.0.1}:${ETCD_2_PORT:-22379}:${ETCD_2_PORT:-22379}
      - ${LAB_ADDRESS:-127.0.0.1}:${ETCD_3_PORT:-32379}:${ETCD_3_PORT:-32379}
      # The console; never on LAB_ADDRESS. Without CONSOLE_PORT, Docker chooses a free port.
      - 127.0.0.1:${CONSOLE_PORT:-}:7380

  # Provides the image if there is none, and says what to type when the lab is ready. Challenges run
  # here, so that they outlive the tools' shell.
  guide:
    <<: *jarnetes
    labels: [io.jarnetes.challenges]
    build:
      context: ../..
      args: [JARNETES_BASE, JARNETES_IMAGE, JARNETES_KUBECTL]
      network: ${JARNETES_BUILD_NETWORK:-}
    entrypoint: [/opt/lab/guide, "jarnetes:${APISERVER_PORT:-6443}", "/data/jarnetes-data/jarnetes.env"]
    environment:
      NEXT: |
        kubectl get nodes
        etcdctl get /registry/namespaces --prefix --keys-only
      NOTE: |
        With kubectl and etcdctl of your own, begin with: . ${DATA:-./jarnetes-data}/jarnetes.env
        Or, in any shell, PowerShell too: kubectl --kubeconfig ${DATA:-./jarnetes-data}/pki/admin.kubeconfig get nodes
      SETTLE_SECONDS: 1
      CHALLENGE_CONSOLE: ${CONSOLE:-on}
    volumes:
      - ${DATA:-./jarnetes-data}:/data/jarnetes-data:ro
      - .:/lab
    ports:
      - 127.0.0.1:${CHALLENGE_CONSOLE_PORT:-}:7380

  # docker compose run --rm tools
  tools:
    <<: *jarnetes
    profiles: [tools]
    entrypoint: /opt/lab/tools
    # It prints the console's token.
    logging: {driver: none}
    environment:
      FORWARD: >-
        ${APISERVER_PORT:-6443}=jarnetes:${APISERVER_PORT:-6443}
        ${ETCD_1_PORT:-2379}=jarnetes:${ETCD_1_PORT:-2379}
        ${ETCD_2_PORT:-22379}=jarnetes:${ETCD_2_PORT:-22379}
        ${ETCD_3_PORT:-32379}=jarnetes:${ETCD_3_PORT:-32379}
        42379=jarnetes:42379 52379=jarnetes:52379 62379=jarnetes:62379 12379=jarnetes:12379
      JARNETES_DATA_DIR: /data/jarnetes-data
      JARNETES_UP_HOST: jarnetes
      JARNETES_CHALLENGE_HOST: guide
      JARNETES_CHALLENGES_DIR: /lab/jarnetes-challenges
      JARNETES_ETCDCTL_DEFAULTS: "true"
      CONSOLE_TOKEN_FILE: /data/jarnetes-data/console.token
      KUBECONFIG: /data/jarnetes-data/pki/admin.kubeconfig
      ETCDCTL_ENDPOINTS: https://127.0.0.1:${ETCD_1_PORT:-2379},https://127.0.0.1:${ETCD_2_PORT:-22379},https://127.0.0.1:${ETCD_3_PORT:-32379}
      ETCDCTL_CACERT: /data/jarnetes-data/pki/etcd/ca.crt
      ETCDCTL_CERT: /data/jarnetes-data/pki/etcd/healthcheck-client.crt
      ETCDCTL_KEY: /data/jarnetes-data/pki/etcd/healthcheck-client.key
    volumes:
      - .:/lab
      - ${DATA:-./jarnetes-data}:/data/jarnetes-data
      - ${DOCKER_SOCKET:-/var/run/docker.sock}:/run/docker.sock

# When this is removed, the next start moves the cluster into jarnetes-data/snapshots.
volumes:
  data:
