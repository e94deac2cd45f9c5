# How hack/run and all launchers for Unix start the jar. The caller sets jar and java_home, and
# jvm_NAME for each list of jvm-flags.txt. Every process that this starts costs a call of etcdctl a
# millisecond, so it uses the shell's own commands wherever it can.
# shellcheck shell=dash disable=SC2154

# Whether this JVM may get our flags, at once or after a trial. Sets jvm_feature and jvm_identity as
# in Jvm.java, and jvm_stem to how the names of this JVM's files beside the jar begin.
is_tunable() {
  local line word release='' vendor='' version='' build=''
  [ -r "$java_home/release" ] || return 1
  while read -r line || [ -n "$line" ]; do
    release="$release $line"
    case $line in
      IMPLEMENTOR=\"*) vendor=${line#*\"} ;;
      JAVA_VERSION=\"*) version=${line#*\"} ;;
      JAVA_RUNTIME_VERSION=\"*) build=${line#*\"} ;;
    esac
  done < "$java_home/release"
  for word in $jvm_foreign; do
    case $release in *$word*) return 1 ;; esac
  done
  # A word that begins with @ names a file of further options.
  for word in $jvm_conflicts ' @'; do
    case " ${JAVA_TOOL_OPTIONS-} ${JDK_JAVA_OPTIONS-} ${_JAVA_OPTIONS-}" in *$word*) return 1 ;; esac
  done
  jvm_feature=${version%%[!0-9]*} jvm_identity=${vendor%\"*}/${version%\"*}/${build%\"*} jvm_stem=${jar%.jar}
  [ "$jvm_feature" = "$jvm_version" ] || jvm_stem=$jvm_stem-jdk$jvm_feature
  [ -n "$jvm_feature" ]
}

# use_tried LIST: sets jvm_flags and jvm_with_cache to what has worked on this JVM (see Trial.java).
use_tried() {
  local name words
  [ -r "$jvm_stem.flags" ] || return 1
  while IFS='=' read -r name words; do
    case $name in
      jvm) [ "$words" = "$jvm_identity" ] || return 1 ;;
      home) [ "$words" -ef "$java_home" ] || return 1 ;;
      with_cache) jvm_with_cache=$words ;;
      "$1") jvm_flags=$words && return ;;
    esac
  done < "$jvm_stem.flags"
  return 1
}

# use_cache FILE: sets jvm_cache, if the file has the mark of the jar (see Caches.java).
use_cache() {
  [ -f "$1" ] || return 1
  # Test frameworks start the programs without a useful PATH.
  local ends mark jar_end seconds PATH="/usr/bin:/bin:${PATH-}"
  # One process reads both files. Bash warns that it drops the null bytes.
  { ends=$(exec tail -q -c 145 -- "$jar" "$1"); } 2> /dev/null || return 1
  mark=${ends##*date=}
  jar_end=${mark#????????????}
  seconds=${mark%"$jar_end"}
  case $seconds in '' | *[!0-9]*) return 1 ;; esac
  case $jar_end in *sha256:*) ;; *) return 1 ;; esac
  case $ends in *"${jar_end}date=$mark") jvm_cache=$1 ;; *) return 1 ;; esac
  # A copied jar gets its date back. The second form of touch is for macOS.
  {
    [ ! -w "$jar" ] || [ "$(exec date -r "$jar" +%s)" -eq "$seconds" ] || touch -c -d "@$seconds" "$jar" ||
      touch -c -t "$(date -r $((1$seconds - 1000000000000)) +%Y%m%d%H%M.%S)" "$jar" || true
  } 2> /dev/null
}

