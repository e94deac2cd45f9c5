apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: search}
spec:
  replicas: 3
  selector:
    matchLabels: {app: api}
  template:
    metadata:
      labels: {app: api}
    spec:
      containers:
        - name: api
          image: search/api:1
