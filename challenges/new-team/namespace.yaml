apiVersion: v1
kind: Namespace
metadata: {name: search}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: budget, namespace: search}
spec:
  hard: {requests.cpu: "1", requests.memory: 1Gi}
