#!/usr/bin/env bash
# Schedules Pods by a node's GPUs. Cordoned nodes get a note from status, and not a finding.
. ./common.bash

jarnetes up --detach --ephemeral-ports --members 1 --nodes 2
. jarnetes-data/jarnetes.env

set_gpus() { # JSON
  kubectl patch node node-1 --subresource=status -p "{\"status\": {\"capacity\": {\"example.com/gpu\": $1}}}"
}
allocatable() { kubectl get node node-1 -o 'jsonpath={.status.allocatable.example\.com/gpu}'; }
placed() {
  kubectl get pods -l app=train -o json | jq -r '[.items[]
    | .spec.nodeName // (.status.conditions[]? | select(.type == "PodScheduled").reason)] | sort | join(" ")'
}

set_gpus '"1"'
retry prints 1 allocatable
kubectl apply -f - << 'END'
apiVersion: apps/v1
kind: Deployment
metadata: {name: train}
spec:
  replicas: 2
  selector: {matchLabels: {app: train}}
  template:
    metadata: {labels: {app: train}}
    spec:
      containers:
        - {name: train, image: nginx, resources: {limits: {example.com/gpu: 1}}}
END
retry prints 'Unschedulable node-1' placed

set_gpus '"2"'
kubectl wait deployment/train '--for=jsonpath={.status.readyReplicas}=2' --timeout=5m

# Running Pods stay when their GPUs are removed.
set_gpus null
retry prints '' allocatable
prints 'node-1 node-1' placed

has_note() { jarnetes status 2> notes.txt && [ -s notes.txt ]; }
has_json_note() {
  jarnetes status -o json | jq -e '.healthy and (.findings | length == 0) and (.notes | length > 0)'
}
kubectl cordon node-0 node-1
retry has_note
retry has_json_note
jarnetes stop
