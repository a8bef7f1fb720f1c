# Finds the JDK 25 and the Maven that compile this project: those of the machine, else ready-made ones in the cache.
# Sourced after lib.sh, not run.
# shellcheck shell=bash disable=SC2034
MAVEN_VERSION=3.10.3
MAVEN_SHA256=b1700e1b386c37af31b844749c33b478b7074646af6bd7f399eede47538176a1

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
  local version older
  MAVEN=$(command -v mvn || true)
  version=$(JAVA_HOME=$JDK "${MAVEN:-false}" --version 2>/dev/null || true)
  if [[ $version =~ Apache\ Maven\ (3\.[1-9][0-9]|[4-9]) ]]; then return; fi
  older=$MAVEN MAVEN=$CACHE/packages/apache-maven-$MAVEN_VERSION/bin/mvn
  [ ! -x "$MAVEN" ] || return 0
  if ! [[ $version =~ Apache\ Maven\ 3\.[89] ]]; then
    get_java "no Maven 3.10 or later" "Install it (https://maven.apache.org/install.html)"
    older=$CACHE/packages/java/bin/mvn
  fi
  get_maven "$older" "${MAVEN%/bin/mvn}" || exit 1
}

# An older Maven downloads it, because that knows the machine's mirrors and proxies.
get_maven() ( # the older one, folder
  missing="there is no Maven 3.10 or later here" advice="Install it (https://maven.apache.org/install.html), then run this again."
  mkdir -p "$CACHE/packages"; work=$(mktemp -d "$2.XXXXXX"); trap 'rm -rf "$work"' EXIT
  archive=$work/apache-maven-$MAVEN_VERSION-bin.tar.gz
  (cd "$work" && JAVA_HOME=$JDK "$1" -B -q org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
    -Dartifact="org.apache.maven:apache-maven:$MAVEN_VERSION:tar.gz:bin" -DoutputDirectory="$work") >"$work/log" 2>&1 ||
    { cat "$work/log" >&2; die "$missing, and it cannot be downloaded. $advice"; }
  [ "$(sha256sum <"$archive")" = "$MAVEN_SHA256  -" ] || die "$missing, and its download has the wrong checksum. $advice"
  tar -xzf "$archive" -C "$work" && { [ -d "$2" ] || mv "$work/${2##*/}" "$2"; }
)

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
