topic: control-plane
level: 2
cluster: {members: 1}
setup:
  - patch:
      object: lease/kube-scheduler
      namespace: kube-system
      merge:
        spec:
          holderIdentity: test-machine_4c1e7a52-90bd-4f36-a8d7-3b65e2f01c94
          leaseDurationSeconds: 31536000
  - apply: shop.yaml
  - wait: {count: {resource: pods, namespace: shop, equals: 3}}
goals:
  - text: The Deployment web has three ready Pods.
    zh-TW: Deployment web 有三個就緒的 Pod。
    checks:
      - ready: {object: deployment/web, namespace: shop, replicas: 3}
  - text: New Pods get a node without your help.
    zh-TW: 新的 Pod 不需要你插手，就會分配到 node。
    checks:
      - count: {resource: pods, namespace: shop, fields: status.phase=Running, at-least: 1}
      - running: kube-scheduler
  - text: It is still safe to add a second control-plane machine.
    zh-TW: 仍然可以安全地加入第二台 control plane 機器。
    checks:
      - not:
          field:
            object: pod/kube-scheduler-controlplane
            namespace: kube-system
            path: .spec.containers[0]
            matches: --leader-elect=[fF0]
