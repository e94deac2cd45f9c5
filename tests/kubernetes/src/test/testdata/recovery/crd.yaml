apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: tasks.SPACE.example.com}
spec:
  group: SPACE.example.com
  scope: Namespaced
  names:
    kind: Task
    plural: tasks
    categories: [work] # old
  versions:
    - name: v1
      served: true
      storage: false
      subresources: {status: {}}
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
    - name: v2
      served: true
      storage: true
      subresources: {status: {}}
      schema: {openAPIV3Schema: {type: object, description: one, x-kubernetes-preserve-unknown-fields: true}}
