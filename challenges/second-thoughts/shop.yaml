apiVersion: v1
kind: Namespace
metadata:
  name: shop
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: payment
  namespace: shop
data:
  account: ${random:former}
  mode: live
  timeout: 10s
