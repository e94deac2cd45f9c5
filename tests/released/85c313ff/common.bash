# Sourced by the scripts in this folder.
# shellcheck shell=bash
set -euo pipefail

exits() { # STATUS COMMAND...
  local status=0
  "${@:2}" || status=$?
  [ "$status" = "$1" ]
}

prints() { # TEXT COMMAND...
  local output
  output=$("${@:2}") && [ "$output" = "$1" ]
}

retry() { # COMMAND...
  until "$@"; do sleep 1; done
}

up() { jarnetes up --ephemeral-ports --members 1 --api-only --etcd-peer-ports "${FREE_PORTS##* }" "$@"; }

# Both the database and the WAL are overwritten, so that only a backup helps.
damage() {
  local file
  for file in jarnetes-data/etcd-1/member/{snap/db,wal/*.wal}; do
    printf 'damaged!%.0s' {1..1024} | dd of="$file" conv=notrunc
  done
}
