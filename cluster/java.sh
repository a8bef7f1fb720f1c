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
  [ -d "$JDK/jmods" ] || get_java
}

find_maven() { # sets MAVEN; JDK is known
  local version
  MAVEN=$(command -v mvn || true)
  version=$(JAVA_HOME=$JDK "${MAVEN:-false}" --version 2>/dev/null || true)
  if [[ $version =~ Apache\ Maven\ (3\.[1-9][0-9]|[4-9]) ]]; then return; fi
  MAVEN=$CACHE/packages/apache-maven-$MAVEN_VERSION/bin/mvn
  [ -x "$MAVEN" ] || get_maven "${MAVEN%/bin/mvn}" || exit 1
}

# MVNW_REPOURL names a mirror, as it does for Maven's wrapper.
get_maven() ( # folder
  url=${MVNW_REPOURL:-https://repo.maven.apache.org/maven2}/org/apache/maven/apache-maven/$MAVEN_VERSION/apache-maven-$MAVEN_VERSION-bin.tar.gz
  missing="there is no Maven 3.10 or later here" advice="Install it (https://maven.apache.org/install.html), or name a mirror in MVNW_REPOURL."
  command -v curl >/dev/null || "$LIB/packages.sh"
  mkdir -p "$CACHE/packages"; work=$(mktemp -d "$1.XXXXXX"); trap 'rm -rf "$work"' EXIT
  curl --fail --silent --show-error --location --connect-timeout 20 --max-time 600 --output "$work/archive" "$url" ||
    die "$missing, and $url cannot be downloaded. $advice"
  [ "$(sha256sum <"$work/archive")" = "$MAVEN_SHA256  -" ] || die "$missing, and $url has the wrong checksum. $advice"
  tar -xzf "$work/archive" -C "$work" && { [ -d "$1" ] || mv "$work/${1##*/}" "$1"; }
)

get_java() {
  [ "$(uname -s)" = Linux ] ||
    die "there is no JDK 25 here. Install one (https://adoptium.net/temurin/releases/?version=25, or: sdk install java 25-tem) or set JAVA_HOME to its folder, then run this again."
  (
    # shellcheck disable=SC2030
    HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
    # shellcheck source=/dev/null
    . "$HERE/conda.sh"
    # shellcheck source=/dev/null
    . "$HERE/jobs.sh"
    mkdir -p "$CACHE/packages"; exec 9>"$CACHE/packages/.java.lock"; flock 9
    if [ ! -d "$CACHE/packages/java/lib/jvm/jmods" ]; then
      need_free_space "$CACHE" 2 "for a JDK"
      start_job "getting a JDK" with_progress "getting a JDK, since there is no JDK 25 here" install_java "$CACHE/packages/java"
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
