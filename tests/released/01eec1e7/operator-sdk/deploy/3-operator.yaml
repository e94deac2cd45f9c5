# A real cluster also needs your image, and the Secret webhook-tls with keystore.p12 and password.
apiVersion: apps/v1
kind: Deployment
metadata: {name: operator, namespace: websites}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: operator}}
  template:
    metadata: {labels: {app: operator}}
    spec:
      serviceAccountName: operator
      containers:
        - name: operator
          image: example.org/website-operator:1.0
          ports: [{containerPort: 8443}]
          env:
            - name: KEYSTORE_PASSWORD
              valueFrom: {secretKeyRef: {name: webhook-tls, key: password}}
          volumeMounts: [{name: tls, mountPath: /tls, readOnly: true}]
      volumes: [{name: tls, secret: {secretName: webhook-tls}}]
---
apiVersion: v1
kind: Service
metadata: {name: webhook, namespace: websites}
spec:
  selector: {app: operator}
  ports: [{port: 443, targetPort: 8443}]
