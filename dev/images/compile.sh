#!/usr/bin/env bash
# Compiles programs of this checkout into the cache, in one run of Maven. What is compiled already is left as it is.
# Usage: dev/images/compile.sh MODULE...    cli: what ./mandala runs; the others: what dev/images/build.sh puts into images, and images, which does that
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in ../../cluster/lib ../../cluster/java compiled; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done

run_maven() { # modules
  local log=$CACHE/logs/maven.log
  local options="${MAVEN_OPTS:-} --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"
  # It ends before the optimizing compiler and a parallel collector would pay.
  options+=" -XX:TieredStopAtLevel=1"
  [[ $options == *GC* ]] || options+=" -XX:+UseSerialGC"
  cd "$REPOSITORY"
  JAVA_HOME=$JDK MAVEN_OPTS=$options "$MAVEN" -q -T1C -Pimages -Dmaven.test.skip=true -Dspotless.check.skip=true \
    -pl "$(IFS=,; echo "${*/#/:mandala-}")" -am package 2>&1 | tee "$log" || { echo; die "$(maven_problem "$log")"; } # its last line has no end
}

maven_problem() { # log: what went wrong, for a person
  local place jar
  place=$(sed -nE 's/.*from\/to [^ ]+ \(([^)]+)\).*/\1/p' "$1" | head -1)
  jar=$(sed -nE 's/.*error reading ([^;]+\.jar);.*/\1/p' "$1" | head -1)
  if grep -q 'No space left on device' "$1"; then echo "the disk is full: Maven writes into this folder and into ~/.m2"
  elif [ -n "$place" ]; then echo "Maven could not get a library from $place: check the network, the proxy and the mirrors in ~/.m2/settings.xml, then run this again"
  elif [ -n "$jar" ]; then echo "$jar is damaged, perhaps by a broken-off download: remove it, then run this again"
  else sed -n 's/.*\[ERROR] *//p' "$1" | grep -v '^COMPILATION ERROR' | head -1; fi
}

jars_of() { # module: its own jar, then those that it needs
  local module version
  version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' "$REPOSITORY/pom.xml") # The folder may still hold the jar of another version.
  for module in "$REPOSITORY"/{services/,dev/,}"$1"; do [ ! -f "$module/pom.xml" ] || break; done
  echo "$module/target/packaged/mandala-$1-$version.jar"
  tr ':' '\n' <"$module/target/packaged/class-path.txt"; echo
}

# Ours are copied, since the next run of Maven writes them again; a link to another one takes no room.
keep_jar() { # jar, folder
  local target=$2/${1##*/}
  [ ! -e "$target" ] || return 0
  [[ $1 != "$REPOSITORY"/* ]] && cp -l "$1" "$target" 2>/dev/null && return
  cp "$1" "$target.new" && mv "$target.new" "$target"
}

# Other jars are known by the version in their name; the same sources give the same jar of ours.
hash_of_jars() { # folder; the class path on the standard input
  tr ':' '\n' | sed 's|.*/||; /^$/d' | (cd "$1" && while IFS= read -r jar; do
    case $jar in mandala-*) sha256sum "$jar" ;; *) echo "$jar" ;; esac
  done) | sha256sum | cut -c1-16
}

keep() { # module, folder
  local jar class_path=""
  mkdir -p "$2/lib"
  while IFS= read -r jar; do
    [ -n "$jar" ] || continue
    keep_jar "$jar" "$2/lib"
    class_path+=:$2/lib/${jar##*/}
  done < <(jars_of "${1/#cli/suite}")
  echo "${class_path#:}" >"$2/$1.classpath"
  if [ "$1" = cli ]; then add_stack_maps "$2" "$2"/lib/picocli-*.jar; prepare_cli "$2"; fi
  hash_of_jars "$2/lib" <<<"$class_path" >"$2/$1.new"
  mv "$2/$1.new" "$2/$1.hash" # the last file: it says that all is there
}

# Into a new file, because the jar is a link to Maven's.
add_stack_maps() { # folder, jar
  "$JDK/bin/java" "${JAVA_FLAGS[@]}" -cp "$(cat "$1/cli.classpath")" network.mandala.suite.StackMaps "$2" "$2.new"
  mv "$2.new" "$2"
}

# A run that is allowed to fail: it only shows the JVM which classes a command needs, so that later starts find them prepared.
prepare_cli() { # folder
  local work; work=$(mktemp -d "$1/training-XXXXXX")
  env -i PATH="$PATH" LC_ALL=C.UTF-8 HOME="$work" XDG_CONFIG_HOME="$work" "$JDK/bin/java" "${JAVA_FLAGS[@]}" -XX:AOTCacheOutput="$1/prepared.aot" \
    -cp "$(cat "$1/cli.classpath")" network.mandala.cli.training.Training "$work" || true
  rm -rf "$work"
}

# Maven writes beside the sources. A user cannot do that in another's checkout, or after root has compiled in their own.
is_writable() { [ -z "$(find "$REPOSITORY" \( -name .git -o -name node_modules \) -prune -o -type d ! -writable -print -quit)" ]; }

use_copy_of_sources() {
  local copy=$CACHE/sources
  rm -rf "$copy"; mkdir "$copy"
  tar --create --directory "$REPOSITORY" --mode u+w --ignore-failed-read --exclude={.git,node_modules,target} --exclude-tag-all=compile.lock . |
    tar --extract --directory "$copy"
  REPOSITORY=$copy
}

compile() { # modules
  local module
  is_writable || use_copy_of_sources
  run_maven "${@/#cli/suite}" # the command line of a checkout has the test suite's driver too
  for module; do keep "$module" "$(folder_of "$module")"; done
}

forget_old() { # folder with those of earlier sources, the one of now
  find "$1" -maxdepth 1 -mindepth 1 -type d ! -path "$2" -mtime +7 -exec rm -rf {} +
}

folder_of() { if [ "$1" = cli ]; then echo "$cli"; else echo "$processes"; fi; }

# shellcheck disable=SC2153
[ "$#" -gt 0 ] || die "usage: dev/images/compile.sh MODULE..., with modules out of: cli ${PROCESSES[*]}"
for module; do
  [[ " cli ${PROCESSES[*]} " == *" $module "* ]] || die "'$module' is no program here: they are cli ${PROCESSES[*]}"
done
find_jdk
cli=$(cli_folder) processes=$(processes_folder)
mkdir -p "$CACHE/cli" "$CACHE/processes" "$CACHE/logs"
exec 9>"$CACHE/compile.lock"
flock -n 9 || { say "waiting for another ./mandala, which compiles"; flock 9; }
missing=()
for module; do [ -f "$(folder_of "$module")/$module.hash" ] || missing+=("$module"); done
[ "${#missing[@]}" -gt 0 ] || exit 0
find_maven
need_free_space "$CACHE" 1 "to compile"
with_progress "compiling Mandala (${missing[*]})" compile "${missing[@]}"
forget_old "$CACHE/cli" "$cli"
forget_old "$CACHE/processes" "$processes"