# moves_much_data WORDS...: whether etcdctl or etcdutl may hash or decrypt a whole database.
moves_much_data() {
  case "$* " in
    etcd[cu]tl*" snapshot save "* | etcd[cu]tl*" snapshot restore "* | etcdctl*" make-mirror "*) return 0 ;;
    etcdctl*" get "*--prefix* | etcdctl*" get "*--from-key*) ;;
    *) return 1 ;;
  esac
  case "$* ${ETCDCTL_ENDPOINTS-} ${ETCDCTL_CACERT:+https:}" in
    *--keys-only* | *--count-only* | *--limit*) return 1 ;;
    *https:* | *--cacert*) ;;
    *) return 1 ;;
  esac
}

# flags_for WORDS...: sets jvm_flags and jvm_cache for a command line. Both may be empty.
flags_for() {
  local rule list
  set -f # the lists have stars
  jvm_flags='' jvm_cache=''
  is_tunable || return 0
  for rule in $jvm_commands; do
    # shellcheck disable=SC2254 # it is a pattern
    case ${1-} in ${rule%=*}) break ;; esac
  done
  list=${rule#*=}
  # These read one object, which takes a quarter longer with C2.
  case "${1-} ${2-}" in 'registry get' | 'registry history' | 'registry diff') list=client ;; esac
  if [ "$jvm_feature" = "$jvm_version" ]; then
    eval "jvm_flags=\$jvm_$list"
    ! moves_much_data "$@" || jvm_flags="$jvm_flags $jvm_with_c2"
  else
    use_tried "$list" || return 0
  fi
  # Every class in a cache costs time, and half of etcdctl's are for TLS and JSON.
  case "$* ${ETCDCTL_ENDPOINTS-} ${ETCDCTL_CACERT:+https:} ${ETCDCTL_WRITE_OUT-}" in
    etcdctl*https:* | etcdctl*--cacert* | etcdctl*json*) list=etcdctl-tls ;;
  esac
  # The cache of `up` has no suffix, and stands in for missing ones.
  use_cache "$jvm_stem-$list.aot" || use_cache "$jvm_stem.aot" || return 0
  jvm_flags="$jvm_flags $jvm_with_cache"
}

# run_jar NAME WORDS...: replaces this process with the program. NAME is how the user called it, for
# messages. The caller may set jvm_property to one more option.
run_jar() {
  case $1 in
    *[!A-Za-z0-9_./:+,@-]*) JARNETES_COMMAND=\'$(printf '%s\n' "$1" | PATH=/usr/bin:/bin:$PATH sed "s/'/'\\\\''/g")\' ;;
    *) JARNETES_COMMAND=$1 ;;
  esac
  export JARNETES_COMMAND
  shift
  [ -x "$java_home/bin/java" ] || java_home=${JAVA_HOME-}
  [ -x "$java_home/bin/java" ] || java_home=''
  flags_for "$@"
  # The JVM decodes file names by the locale, so it gets a UTF-8 one; the commands that etcdctl runs
  # get the caller's back. Only bash can tell whether the named locale exists.
  local accented=é
  case ${#accented}:${BASH_VERSION-}:${LC_ALL:-${LC_CTYPE:-${LANG-}}} in
    1:* | 2::*[Uu][Tt][Ff]*) ;;
    *) { export JARNETES_CALLERS_LC_ALL="${LC_ALL+=$LC_ALL}" LC_ALL=C.UTF-8; } 2> /dev/null ;;
  esac
  # With -jar the index of the jar is read once more, for the manifest. etcdctl needs that only for
  # commands that open a database or run a program, because it allows them to call the C library.
  case "${jvm_flags:+tuned} $* " in
    *" snapshot "* | *" defrag "* | *" lock "* | *"watch "*) set -- -jar "$jar" "$@" ;;
    "tuned etcdctl "*) set -- -cp "$jar" io.jarnetes.launcher.Launcher "$@" ;;
    *) set -- -jar "$jar" "$@" ;;
  esac
  # shellcheck disable=SC2086 # a list of words
  exec "${java_home:+$java_home/bin/}java" $jvm_flags ${jvm_cache:+"-XX:AOTCache=$jvm_cache"} \
    ${jvm_property:+"$jvm_property"} "$@"
}
