# Prometheus and Grafana for the members of 01-etcd-cluster, and for the control plane of
# 02-control-plane where that runs. The dashboards are at http://127.0.0.1:3000, whose administrator
# is admin with the password admin; Prometheus itself is at http://127.0.0.1:9090.
networks:
  etcd:
    name: etcd
    external: true

x-jarnetes: &jarnetes
  image: ${JARNETES_IMAGE:-jarnetes}
  pull_policy: never
  # SELinux would deny the mounted folders and the socket.
  security_opt: [label=disable]
  logging: &logging
    driver: json-file
    options: {max-size: 20m, max-file: "2"}
  networks: [etcd]

services:
  # Creates the certificates of 02-control-plane if they are missing. Prometheus would drop the jobs
  # that need them, and not try again when that lab starts.
  certs:
    <<: *jarnetes
    command: [pki, init, --out, /certs]
    volumes:
      - ${CERTS:-../02-control-plane/certs}:/certs
      - .:/lab:ro

  prometheus:
    image: prom/prometheus:v2.54.1
    security_opt: [label=disable]
    container_name: prometheus
    depends_on:
      certs: {condition: service_completed_successfully}
    logging: *logging
    # The image's own user can't read the administrator's key, which the API server wants to see.
    user: root
    networks: [etcd]
    volumes:
      - ./prometheus:/etc/prometheus:ro
      - ${CERTS:-../02-control-plane/certs}:/certs:ro
    ports:
      - ${LAB_ADDRESS:-127.0.0.1}:${PROMETHEUS_PORT:-9090}:9090

  grafana:
    image: grafana/grafana:9.1.7
    security_opt: [label=disable]
    container_name: grafana
    logging: *logging
    networks: [etcd]
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /var/lib/grafana/dashboards/etcd.json
    volumes:
      - ./grafana/provisioning:/etc/grafana/provisioning:ro
      - ./grafana/dashboards:/var/lib/grafana/dashboards:ro
    ports:
      - ${LAB_ADDRESS:-127.0.0.1}:${GRAFANA_PORT:-3000}:3000

  # Provides the image if there is none, and says what to type when the lab is ready.
  guide:
    <<: *jarnetes
    build:
      context: ../..
      args: [JARNETES_BASE, JARNETES_IMAGE, JARNETES_KUBECTL]
      network: ${JARNETES_BUILD_NETWORK:-}
    entrypoint: [/opt/lab/guide, "prometheus:9090", "grafana:3000"]
    environment:
      NEXT: |
        for n in $$(seq 100); do etcdctl put key$$n $$n; done
      NOTE: |
        Watch the dashboards at http://127.0.0.1:${GRAFANA_PORT:-3000}.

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
      - ${CERTS:-../02-control-plane/certs}:/certs
      - ${DOCKER_SOCKET:-/var/run/docker.sock}:/run/docker.sock
