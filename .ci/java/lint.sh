#!/usr/bin/env bash
# Fails on any warning of javac, Error Prone or NullAway. It reads the sources, so nothing needs to be compiled first.
# In the classes that exempt.txt names, only Error Prone's errors and ignored results count.
# Usage: .ci/java/lint.sh [FILE ...]      (paths from the checkout's root, which get every check; default: every Java file)
# A file that passed is skipped until it, a library or the linter changes. With CI=true none is skipped, which also finds the warnings
# that a change causes in other files.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
for part in lib java; do
  # shellcheck source=/dev/null
  . "cluster/$part.sh"
done
EXEMPT=.ci/java/exempt.txt
MOST_EXEMPT=2824 # This number only falls.
NULLAWAY="-Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true" # It checks the packages that are @NullMarked.
ERROR_PRONE=(
  -Xplugin:ErrorProne "$NULLAWAY"
  -Xep:MissingSummary:OFF       # A comment may explain one parameter without restating the method's name.
  -Xep:StringSplitter:OFF       # It asks for Guava's Splitter, and the modules do not use Guava.
  -Xep:ImmutableEnumChecker:OFF # It takes List.of and Map.of for mutable, and asks for Guava's collections.
  -Xep:AnnotateFormatMethod:OFF # It asks for Error Prone's annotations, on which the modules do not depend.
  -Xep:InlineFormatString:OFF   # A long template is easier to read under a name than inside a call.
  -Xep:ArrayRecordComponent:OFF # Records carry bodies and signatures, and the JDK has no immutable type for bytes.
)
ALL_CHECKS=("-Xlint:all,-processing,-serial,-classfile,-options" "${ERROR_PRONE[*]}")
CHECKS_OF_EXEMPT=(-Xlint:none -nowarn "-Xplugin:ErrorProne -XepDisableAllWarnings $NULLAWAY -Xep:ReturnValueIgnored:ERROR -Xep:FutureReturnValueIgnored:ERROR")
JAVAC_OPTIONS=(
  -Xmaxwarns 10000 -proc:none -XDcompilePolicy=simple --should-stop=ifError=FLOW
  --add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED # Lint.java is linted too.
)
mapfile -t MODULES < <(sed -n 's|.*<module>\(.*\)</module>.*|\1|p' pom.xml)

sort_files() { # folder for the lists strict and exempt
  [ "$(grep -vc '^#' $EXEMPT)" -le $MOST_EXEMPT ] || die "$EXEMPT has grown: mend the warnings of the new class instead"
  find . \( -name node_modules -o -name .git -o -path '*/src/*/resources' -o -name target ! -path '*/src/*' \) -prune -o -name '*.java' -printf '%P\n' | sort |
    awk -v list=$EXEMPT -v folder="$1" '
      FILENAME == list { if (!/^#/) exempt[$0]; next }
      { class = $0; sub(".*/java/network/mandala/", "", class); sub(/\.java$/, "", class); gsub("/", ".", class) }
      class in exempt { delete exempt[class]; print >(folder "/exempt"); next }
      { print >(folder "/strict") }
      END { for (class in exempt) { print list ": there is no class " class ": rename or remove its line" >"/dev/stderr"; stale = 1 } exit stale }
    ' $EXEMPT -
}

jars_of() { awk 1 "${@/%//target/lint-class-path.txt}" | tr : '\n' | grep '\.jar$' | grep -v '/mandala-[^/]*$'; } # module...

# Maven resolves one module for another only after the phase that compiles it, so that phase runs with its work skipped.
resolve_jars() { # folder for the lists
  find_maven
  JAVA_HOME=$JDK MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1" "$MAVEN" -q -f .ci/java/pom.xml \
    -Denforcer.skip -Dmaven.{main,test,resources}.skip -Dmdep.outputFile=target/lint-class-path.txt test-compile dependency:build-classpath
  mkdir -p "$1"
  jars_of .ci/java >"$1/error-prone"
  # Where modules use different versions of a library, the newest comes first.
  jars_of "${MODULES[@]}" | sort -urV >"$1/libraries.$$"
  mv "$1/libraries.$$" "$1/libraries"
}

has_jars() { cat "$1"/{error-prone,libraries} | xargs -d '\n' ls; } &>/dev/null # folder of the lists

analyze() { # folder of the lists of jars, file with the paths, check...
  "$JDK/bin/java" @.mvn/jvm.config -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=128m -XX:+UseSerialGC -Xms1g \
    .ci/java/Lint.java "${@:2}" "${JAVAC_OPTIONS[@]}" \
    --processor-path "$(paste -sd: "$1/error-prone")" --class-path "$(paste -sd: "$1/libraries")" \
    --source-path "$(printf '%s\n' "${MODULES[@]/%//src/main/java}" "${MODULES[@]/%//src/test/java}" | paste -sd:)"
}

# An error may have ended the analysis early, so nothing passes with one.
hashes_without_findings() { # output of analyze, file with the hashes
  if ! grep -q '^[0-9]* files, ' "$1" || grep -q 'error: ' "$1"; then return; fi
  grep -vFf <(sed -n 's/:[0-9]*: warning: .*//p' "$1") "$2" || true
}

hash_of() { cat "$@" | sha256sum | cut -c1-12; } # file...

lint() { # file with the paths, check...
  local passed skipped=/dev/null status=0
  [ -s "$1" ] || return 0
  passed=$CACHE/lint/passed-$(hash_of "$jars"/{error-prone,libraries} "$JDK/release" .ci/java/Lint.java - <<<"${JAVAC_OPTIONS[*]} ${*:2}")
  [ "${CI:-}" = true ] || [ ! -f "$passed" ] || skipped=$passed
  xargs -d '\n' sha256sum <"$1" | sort | comm -23 - <(sort "$skipped") >"$1.hashes"
  [ -s "$1.hashes" ] || return 0
  cut -d' ' -f3- "$1.hashes" | sort >"$1.files"
  analyze "$jars" "$1.files" "${@:2}" | tee "$1.output" || status=$?
  hashes_without_findings "$1.output" "$1.hashes" >>"$passed"
  return $status
}

export LC_ALL=C.UTF-8 # The script reads javac's English messages.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
if [ "$#" -gt 0 ]; then realpath --relative-to=. "$@" >"$work/strict"; else sort_files "$work"; fi
find_jdk
jars=$CACHE/lint/$(hash_of pom.xml .ci/java/pom.xml "${MODULES[@]/%//pom.xml}")
has_jars "$jars" || resolve_jars "$jars"

# Both run in the background, where a failed command still ends them.
lint "$work/strict" "${ALL_CHECKS[@]}" & strict=$!
lint "$work/exempt" "${CHECKS_OF_EXEMPT[@]}" & exempt=$!
status=0
wait "$strict" || status=$?
wait "$exempt" || status=$?
exit $status
