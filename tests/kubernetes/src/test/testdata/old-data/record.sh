#!/usr/bin/env bash
# record.sh COMMIT: builds a release, fills a data directory with it, and writes COMMIT.tar.xz for
# OldDataTest. Needs JDK 25, Maven, kubectl, etcdctl, jq, GNU tar and xz.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
up=
finish() {
  [ -z "$up" ] || { kill "$up"; wait "$up"; } || true
  rm -rf "$work"
}
trap finish EXIT
mkdir "$work/source" "$work/home"

# The certificates must be valid on any day. And etcd keeps its peer ports, so they must be ones
# that no other test takes.
cd "$work/source"
git -C "$(git -C "$here" rev-parse --show-toplevel)" archive "$1" | tar -x
replace() { # CLASS TEXT NEW_TEXT
  local file
  file=$(find . -name "$1.java")
  grep -q "$2" "$file" || { echo "record.sh: $1.java no longer has $2" >&2; exit 1; }
  sed -i "s/$2/$3/" "$file"
}
replace CertificateAuthority 'now.minus(BACKDATE)' 'Instant.parse("2020-01-01T00:00:00Z")'
replace CertificateAuthority 'now.plus(validity)' 'Instant.parse("2199-01-01T00:00:00Z")'
replace FreePorts 'FIRST = 10_240' 'FIRST = 9_600'
replace FreePorts 'END = 30_000' 'END = 9_800'
mvn -B -q -Dquick -pl launcher -am package
jarnetes=(java -XX:TieredStopAtLevel=1 -jar "$work/source/launcher/target/jarnetes.jar")

cd "$work/home"
export JARNETES_DATA_DIR=$PWD/jarnetes-data KUBECACHEDIR=$work/cache
"${jarnetes[@]}" up --ephemeral-ports &
up=$!
variables=$("${jarnetes[@]}" env --wait 300)
eval "$variables"
export ETCDCTL_DIAL_TIMEOUT=25s ETCDCTL_COMMAND_TIMEOUT=25s

kubectl -n shop apply -f "$here/objects.yaml"
kubectl wait crd/teas.example.org --for=condition=Established --timeout=2m
kubectl -n shop create -f - <<< '{"apiVersion": "example.org/v1", "kind": "Tea", "metadata": {"name": "oolong"},
  "spec": {"price": 2.5, "notes": {"steeps": [1, 2.5, "∞"], "organic": true}}}'
kubectl -n shop rollout status deployment/web
kubectl -n shop set image deployment/web nginx=nginx:1.28
kubectl -n shop rollout status deployment,statefulset,daemonset
kubectl -n shop wait job/import --for=condition=Complete --timeout=2m
kubectl -n shop create quota pods --hard=pods=20
until [ "$(kubectl -n shop get pods -l app=web -o name | wc -l)" = 2 ]; do sleep 1; done

etcdctl put /color red
"${jarnetes[@]}" snapshot save monday
etcdctl put /color blue
bash "$here/list.sh" > objects.jsonl
etcdctl get /color -w json | jq -c .kvs > color.json

kill "$up"
wait "$up"
up=
rm -r jarnetes-data/logs
tar --owner=0 --group=0 --numeric-owner -c -- * | xz -9 > "$here/$1.tar.xz"
