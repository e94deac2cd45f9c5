apiVersion: v1
kind: Pod
metadata: {name: "probe-${random:pod}", namespace: shop}
spec:
  containers:
    - name: web
      image: nginx:1.29
