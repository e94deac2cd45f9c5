apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: greetings.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: greetings, kind: Greeting}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                text: {type: string, maxLength: 100}
              x-kubernetes-validations:
                - {rule: "self.text != ''", message: a greeting needs a text}
            status:
              type: object
              properties:
                observedGeneration: {type: integer}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: greetings}
webhooks:
  - name: greetings.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    timeoutSeconds: 30
    clientConfig:
      service: {namespace: system, name: webhook, path: /validate}
    rules:
      - {apiGroups: [example.com], apiVersions: [v1], resources: [greetings], operations: [CREATE]}
