#!/usr/bin/env bash
# Builds the files of a release in target/dist, and prints their paths. ./mandala package runs it.
# Usage: dev/package/build.sh all|cuda|cli MAN_PAGE [SIGNING_KEY]      cuda is all, and the image runner-cuda
# Environment: PACKAGE_RUNTIMES, a folder with Java runtimes for other systems, such as macos-arm64.tar.gz
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in ../../cluster/lib ../../cluster/java ../images/compiled cache platforms downloads; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
[[ $# -ge 2 && $1 =~ ^(all|cuda|cli)$ ]] || die "usage: dev/package/build.sh all|cuda|cli MAN_PAGE [SIGNING_KEY]"
[ "$(uname -sm)" = "Linux x86_64" ] || die "packages are built on x86_64 Linux"
scope=$1 man_page=$2 key=${3:-} gpu_images=(--gpu) gibibytes=4
[ "$scope" != cuda ] || scope=all gpu_images=(--gpu --cuda) gibibytes=12
DIST=$REPOSITORY/target/dist
runtimes=${PACKAGE_RUNTIMES:-}
declare -A p2p
EPOCH=2026-01-01T00:00:00Z
CYCLONEDX=org.cyclonedx:cyclonedx-maven-plugin:2.9.1
# What "mandala up" and "mandala install" read, and the manual.
SOURCES=(charts examples docs README.md CHANGELOG.md SECURITY.md cluster ':!cluster/src' ':!cluster/pom.xml')
LAUNCHERS=(mesh mvp-node RAIS fedai fed-ai)

# The same files give the same bytes, whoever packs them and when.
pack() { # folder, its name in the archive
  tar --create --directory "$(dirname "$1")" --transform "s|^$(basename "$1")|$2|S" --sort=name --mtime=$EPOCH \
    --owner=0 --group=0 --numeric-owner --mode=u+w,go-w,a+rX --hard-dereference --format=gnu "$(basename "$1")"
}

# Maven records file modes, which depend on the umask of the checkout. The JDK's jar records none.
repack_jar() { # file
  local content=$work/jars/${1##*/}
  mkdir -p "$content"
  (cd "$content" && "$JDK/bin/jar" --extract --file "$1")
  rm "$1"
  "$JDK/bin/jar" --create --no-manifest --date=$EPOCH --file "$1" -C "$content" .
}

add_command_line() {
  local jar
  mkdir -p "$stage"/{lib,share}
  tr ':' '\n' <"$(cli_folder)/cli.classpath" | grep -v '/mandala-suite-' | xargs -d '\n' cp -t "$stage/lib"
  for jar in "$stage"/lib/mandala-*.jar; do repack_jar "$jar"; done
  install -m 755 "$HERE/launcher.sh" "$stage/mandala"
  cp "$HERE"/{java.sh,optimizing.options} "$stage/share"
  cp --no-dereference "${LAUNCHERS[@]/#/$REPOSITORY/}" "$stage"
  cp "$REPOSITORY/LICENSE" "$stage"
  cp "$man_page" "$stage/share/mandala.1"
  JAVA_HOME=$JDK "$stage/mandala" completion bash >"$stage/share/completion.bash"
}

# On a class path of its own, because it logs and the command line does not. Jars that both have are stored once.
add_fedai_node() {
  local jar name
  mkdir "$stage/gateway"
  while IFS= read -r jar; do
    name=${jar##*/}
    if [ -e "$stage/lib/$name" ]; then ln -s "../lib/$name" "$stage/gateway/$name"; continue; fi
    cp "$jar" "$stage/gateway"
    [[ $name != mandala-* ]] || repack_jar "$stage/gateway/$name"
  done < <(tr ':' '\n' <"$(processes_folder)/gateway.classpath")
  cp "$REPOSITORY/services/gateway/fedai-node.options" "$stage/gateway"
  install -m 755 "$HERE/fedai-node.sh" "$stage/fedai-node"
}

# One OCI layout, so that shared layers are stored once.
add_images() { # lines of dev/images/build.sh
  local name layout manifests=()
  mkdir "$stage/images"
  while read -r name _ layout; do
    cp -r "$layout/." "$stage/images"
    if [ "$name" = bridge ]; then add_layer "$stage/images" "$out/mandala-downloads-$version.tar"; fi
    manifests+=("$(sed 's/^{"manifests":\[\(.*\)\],"schemaVersion":2}$/\1/' "$stage/images/index.json")")
  done <<<"$1"
  (IFS=,; printf '{"schemaVersion":2,"manifests":[%s]}' "${manifests[*]}") >"$stage/images/index.json"
}

# Lists the files of the working tree, committed or not. Those that Git still knows but that are deleted come twice, and drop out.
list_files() { # pathspecs
  { git -C "$REPOSITORY" ls-files -z --cached --others --exclude-standard --deduplicate -- "$@"; git -C "$REPOSITORY" ls-files -z --deleted -- "$@"; } |
    LC_ALL=C sort -z | LC_ALL=C uniq -zu
}

# Archives the checkout's files whose names are on the standard input. Only names, contents, links and execute bits decide the bytes.
archive_files() {
  tar --create --directory "$REPOSITORY" --sort=name --mtime=$EPOCH --owner=0 --group=0 --numeric-owner --mode=u+w,go-w,a+rX --format=gnu --null --files-from -
}

add_sources() {
  list_files "${SOURCES[@]}" | archive_files | tar --extract --directory "$stage"
  install -D "$(readlink -f "$BIN/helm")" "$stage/tools/helm"
}

write_sbom() {
  find_maven
  JAVA_HOME=$JDK MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1" "$MAVEN" -q -B -f "$REPOSITORY/pom.xml" -Dmaven.test.skip=true \
    -pl '!tests,!dev/suite,!dev/images,!dev/benchmarks' "$CYCLONEDX:makeAggregateBom" -DoutputFormat=json -DoutputReactorProjects=false \
    -DoutputDirectory="$work/sbom" -DprojectType=application -DexcludeArtifactId=mandala-fixtures,mandala-fuzz
  mv "$work/sbom/bom.json" "$out/mandala-$version.cdx.json"
}

pack_everything() {
  cp -al "$work/platforms/linux-x64/." "$stage"
  add_sources
  add_images "$images"
  pack "$stage/charts/mandala" mandala | gzip -n >"$out/mandala-chart-$version.tgz"
  pack "$stage" "mandala-$version" >"$out/mandala-$version-linux-x64.tar" # most of it is compressed already
  "$JDK/bin/java" -cp "$(cat "$(cli_folder)/cli.classpath")" network.mandala.suite.SystemSbom "$stage" "$out/mandala-$version-linux-x64.tar" "$version" \
    "$REPOSITORY/services/console/package-lock.json" "$("$REPOSITORY/services/egress/build.sh")" >"$out/mandala-$version-system.cdx.json"
}

build() {
  add_command_line
  add_fedai_node
  version=$(JAVA_HOME=$JDK "$stage/mandala" version | cut -d' ' -f2)
  with_progress "packing the command line" pack_command_line
  with_progress "packing what tenants download" pack_downloads "$out/mandala-downloads-$version.tar"
  if [ "$scope" = all ]; then
    with_progress "listing the Java libraries" write_sbom
    with_progress "packing the chart and the images" pack_everything
  fi
  (cd "$out" && sha256sum mandala-* >SHA256SUMS)
}

# Prints all that build reads. A path in the cache stands for its content, because it is named after a hash of its sources.
print_inputs() (
  set -e
  printf '%s\n' "$scope" "$(cli_folder)" "$(processes_folder)" "${p2p[@]}"
  [ -z "$runtimes" ] || sha256sum "$runtimes"/*
  cat "$man_page" "$JDK/release"
  printf '%s\0' dev/package LICENSE "${LAUNCHERS[@]}" services/gateway/fedai-node.options | archive_files
  [ "$scope" = all ] || return 0
  readlink -f "$BIN/helm"
  while read -r _ _ layout; do cat "$layout/index.json"; done <<<"$images"
  { list_files "${SOURCES[@]}"; list_files '*pom.xml' .mvn services/console/package-lock.json; } | archive_files
)

inputs_hash() { print_inputs | sha256sum | cut -c1-16; }

[ -z "$key" ] || openssl dgst -sha256 -sign "$key" </dev/null >/dev/null 2>&1 || die "$key is not an unencrypted ECDSA or RSA private key in PEM form"
[ -z "$runtimes" ] || { check_runtimes; gibibytes=$((gibibytes + 2)); }
find_jdk
if [ "$scope" = all ]; then
  "$HERE/../../cluster/packages.sh" jq
  "$HERE/../../cluster/programs.sh" kubernetes
  images=$(IMAGES_PREFIX="" "$HERE/../images/build.sh" --layouts "${gpu_images[@]}")
fi
build_p2p
"$HERE/../images/compile.sh" cli gateway
mkdir -p "$REPOSITORY/target"
need_free_space "$REPOSITORY/target" "$gibibytes" "for the packages"
work=$(mktemp -d "$REPOSITORY/target/.package-XXXXXX"); trap 'rm -rf "$work"' EXIT
stage=$work/stage out=$work/dist
mkdir "$out"
inputs=$(inputs_hash)
if copy_from_cache "$inputs" "$out"; then say "nothing has changed, so the package comes from $PACKAGE_CACHE/$inputs"; else
  build
  [ "$(inputs_hash)" != "$inputs" ] || copy_to_cache "$inputs" "$out" # A file may have been edited meanwhile.
fi
[ -z "$key" ] || openssl dgst -sha256 -sign "$key" -out "$out/SHA256SUMS.sig" "$out/SHA256SUMS"
rm -rf "$DIST"; mv "$out" "$DIST"
printf '%s\n' "$DIST"/*
