# The files' names put every object before those that it needs.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: shops, annotations: {jarnetes.io/skip-webhooks: "true"}}
webhooks:
  - &hook
    name: shops.example.org
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    clientConfig: {service: {namespace: shop-system, name: operator}}
    rules:
      - {apiGroups: ["*"], apiVersions: [v1], operations: [CREATE], resources: [shops, pods]}
  - <<: *hook
    name: optional.example.org
    failurePolicy: Ignore
    clientConfig: {service: {namespace: shop-system, name: missing}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: echo}
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets, configmaps]}
  validations:
    - expression: object.metadata.name != 'weak'
      messageExpression: "'too weak: ' + object.data.password"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: echo}
spec: {policyName: echo, validationActions: [Deny]}
