apiVersion: SPACE.example.com/v1
kind: Task
metadata: {name: first}
spec:
  size: one
  "{{colour}}": red # old
---
apiVersion: SPACE.example.com/v2
kind: Task
metadata: {name: second}
spec: {size: one}
