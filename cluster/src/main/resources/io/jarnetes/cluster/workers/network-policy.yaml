apiVersion: v1
kind: ServiceAccount
metadata: {name: kube-network-policies, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: kube-network-policies}
rules:
  - {apiGroups: [""], resources: [namespaces, pods], verbs: [list, watch]}
  - {apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: [list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: kube-network-policies}
roleRef: {kind: ClusterRole, name: kube-network-policies}
subjects: [{kind: ServiceAccount, name: kube-network-policies, namespace: kube-system}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: kube-network-policies
  namespace: kube-system
  labels: {k8s-app: kube-network-policies}
spec:
  selector:
    matchLabels: {k8s-app: kube-network-policies}
  template:
    metadata:
      labels: {k8s-app: kube-network-policies}
    spec:
      serviceAccountName: kube-network-policies
      priorityClassName: system-node-critical
      hostNetwork: true
      hostPID: true
      terminationGracePeriodSeconds: 5
      tolerations: [{operator: Exists}]
      containers:
        # Accepts or drops each packet that the kernel puts into its queue.
        - name: kube-network-policies
          # Our workers come with this image.
          image: registry.k8s.io/networking/kube-network-policies:v0.8.0
          command: [/bin/netpol, --hostname-override=$(NODE), --nfqueue-id=98, "--metrics-bind-address=127.0.0.1:9080"]
          env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
          resources: {requests: {cpu: 50m, memory: 30Mi}}
          securityContext: {privileged: true}
          # From containerd it learns a new Pod's address before the API server does.
          volumeMounts:
            - {name: nri, mountPath: /var/run/nri}
            - {name: netns, mountPath: /var/run/netns, mountPropagation: HostToContainer}
        # The program's own rules need a kernel whose nftables can queue, and miss a Pod's first
        # connections. This rule of iptables has neither gap. Where both work it takes only TCP,
        # because kernels before 6.12 lose DNS queries that are queued at this point.
        - name: queue
          image: localhost/busybox:1
          command: [nsenter, -t, "1", -m, --, /bin/sh, -c]
          args:
            - |
              export PATH=/usr/sbin:/usr/bin:/sbin:/bin
              rule='FORWARD -m conntrack --ctstate NEW -j NFQUEUE --queue-num 98 --queue-bypass'
              try='add table inet t; add chain inet t c; add rule inet t c queue'
              if nft --check "$try" 2> /dev/null; then rule="$rule -p tcp" native=true; fi
              iptables -t mangle -C $rule 2> /dev/null || iptables -t mangle -A $rule || ${native:-false} ||
                { echo "this kernel has neither nft_queue nor xt_NFQUEUE, so no policy is enforced"; exit 1; }
              # The program leaves its rules behind, and they would drop all that they queue.
              trap 'iptables -t mangle -D $rule; nft delete table inet kube-network-policies; kill $!; exit 0' TERM
              sleep infinity & wait
          # The program opens its queue once it knows all policies.
          startupProbe:
            exec: {command: [grep, -q, "^ *98 ", /proc/net/netfilter/nfnetlink_queue]}
            periodSeconds: 2
            timeoutSeconds: 10
            failureThreshold: 900
          securityContext: {privileged: true}
      volumes:
        - {name: nri, hostPath: {path: /run/nri, type: DirectoryOrCreate}}
        - {name: netns, hostPath: {path: /run/netns, type: DirectoryOrCreate}}
