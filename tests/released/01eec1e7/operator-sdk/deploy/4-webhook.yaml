apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: websites
  # In a real cluster, cert-manager fills in the caBundle from this Certificate.
  annotations: {cert-manager.io/inject-ca-from: websites/webhook-tls}
webhooks:
  - name: names.websites.example.org
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    timeoutSeconds: 30
    rules:
      - {operations: [CREATE], apiGroups: [example.org], apiVersions: [v1], resources: [websites]}
    clientConfig:
      service: {namespace: websites, name: webhook, path: /validate}
