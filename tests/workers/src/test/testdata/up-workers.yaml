apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: pages}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Mi}}
---
# Each start adds a line to the page.
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  nodeSelector: {kubernetes.io/hostname: worker-1}
  securityContext: {runAsUser: 1001}
  terminationGracePeriodSeconds: 1
  containers:
    - name: web
      image: localhost/busybox:1
      command: [sh, -c, "echo started >> /pages/index.html && exec httpd -f -p 8080 -h /pages"]
      volumeMounts: [{name: pages, mountPath: /pages}]
  volumes: [{name: pages, persistentVolumeClaim: {claimName: pages}}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  type: LoadBalancer
  selector: {app: web}
  ports: [{port: 80, targetPort: 8080, nodePort: 30080}]
