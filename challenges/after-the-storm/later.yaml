apiVersion: v1
kind: ConfigMap
metadata:
  name: order-2
  namespace: shop
data:
  receipt: ${random:receipt2}
