apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: Secret
metadata: {name: db, namespace: shop}
stringData:
  password: ${random:db}
---
apiVersion: v1
kind: Namespace
metadata: {name: finance}
---
apiVersion: v1
kind: Secret
metadata: {name: bank, namespace: finance}
stringData:
  token: ${random:bank}
