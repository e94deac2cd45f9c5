#!/usr/bin/env bash
# A student finishes "monday", after taking one hint and meeting its first goal with this release.
. ./common.bash

tar -xf half-solved.tar.xz
rm -r monday
dir=jarnetes-challenges/monday
progress() {
  JARNETES_CHALLENGES_DIR=jarnetes-challenges jarnetes challenge list -o json |
    jq -r '.[] | select(.progress != "new") | "\(.name) \(.progress) \(.hintsUsed)"'
}
is_half_solved() {
  exits 1 jarnetes challenge check -o json | jq -e '.solved == false and [.goals[0, 1].met] == [true, false]'
}

exits 2 jarnetes challenge check --data-dir $dir
jarnetes challenge start --data-dir $dir --ephemeral-ports | grep 'Monday morning'
prints 'monday started 1' progress
. jarnetes-challenges/monday/jarnetes.env
retry is_half_solved
jarnetes challenge hint | grep 'Which component gives a Pod its node'

jarnetes member start kube-scheduler
jarnetes challenge check --wait 5m
jarnetes challenge stop
prints 'monday solved 2' progress
