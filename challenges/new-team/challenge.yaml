topic: workloads
level: 1
cluster: {members: 1}
setup:
  - apply: namespace.yaml
  - apply: api.yaml
  - wait:
      field:
        object: deployment/api
        namespace: search
        path: .status.conditions[*].message
        matches: must specify
goals:
  - text: The Deployment api has three ready Pods.
    zh-TW: Deployment api 有三個就緒的 Pod。
    checks:
      - ready: {object: deployment/api, namespace: search, replicas: 3}
  - text: All three follow the namespace's rules, which are unchanged.
    zh-TW: 三個 Pod 都遵守 namespace 的規定，而且規定沒有被更動。
    checks:
      - ready: {object: deployment/api, namespace: search}
      - unchanged: {object: resourcequota/budget, namespace: search, paths: [.spec]}
      # Pods that were created while the quota was lifted may use none of it, or too much.
      # The requests come from the Deployment or from a LimitRange.
      - any:
          - field: {object: deployment/api, namespace: search, path: ..resources, matches: '[1-9]'}
          - field: {object: resourcequota/budget, namespace: search, path: .status.used, matches: '[1-9]'}
      - field: {object: resourcequota/budget, namespace: search, path: .status.used.requests\.cpu, at-most: 1}
      - field: {object: resourcequota/budget, namespace: search, path: .status.used.requests\.memory, at-most: 1Gi}
