topic: workloads
level: 2
cluster: {members: 1, nodes: 2}
setup:
  # Both Pods must land on node-0.
  - patch: {object: node/node-1, merge: {spec: {unschedulable: true}}}
  - wait: {field: {object: node/node-1, path: ".spec.taints[*].key", matches: unschedulable}}
  - apply: shop.yaml
  - wait: {ready: {object: deployment/web, namespace: shop, replicas: 2}}
  - patch: {object: node/node-1, merge: {spec: {unschedulable: false}}}
goals:
  - text: node-0 is still in the cluster, is cordoned, and has none of the shop's Pods.
    zh-TW: node-0 還在 cluster 裡、已經 cordon，而且上面沒有商店的 Pod。
    checks:
      - count: {resource: pods, namespace: shop, fields: spec.nodeName=node-0, equals: 0}
      - field: {object: node/node-0, path: .spec.unschedulable, equals: true}
  - text: The Deployment web has at least two ready Pods.
    zh-TW: Deployment web 至少有兩個就緒的 Pod。
    checks:
      - ready: {object: deployment/web, namespace: shop, replicas: 2}
  - text: A later drain can finish too, and can't take all of them away at once.
    zh-TW: 之後的 drain 也能順利完成，而且這些 Pod 不會同時全被移走。
    checks:
      # The symptom comes first, so that the reason doesn't name the PDB.
      - count: {resource: pods, namespace: shop, fields: spec.nodeName=node-0, equals: 0}
      - field: {object: poddisruptionbudget/web, namespace: shop, path: .status.desiredHealthy, at-least: 1}
      - field: {object: poddisruptionbudget/web, namespace: shop, path: .status.disruptionsAllowed, at-least: 1}
