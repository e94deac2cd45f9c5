# Server-side apply refuses this object.
apiVersion: v1
kind: PodTemplate
metadata: {name: twice}
template:
  spec:
    containers: [{name: c, image: c:one, env: [{name: A, value: a}, {name: A, value: a}]}]
---
# Server-side apply turns the last character into a space.
apiVersion: v1
kind: ConfigMap
metadata: {name: latin}
data: {text: "{{one}} 茶\u2028😀\u0085"}
