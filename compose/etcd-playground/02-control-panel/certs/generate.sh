#!/bin/bash
# Makes the authorities, certificates and kubeconfigs of the control plane, and gives each component's
# folder what it needs. Certificates that exist stay as they are. The commands run in a container:
# they are in ../docker-compose.override.yaml.
set -e
cd "$(dirname "$0")/.."
compose=(docker compose)
docker compose version > /dev/null 2>&1 || compose=(docker-compose)
"${compose[@]}" run --rm -T -e UPDATE=all certs
