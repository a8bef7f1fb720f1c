# Finds the package's Java, and keeps caches of loaded classes for it. Sourced by the launchers, which set $home and $program.
# A cache is made at first use, not shipped: it holds for one JVM and one copy of the jars, and its bytes differ from run to run.
# shellcheck shell=sh disable=SC2154,SC2034
java=$home/runtime/bin/java release=
if [ ! -x "$java" ]; then
  java=${JAVA_HOME:+$JAVA_HOME/bin/}java
  release=$("$java" -version 2>&1 || true)
  version=$(echo "$release" | sed -n 's/.* version "\([0-9]*\).*/\1/p')
  [ "${version:-0}" -ge 25 ] || { echo "$program: this package needs Java 25 or later: install it, or set JAVA_HOME" >&2; exit 1; }
fi
# Java names files in the encoding of the locale.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-}}} in *[Uu][Tt][Ff]*8) ;; *) export LC_ALL=C.UTF-8 ;; esac

# Relocating the cache would rewrite half of it at each start. Cached adapters are machine code for one processor, and a home folder may be
# shared. The JVM leaves aside a cache that does not fit, and must not say so in a command's output.
CACHE_FLAGS="-XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -XX:-AOTAdapterCaching -Xlog:aot*=off,cds*=off"

# Sets $cache to the class cache for a folder of jars, or to nothing. A missing one is made in the background, for later starts.
find_cache() { # folder of jars; a function that runs the program with a work folder and more flags, or nothing to make no cache now
  cache=
  caches=${MANDALA_CACHE:-${XDG_CACHE_HOME:-${HOME:-/dev/null}/.cache}/mandala}/classes
  case "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in *Xshare* | *Shared* | *AOT* | *Archive*) return 0 ;; esac
  # All releases have the same modification times, so this takes the times of unpacking.
  sum=$({ echo "$release"; TZ=UTC0 LC_ALL=C ls -cLn "$1"/mandala-*.jar; } 2>/dev/null | cksum) || return 0
  file=$caches/$program-${sum%% *}.aot
  # It holds code, so it must be this user's own, also under sudo.
  # shellcheck disable=SC3067 # dash, bash and BusyBox have -O
  if [ -s "$file" ] && [ -O "$file" ] && [ -O "$caches" ]; then
    cache=$file
  elif [ -n "$2" ] && [ ! -e "$file" ] && [ -z "${CI:-}" ]; then
    (make_cache "$2" &) </dev/null >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
  fi
}

# The work folder is the lock. A training that fails or lacks memory leaves an empty file, and is not tried again.
# shellcheck disable=SC3067
make_cache() { # function
  trap '' HUP
  umask 077
  above=$caches
  until [ -d "$above" ]; do above=$(dirname "$above"); done
  [ -O "$above" ] && mkdir -p "$caches" || return
  find "$caches" -mindepth 1 -maxdepth 1 \( -name '*.aot' -mtime +30 -o -name '*.work' -mmin +60 \) -exec rm -rf {} +
  mkdir "$file.work" || return
  trap 'rm -rf "$file.work"' EXIT
  [ ! -e "$file" ] || return
  # The default heap is a quarter of the machine's or container's memory. With little, the training could get the command killed.
  heap=$("$java" -XX:+PrintFlagsFinal -version | awk '$2 == "MaxHeapSize" { print int($4 / 1048576) }')
  # shellcheck disable=SC2086 # one word per flag
  if [ "${heap:-0}" -lt 700 ] || ! "$1" "$file.work" $CACHE_FLAGS -XX:AOTCacheOutput="$file.work/classes.aot"; then
    : >"$file.work/classes.aot"
  fi
  sync "$file.work/classes.aot"
  mv "$file.work/classes.aot" "$file"
}
