# Finds the JDK 25 and the Maven that compile this project: those of the machine, else ready-made ones in the cache.
# Sourced after lib.sh, not run.
# shellcheck shell=bash disable=SC2034

is_jdk_25() { [ -x "$1/bin/javac" ] && [ -x "$1/bin/jlink" ] && grep -q '^JAVA_VERSION="25' "$1/release" 2>/dev/null; }

find_jdk() { # sets JDK to the folder of the first JDK 25
  local name
  for name in JAVA_HOME ${!JDK@} ${!JAVA_HOME_25@}; do
    if is_jdk_25 "${!name:-}"; then JDK=${!name}; return; fi
  done
  for JDK in /usr/lib/jvm/* /opt/*jdk* /opt/java/* "$HOME"/.sdkman/candidates/java/* "$HOME"/.jdks/* /Library/Java/JavaVirtualMachines/*/Contents/Home; do
    if is_jdk_25 "$JDK"; then return; fi
  done
  JDK=$CACHE/packages/java/lib/jvm
  [ -d "$JDK/jmods" ] ||
    get_java "no JDK 25" "Install one (https://adoptium.net/temurin/releases/?version=25, or: sdk install java 25-tem) or set JAVA_HOME to its folder"
}

find_maven() { # sets MAVEN; JDK is known
  local version
  for MAVEN in "$(command -v mvn || true)" "$CACHE/packages/java/bin/mvn"; do
    [ -x "$MAVEN" ] || continue
    version=$(JAVA_HOME=$JDK "$MAVEN" --version 2>/dev/null || true)
    if [[ $version =~ Apache\ Maven\ (3\.([89]|[1-9][0-9])|[4-9]) ]]; then return; fi
  done
  get_java "no Maven 3.8 or later" "Install it (https://maven.apache.org/install.html)"
  MAVEN=$CACHE/packages/java/bin/mvn
}

# Both are in one set of packages: most machines that lack one of them lack the other too.
get_java() { # what is missing, what to do where there is no ready-made one
  [ "$(uname -s)" = Linux ] || die "there is $1 here. $2, then run this again."
  (
    # shellcheck disable=SC2030
    HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
    # shellcheck source=/dev/null
    . "$HERE/conda.sh"
    # shellcheck source=/dev/null
    . "$HERE/jobs.sh"
    mkdir -p "$CACHE/packages"; exec 9>"$CACHE/packages/.java.lock"; flock 9
    if [ ! -d "$CACHE/packages/java/lib/jvm/jmods" ]; then
      need_free_space "$CACHE" 2 "for a JDK and Maven"
      start_job "getting a JDK and Maven" with_progress "getting a JDK and Maven, since there is $1 here" install_java "$CACHE/packages/java"
      await_jobs
    fi
  ) || exit 1
}

install_java() { # folder
  [ -d "$1" ] || conda_install java "$1"
  rm -rf "$1"/lib/jvm/.jmods-*
  # shellcheck disable=SC2031
  "$1/lib/jvm/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "$HERE/JdkModules.java" "$1/lib/jvm/jmods"
}
