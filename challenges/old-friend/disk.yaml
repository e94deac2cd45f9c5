apiVersion: v1
kind: PersistentVolume
metadata: {name: orders-disk}
spec:
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  nfs: {server: storage.example.com, path: "/exports/orders-${random:export}"}
  # The UID is that of the PVC before the accident.
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders
    namespace: shop
    uid: 6f1c2b7e-3d54-4a09-9c81-52e7b0a4d3f6
