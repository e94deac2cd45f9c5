#!/usr/bin/env bash
# Prints every object of the cluster as a line of JSON, without those that come and go.
set -euo pipefail
kinds=$(kubectl api-resources --verbs=list,watch -o name 2> /dev/null | grep -vE '^(events|leases)(\.|$)' | paste -s -d , -)
kubectl get "$kinds" --all-namespaces -o json 2> /dev/null | jq -c '.items[]'
