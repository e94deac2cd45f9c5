topic: workloads
level: 1
cluster:
  members: 1
  flags:
    # The Pod's events must still be there when the student comes back on another day.
    kube-apiserver: {event-ttl: 8760h}
setup:
  - apply: web.yaml
  - wait: {count: {resource: pods, namespace: default, labels: app=web, equals: 1}}
goals:
  - text: The Deployment web has a ready Pod.
    zh-TW: Deployment web 有一個就緒的 Pod。
    checks:
      - ready: {object: deployment/web}
  - text: It still has its greeting, and reads it from the same object.
    zh-TW: 它的問候語沒有變，而且仍然從同一個物件讀取。
    checks:
      - field: {object: configmap/settings, path: .data.*, matches: Hello}
      - any:
          - field:
              object: deployment/web
              path: ..env[?(@.name=="GREETING")].valueFrom.configMapKeyRef.name
              equals: settings
          - field: {object: deployment/web, path: ..configMapRef.name, equals: settings}
      # With envFrom, the key is the variable's name.
      - any:
          - field: {object: deployment/web, path: ..configMapKeyRef.name, equals: settings}
          - field: {object: configmap/settings, path: .data.GREETING, matches: Hello}
      # An optional reference to a missing key starts the Pod without the variable.
      - any:
          - not: {field: {object: deployment/web, path: ..configMapKeyRef.optional, equals: true}}
          - field: {object: deployment/web, path: ..configMapKeyRef.key, equals: greting}
          - field: {object: configmap/settings, path: .data.greeting, matches: Hello}
