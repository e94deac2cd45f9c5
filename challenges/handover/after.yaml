apiVersion: v1
kind: Secret
metadata: {name: payments, namespace: shop}
stringData:
  token: ${random:payments}
