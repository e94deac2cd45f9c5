topic: workloads
level: 1
cluster: {members: 1}
setup:
  - apply: web.yaml
  - wait: {count: {resource: pods, namespace: default, labels: app=web, equals: 1}}
goals:
  - text: The Deployment web has a ready Pod.
    zh-TW: Deployment web 有一個就緒的 Pod。
    checks:
      - ready: {object: deployment/web}
  - text: Its variable GREETING still refers to the ConfigMap settings.
    zh-TW: 它的環境變數 GREETING 仍然引用 ConfigMap settings。
    checks:
      - field: {object: configmap/settings, path: .data.*, matches: .}
      - any:
          - field:
              object: deployment/web
              path: ..env[?(@.name=="GREETING")].valueFrom.configMapKeyRef.name
              equals: settings
          - field: {object: deployment/web, path: ..configMapRef.name, equals: settings}
      # With envFrom, the key is the variable's name.
      - any:
          - field: {object: deployment/web, path: ..configMapKeyRef.name, equals: settings}
          - field: {object: configmap/settings, path: .data.GREETING, matches: .}
      # An optional reference to a missing key starts the Pod without the variable.
      - any:
          - not: {field: {object: deployment/web, path: ..configMapKeyRef.optional, equals: true}}
          - field: {object: deployment/web, path: ..configMapKeyRef.key, equals: greting}
          - field: {object: configmap/settings, path: .data.greeting, matches: .}
