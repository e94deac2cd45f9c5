apiVersion: example.org/v1
kind: Shop
metadata: {name: sample, namespace: shop-system}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: operator, namespace: shop-system}
spec:
  selector: {matchLabels: {app: operator}}
  template:
    metadata: {labels: {app: operator}}
    spec:
      serviceAccountName: operator
      containers:
        - name: operator
          image: operator
---
apiVersion: v1
kind: Service
metadata: {name: operator, namespace: shop-system}
spec: {selector: {app: operator}, ports: [{port: 443}]}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: operator, namespace: shop-system}
---
apiVersion: v1
kind: Namespace
metadata: {name: shop-system}
---
apiVersion: v1
kind: Namespace
metadata: {name: default, labels: {shops: allowed}}
