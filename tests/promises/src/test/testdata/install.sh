#!/usr/bin/env bash
# Installs CLONE into the current folder: bin/jarnetes, and the local Maven repository m2.
set -euo pipefail
mkdir -p bin m2/io

# The first release has no packages.
if [ ! -e "$CLONE/hack/package" ]; then
  "$CLONE/hack/install" bin
  exit
fi

# Other projects' artifacts are shared with the user's repository, but ours never are.
mkdir -p ~/.m2/repository/io/javaoperatorsdk
find ~/.m2/repository/ -mindepth 1 -maxdepth 1 ! -name io -exec ln -s -t m2 {} +
find ~/.m2/repository/io/ -mindepth 1 -maxdepth 1 ! -name jarnetes -exec ln -s -t m2/io {} +
MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1 -Dmaven.repo.local=$PWD/m2" "$CLONE/hack/package" --maven
top=$CLONE
. "$top/hack/lib/bundle"
ln -s "$bundled/bin/jarnetes" bin/
