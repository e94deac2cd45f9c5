apiVersion: v1
kind: ConfigMap
metadata:
  name: order-3
  namespace: shop
data:
  receipt: ${random:receipt3}
