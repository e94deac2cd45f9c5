#!/usr/bin/env bash
# Runs the tests of the Maven project in the current folder, with the artifacts of install.sh.
set -euo pipefail
top=$CLONE
. "$CHECKOUT/hack/lib/java"
. "$CHECKOUT/hack/lib/build"
need_maven
export XDG_CACHE_HOME=$INSTALLED/caches

if [[ $PWD == */only-java-17 ]]; then
  # With this variable, the library looks for an installed Java 25 nowhere else.
  export JARNETES_JAVA_HOME=$PWD/no-java-25
  # hack/test passes this option to its own Maven, but Java 17 refuses it.
  [ -z "${MAVEN_OPTS:-}" ] || MAVEN_OPTS=${MAVEN_OPTS//--sun-misc-unsafe-memory-access=allow/}
  homes=()
  list_jdks
  for home in "${homes[@]}"; do
    if read_feature "$home" && [ "$feature" = 17 ]; then JAVA_HOME=$home; fi
  done
fi
short_maven "-Dmaven.repo.local=$INSTALLED/m2" "-Djarnetes.version=$(project_version)" \
  "-DargLine=${short_run_flags[*]}" test
