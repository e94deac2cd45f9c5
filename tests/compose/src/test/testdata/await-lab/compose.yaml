# A lab that starts in steps, each when the test creates a file.
x-jarnetes: &jarnetes
  image: jarnetes
  pull_policy: never
  stop_grace_period: 0s
  security_opt: [label=disable]
  volumes: [".:/lab"]

services:
  node:
    <<: *jarnetes
    entrypoint: [sleep, infinity]
    healthcheck: {test: [CMD, test, -e, /lab/healthy], interval: 200ms, start_period: 10m}

  setup:
    <<: *jarnetes
    depends_on:
      node: {condition: service_healthy}
    entrypoint: [cp, /lab/healthy, /lab/result]

  guide:
    <<: *jarnetes
    depends_on:
      setup: {condition: service_completed_successfully}
    entrypoint: /opt/lab/guide
    environment: {NEXT: "true"}

  tools:
    <<: *jarnetes
    profiles: [tools]
    entrypoint: /opt/lab/tools
    volumes:
      - .:/lab
      - ${DOCKER_SOCKET:-/var/run/docker.sock}:/run/docker.sock
