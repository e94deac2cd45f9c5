#!/bin/bash
# `start-over` at the top of a clone, beside another folder's project that has a lab's name.
set -euxo pipefail
other=~/shop/07-monitoring
mkdir -p $other
cat > $other/compose.yaml <<'YAML'
services:
  database: {image: jarnetes, pull_policy: never, volumes: ["orders:/data"]}
volumes:
  orders:
YAML
(cd $other && docker compose create)
plain=$(docker create --network=none jarnetes)
trap 'docker rm "$plain"; docker volume rm 08-own; cd $other && docker compose down --volumes; rm -r ~/shop' EXIT
docker volume create --label com.docker.compose.project=08-upstream-etcd 08-own

docker compose create
(cd compose/03-etcd-tls && docker compose create)
lab=compose/06-all-in-one
kept=("$lab"/jarnetes-{data/snapshots/exam.zip,challenges/first-day/challenge/progress} compose/03-etcd-tls/etcd1/snapshot.db)
gone=("$lab"/jarnetes-data/{pki/{ca.key,former-encryption-config-1.yaml},night.db} compose/03-etcd-tls/{etcd1/member/snap/db,certs/ca.key})
for file in "${kept[@]}" "${gone[@]}"; do install -D /dev/null "$file"; done

if docker compose run --rm -T start-over --al; then exit 1; fi
ls "${gone[@]}"

said=$(docker compose run --rm -T start-over)
[[ $said == *"07-monitoring-database-1 stays"*"08-own stay"*"docker compose down --volumes"* ]]
ls "${kept[@]}" $lab/jarnetes-data/snapshots/{night.db,.keys/former-encryption-config-1.yaml}
for file in "${gone[@]}"; do [ ! -e "$file" ]; done
for name in 06-all-in-one 03-etcd-tls; do
  ours=(--quiet --filter "label=com.docker.compose.project=$name")
  [ -z "$(docker ps --all "${ours[@]}" --filter label=com.docker.compose.oneoff; docker volume ls "${ours[@]}"; docker network ls "${ours[@]}")" ]
done

docker compose run --rm -T start-over --all
for file in "${kept[@]}"; do [ ! -e "$file" ]; done
docker inspect --format '{{.Name}}' "$plain" 07-monitoring-database-1 07-monitoring_orders 07-monitoring_default 08-own
