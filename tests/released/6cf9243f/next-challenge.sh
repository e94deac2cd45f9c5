#!/usr/bin/env bash
# One shell follows a student from challenge to challenge, and the list has the times.
. ./common.bash

cp -r monday tuesday
listed() { # NAME FILTER
  jarnetes challenge list -o json | jq -er --arg name "$1" ".[] | select(.name == \$name) | $2"
}
is_utc='test("^\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?Z$")'

jarnetes challenge start ./monday --ephemeral-ports
. jarnetes-challenges/jarnetes.env
listed monday ".running and (.startedAt | $is_utc) and .solvedAt == null"
started=$(listed monday .startedAt)
kubectl create configmap day --from-literal=name=monday
etcdctl del /maintenance
jarnetes challenge check --wait 5m
listed monday ".progress == \"solved\" and (.solvedAt | $is_utc)"
solved=$(listed monday .solvedAt)

# The shell isn't connected again.
jarnetes challenge start ./tuesday --ephemeral-ports
listed monday '.running == false'
listed tuesday '.running and .progress == "started" and .solvedAt == null'
[ "$JARNETES_DATA_DIR" -ef jarnetes-challenges/tuesday ]
prints '' kubectl get configmap day --ignore-not-found
prints on etcdctl get /maintenance --print-value-only
exits 1 jarnetes challenge check

# The first challenge has kept the work, and the times of its first start and success.
jarnetes challenge start ./monday
listed tuesday '.running == false'
prints monday kubectl get configmap day -o 'jsonpath={.data.name}'
jarnetes challenge check --wait 5m
jarnetes challenge stop
prints "$started" listed monday .startedAt
prints "$solved" listed monday .solvedAt
