#!/usr/bin/env bash
# The launcher that this release's hack/install wrote still works after `git pull`.
set -euo pipefail

cat > etcd <<LAUNCHER
#!/usr/bin/env bash
set -euo pipefail
top='$CLONE' JAVA_HOME='$JAVA_HOME'
. "\$top/hack/lib/build"
set -- etcd "\$@"
[ \$# -gt 0 ] || set -- --help
flags_for "\$1"
exec "\$JAVA_HOME/bin/java" "\${flags[@]}" -jar "\$jar" "\$@"
LAUNCHER
chmod +x etcd
./etcd --version > version
grep '^etcd Version: 3\.' version
