#!/bin/bash
# A student's way through challenges, at the top of a clone whose lab runs. Each step has a new shell.
# shellcheck disable=SC2016 # the tools' shell expands the variables
set -euxo pipefail
tools() { docker compose run --rm -T -e ETCDCTL_DIAL_TIMEOUT=60s -e ETCDCTL_COMMAND_TIMEOUT=60s tools bash -ec "$1" < /dev/null; }
fails() { # STATUS TEXT COMMAND
  local output status=0
  output=$(tools "$3" 2>&1) || status=$?
  [[ $status == "$1" && $output == *"$2"* ]]
}

lab=compose/06-all-in-one
cp -R challenges/first-day $lab/mine
trap 'rm -r $lab/mine' EXIT
fails 2 'must be in /lab' 'cp -R mine ~; jarnetes challenge start ~/mine'
connect=$(tools 'jarnetes challenge start ./mine' | grep jarnetes.env)
fails 1 'not met' 'cd; jarnetes challenge check'

tools 'jarnetes challenge hint | grep ANOTHER; '"$connect"'
  ln -sf "$KUBECONFIG" ~/linked
  hint=$(KUBECONFIG=~/linked jarnetes challenge hint)
  [[ $hint == *"Hint 2"* && $hint != *ANOTHER* ]]
  [ /etc/kubernetes/manifests -ef /lab/jarnetes-challenges/mine/manifests ]
  etcdctl get /registry/deployments/default/web --keys-only --cacert=/etc/kubernetes/pki/etcd/ca.crt | grep web
  etcdctl member add etcd-2 --learner --peer-urls=https://127.0.0.1:1380
  jarnetes member start etcd-2
  etcdctl endpoint status --endpoints=https://127.0.0.1:1372
  jarnetes challenge solution --commands | sh -e
  jarnetes challenge check --wait=5m'
fails 1 NotFound 'kubectl get deployment web'

address=$(tools "$connect; console" | grep -o 'http://.*')
curl -fsS --noproxy '*' -H "Authorization: Bearer ${address#*token=}" "${address%/*}/api/challenge" | grep 'First day'
[[ $(docker compose logs) != *"${address#*token=}"* ]]

tools "$connect"'
  [[ $(jarnetes challenge start first-day) == *"Stopped mine"*"This shell is connected"* ]]
  [ /etc/kubernetes/manifests -ef /lab/jarnetes-challenges/first-day/manifests ]
  kubectl get configmap settings -o yaml | grep greting
  etcdctl get /registry/deployments/default/web --keys-only | grep web
  console' | grep -F "first-day is at $address"
docker compose rm --stop --force --volumes guide
fails 2 'docker compose up' 'jarnetes challenge check'
docker compose up -d guide
tools 'jarnetes challenge start mine; jarnetes challenge check --wait=5m'
git check-ignore $lab/jarnetes-challenges
