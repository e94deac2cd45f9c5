# `docker compose up` starts the whole control plane. This is the lab compose/06-all-in-one, with the
# same containers and data. docs/guide/docker.md describes all labs.
name: 06-all-in-one

services:
  jarnetes:
    extends: {file: compose/06-all-in-one/compose.yaml, service: jarnetes}

  guide:
    extends: {file: compose/06-all-in-one/compose.yaml, service: guide}
    environment:
      NOTE: |
        With kubectl and etcdctl of your own, begin with: . ${DATA:-compose/06-all-in-one/jarnetes-data}/jarnetes.env
        Or, in any shell, PowerShell too: kubectl --kubeconfig ${DATA:-compose/06-all-in-one/jarnetes-data}/pki/admin.kubeconfig get nodes

  # docker compose run --rm tools
  tools:
    extends: {file: compose/06-all-in-one/compose.yaml, service: tools}

  # `docker compose run --rm start-over` stops this clone's labs, and deletes their clusters and
  # certificates. With --all, it also deletes their snapshots and challenges.
  start-over:
    image: ${JARNETES_IMAGE:-jarnetes}
    pull_policy: never
    profiles: [start-over]
    network_mode: none
    security_opt: [label=disable]
    entrypoint: /opt/lab/start-over
    volumes:
      - ./compose:/labs
      - ${DOCKER_SOCKET:-/var/run/docker.sock}:/run/docker.sock

volumes:
  data:
