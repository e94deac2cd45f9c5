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
