# What Maven makes of this checkout is kept in the cache, by a hash of its sources: the command line and, apart from it, the processes
# that our images are made of. Sourced after lib.sh and java.sh, not run.
# shellcheck shell=bash disable=SC2034
REPOSITORY=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
LIBRARIES=("$REPOSITORY"/lib/*/*/pom.xml)
LIBRARIES=("${LIBRARIES[@]%/pom.xml}")
LIBRARIES=(crds "${LIBRARIES[@]#"$REPOSITORY"/}")
PROCESSES=(operator builder activator billing bridge gateway market runner-image images) # images: the program that writes the images
CLI_MODULES=(cli/{tenant,admin} standalone/{mesh-host,peer} dev/suite cluster "${LIBRARIES[@]}")
PROCESS_MODULES=(operator billing runner-image services/{builder,activator,bridge,gateway,market} dev/images webhook "${LIBRARIES[@]}")

MAIN=network.mandala.suite.CheckoutMain
JAVA_FLAGS=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dmandala.home="$REPOSITORY" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow)
JAVA_FLAGS+=(-Dmandala.imageBuilder="$REPOSITORY/dev/images/build.sh")
JAVA_FLAGS+=(-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:ArchiveRelocationMode=0) # for the class cache: see JvmFlags

# The cache's own path counts too: class paths name it, so a cache that was moved compiles again.
sources_hash() { # modules
  (cd "$REPOSITORY" && { find "${@/%//src/main}" -type f -print0 | LC_ALL=C sort -z; printf '%s\0' pom.xml "${@/%//pom.xml}"; } |
    xargs -0 sha256sum | cat - "$JDK/release" <(echo "$CACHE") | sha256sum | cut -c1-16)
}

# Each folder has lib/ with jars and, for each program that is compiled, NAME.classpath and NAME.hash.
cli_folder() { echo "$CACHE/cli/$(sources_hash "${CLI_MODULES[@]}")"; }
processes_folder() { echo "$CACHE/processes/$(sources_hash "${PROCESS_MODULES[@]}")"; }
