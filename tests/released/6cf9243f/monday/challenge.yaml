topic: workloads
level: 1
cluster:
  members: 1
  nodes: 1
setup:
  - put: {key: /maintenance, value: "on"}
goals:
  - text: The maintenance is over.
    checks:
      - key: {name: /maintenance, absent: true}
