# Server-side apply refuses this object.
apiVersion: v1
kind: PodTemplate
metadata: {name: twice}
template:
  spec:
    containers: [{name: c, image: c:one, env: [{name: A, value: a}, {name: A, value: a}]}]
