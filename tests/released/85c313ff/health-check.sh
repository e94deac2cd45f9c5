#!/usr/bin/env bash
# A cluster stays healthy during exercises with quotas, policies and taints.
. ./common.bash

jarnetes up --detach --ephemeral-ports --members 1
. jarnetes-data/jarnetes.env

kubectl --warnings-as-errors get pods -n kube-system
kubectl --warnings-as-errors get deployments,daemonsets,configmaps -n kube-system
kubectl --warnings-as-errors get pods --all-namespaces

is_healthy() {
  jarnetes status > status.txt &&
    prints $'etcd-1 ok\nkube-apiserver ok' awk 'NR == 2 || NR == 3 { print $1, $2 }' status.txt
}

kubectl create quota two --hard=pods=2
kubectl create deployment web --image=nginx --replicas=2
kubectl rollout status deployment web
retry prints 2 kubectl get quota two -o 'jsonpath={.status.used.pods}'
retry is_healthy
kubectl delete quota two

kubectl taint nodes --all dedicated=exam:NoSchedule
retry is_healthy

kubectl create -f - << 'END'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: team}
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}
  validations:
    - expression: has(object.metadata.labels) && 'team' in object.metadata.labels
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: team}
spec: {policyName: team, validationActions: [Deny]}
END
retry exits 1 kubectl create deployment nobodys --image=nginx --dry-run=server
retry is_healthy

jarnetes member stop kube-scheduler
exits 1 jarnetes status
jarnetes stop
