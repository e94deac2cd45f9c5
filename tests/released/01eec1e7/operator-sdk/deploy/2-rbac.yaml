apiVersion: v1
kind: Namespace
metadata: {name: websites}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: operator, namespace: websites}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: website-operator}
rules:
  - {apiGroups: [example.org], resources: [websites], verbs: [get, list, watch]}
  - {apiGroups: [example.org], resources: [websites/status], verbs: [patch]}
  - {apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, create, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: website-operator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: website-operator}
subjects:
  - {kind: ServiceAccount, name: operator, namespace: websites}
