topic: workloads
level: 1
cluster:
  members: 1
  nodes: 1
  flags:
    kube-apiserver: {event-ttl: 8760h}
setup:
  - patch: {object: node/node-0, merge: {spec: {unschedulable: true}}}
  - apply: web.yaml
  - put: {key: /maintenance, value: "on"}
  - stop: kube-scheduler
goals:
  - text: The maintenance is over.
    checks:
      - key: {name: /maintenance, absent: true}
      - not: {field: {object: node/node-0, path: .spec.unschedulable, equals: "true"}}
  - text: The website has two ready Pods, and its password.
    checks:
      - ready: {object: deployment/web, replicas: 2}
      - kept: {object: deployment/web}
      - unchanged: {object: secret/web, paths: [.data]}
      - running: kube-scheduler
