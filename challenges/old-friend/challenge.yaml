topic: workloads
level: 2
cluster:
  members: 1
  flags:
    # The Pod's events must still be there when the student comes back on another day.
    kube-apiserver: {event-ttl: 8760h}
setup:
  - apply: disk.yaml
  - apply: shop.yaml
  - wait: {field: {object: persistentvolume/orders-disk, path: .status.phase, equals: Released}}
  - wait: {count: {resource: pods, namespace: shop, equals: 1}}
goals:
  - text: The Deployment db has its old image, and a ready Pod.
    zh-TW: Deployment db 使用原本的 image，而且有一個就緒的 Pod。
    checks:
      - ready: {object: deployment/db, namespace: shop}
      - unchanged: {object: deployment/db, namespace: shop, paths: [..image]}
  - text: It mounts the PV orders-disk through the PVC orders.
    zh-TW: 它透過 PVC orders 掛載 PV orders-disk。
    checks:
      - ready: {object: pvc/orders, namespace: shop}
      - field: {object: pvc/orders, namespace: shop, path: .spec.volumeName, equals: orders-disk}
      - field: {object: deployment/db, namespace: shop, path: ..claimName, equals: orders}
      - field: {object: deployment/db, namespace: shop, path: ..mountPath, matches: /var/lib/postgresql}
  - text: The PV still points to the old data, which would survive the same accident again.
    zh-TW: PV 仍然指向原本的資料，就算同樣的意外再發生一次，資料也不會消失。
    checks:
      - unchanged:
          object: persistentvolume/orders-disk
          paths: [.spec.nfs, .spec.persistentVolumeReclaimPolicy]
