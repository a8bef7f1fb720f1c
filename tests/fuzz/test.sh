#!/usr/bin/env bash
# Fuzzes each @FuzzTest and each Go fuzz target for $FUZZ_SECONDS (default 10). Prints one line per target.
# Usage: tests/fuzz/test.sh [PATTERN]      (default: all)
# A failing input is saved among the target's test resources, where unit tests replay it. Commit it with the fix.
set -euo pipefail
CHECKOUT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
HERE=$CHECKOUT/cluster
for part in lib conda go java ../tests/cluster/checks; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
cd "$CHECKOUT"
find_jdk; find_maven
SECONDS_EACH=${FUZZ_SECONDS:-10} LOGS=$CHECKOUT/target/test-logs/fuzz
mkdir -p "$LOGS"

java_targets() { # prints module, class and method
  # shellcheck disable=SC2016 # an awk program
  git grep --untracked -l '@FuzzTest' -- '*.java' | xargs awk '
    /@FuzzTest/ { found = 1 }
    found && sub(/.*void /, "") { sub(/\(.*/, ""); split(FILENAME, path, "/src/test/java/|\\.java"); gsub("/", ".", path[2]); print path[1], path[2], $0; found = 0 }'
}

column() { cut -d' ' -f"$1" <<<"$targets" | sort -u | paste -sd,; }

# Its reports hold each module's class path, so that no target waits for Maven.
replay() { JAVA_HOME=$JDK "$MAVEN" -B -q test -am -pl "$(column 1)" -Dtest="$(column 2)" -Dsurefire.failIfNoSpecifiedTests=false; }

fuzz_java() ( # module, class, method
  cd "$1"
  class_path=$(sed -n 's/.*name="surefire.test.class.path" value="\([^"]*\)".*/\1/p' "target/surefire-reports/TEST-$2.xml")
  JAZZER_FUZZ=1 "$JDK/bin/java" -Xmx1g -XX:+UseSerialGC -XX:+EnableDynamicAgentLoading -cp "$class_path" com.code_intelligence.jazzer.Jazzer \
    --target_class="$2" --target_method="$3" --instrumentation_includes='network.mandala.**' --max_duration="${SECONDS_EACH}s" \
    -max_total_time="$SECONDS_EACH" -timeout=30 >"$LOGS/$2.$3.log" 2>&1 </dev/null &&
    grep -E '^Done [0-9]{2,} runs' "$LOGS/$2.$3.log" && return
  grep -v '^#[0-9]\|^INFO' "$LOGS/$2.$3.log" | head -40
  return 1
)

# Jazzer uses one core, so two targets run at once. Each prints a line when it ends, and xargs then starts the next.
fuzz_java_targets() {
  local status seconds class method
  export -f fuzz_java; export JDK LOGS SECONDS_EACH
  # shellcheck disable=SC2016 # The inner shell expands them.
  while read -r status seconds class method; do
    report_check "${class#network.mandala.} $method" "$status" "$seconds" "$LOGS/$class.$method.out"
  done < <(xargs -P 2 -L 1 bash -c 'fuzz_java "$@" >"$LOGS/$2.$3.out" 2>&1; echo "$? $SECONDS $2 $3"' - <<<"$targets")
  wait $! || die "a fuzz target was killed before it reported"
}

# Go's fuzzer uses every core by itself.
fuzz_go() (cd services/p2p && PATH=$(find_go):$PATH CGO_ENABLED=0 GOTOOLCHAIN=local go test -trimpath -vet=off -run '^$' -fuzz "^$1\$" -fuzztime "${SECONDS_EACH}s" .)

if targets=$(java_targets | grep -E -- "${1:-.}"); then
  require "the targets pass their saved inputs" replay
  fuzz_java_targets
fi
while read -r name; do check "p2p $name" fuzz_go "$name"; done < <(grep -ohP '^func \KFuzz\w+' services/p2p/*_test.go | grep -E -- "${1:-.}")
[ "${checks:-0}" -gt 0 ] || die "no fuzz target matches '$1'"
end_checks
