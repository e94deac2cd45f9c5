apiVersion: v1
kind: Namespace
metadata: {name: insights}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: dashboards
  namespace: insights
  finalizers: [insights.example.com/cleanup]
data:
  overview: orders, visitors, errors
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.insights.example.com}
spec:
  group: insights.example.com
  version: v1
  groupPriorityMinimum: 100
  versionPriority: 100
  service: {name: api, namespace: insights}
