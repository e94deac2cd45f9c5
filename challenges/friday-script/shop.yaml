apiVersion: v1
kind: Namespace
metadata:
  name: shop
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: order-1
  namespace: shop
data:
  receipt: ${random:receipt1}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: order-2
  namespace: shop
data:
  receipt: ${random:receipt2}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: shop
spec:
  replicas: 2
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
        - name: web
          image: nginx:1.27
