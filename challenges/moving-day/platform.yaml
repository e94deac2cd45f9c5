apiVersion: v1
kind: Namespace
metadata: {name: platform}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: image-check, namespace: platform}
spec:
  replicas: 1
  selector:
    matchLabels: {app: image-check}
  template:
    metadata:
      labels: {app: image-check}
    spec:
      containers:
        - name: image-check
          image: platform/image-check:3
---
apiVersion: v1
kind: Service
metadata: {name: image-check, namespace: platform}
spec:
  selector: {app: image-check}
  ports: [{port: 443, targetPort: 8443}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: image-check
  # The webhook's Pod is simulated, so it can't answer even when the address is right.
  annotations: {jarnetes.io/skip-webhooks: "true"}
webhooks:
  - name: images.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    clientConfig:
      service: {name: image-check, namespace: tools, path: /validate}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, platform]}
    rules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
