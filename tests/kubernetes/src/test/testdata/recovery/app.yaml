# The second version lacks the lines that are marked as old, and has "two" for "one".
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels:
    app: web
    tier: front # old
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: web:one
          env:
            - {name: KEPT, value: "yes"}
            - {name: DEBUG, value: "yes"} # old
---
apiVersion: v1
kind: ConfigMap
metadata: {name: prices}
data:
  apple: one
  pear: "3" # old
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports:
    - {name: http, port: 80}
    - {name: admin, port: 81} # old
---
apiVersion: v1
kind: Pod
metadata: {name: bare}
spec:
  containers: [{name: bare, image: bare:one}]
