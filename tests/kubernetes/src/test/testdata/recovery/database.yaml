apiVersion: v1
kind: PersistentVolume
metadata: {name: SPACE-0, labels: {space: SPACE}}
spec:
  storageClassName: SPACE
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  hostPath: {path: /disks/0}
  persistentVolumeReclaimPolicy: Retain
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  revisionHistoryLimit: 3 # old
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: db:one}]}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        storageClassName: SPACE
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
