apiVersion: v1
kind: Namespace
metadata:
  name: billing
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: invoices
  namespace: billing
data:
  latest: ${random:invoice}
