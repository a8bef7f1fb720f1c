#!/usr/bin/env bash
# Publishes the release in target/dist, which ./mandala package builds.
# Usage: dev/package/publish.sh HOST/PATH [GIT_TAG]
#   The images become HOST/PATH/NAME:VERSION, and the chart, which names them, oci://HOST/PATH/charts/mandala.
#   With GIT_TAG, which must be vVERSION, all files also become a GitHub release; that needs gh and its login.
# Environment: REGISTRY_USER and REGISTRY_PASSWORD, if the registry needs a login; SSL_CERT_FILE, for a private authority.
set -euo pipefail
CHECKOUT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
HERE=$CHECKOUT/cluster
for part in lib conda crane; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
[[ $# =~ ^[12]$ && $1 =~ ^[A-Za-z0-9.:-]+(/[A-Za-z0-9._-]+)+$ ]] || die "usage: dev/package/publish.sh HOST/PATH [GIT_TAG], such as registry.example.com/mandala"
prefix=${1,,} tag=${2:-} DIST=$CHECKOUT/target/dist
archives=("$DIST"/mandala-[0-9]*-linux-x64.tar)
[ -f "${archives[0]}" ] || die "there is no release with images in $DIST: run ./mandala package"

# A tag that another version's files were published under could not be taken back.
check_tag() {
  [ "$tag" = "v$version" ] || die "the tag is $tag, but Chart.yaml has appVersion $version"
  grep -qx "version: $version" "$chart/Chart.yaml" || die "the tag is $tag, but Chart.yaml has another version"
  [ -f "$DIST/mandala-$version-linux-x64.tar" ] || die "the tag is $tag, but the package is ${archives[0]##*/}: set the version in the poms"
}

log_in() {
  export DOCKER_CONFIG=$work/login HELM_REGISTRY_CONFIG=$work/login/config.json
  crane auth login "${prefix%%/*}" --username "$REGISTRY_USER" --password-stdin <<<"${REGISTRY_PASSWORD:?set it with REGISTRY_USER}"
}

# crane takes a layout with one image, and the package's has all.
push_image() { # its entry in the layout's index
  local name
  name=$(jq -r '.annotations["io.containerd.image.name"] | sub(".*/"; "") | sub(":.*"; "")' <<<"$1")
  jq '{schemaVersion: 2, manifests: [.]}' <<<"$1" >"$work/images/index.json"
  with_progress "pushing $prefix/$name:$version" crane push "$work/images" "$prefix/$name:$version"
  case $name in
    runner-gpu) set_image_value runnerGpu "$prefix/$name:$version" ;;
    runner-cuda) set_image_value runnerCuda "$prefix/$name:$version" ;;
  esac
}

set_image_value() { sed -i "/^images:/,/^[a-z]/ s|^  $1: .*|  $1: $2|" "$chart/values.yaml"; } # key, value

push_chart() {
  set_image_value prefix "$prefix"
  "$work/tools/helm" package "$chart" --destination "$work/chart" >/dev/null
  with_progress "pushing the chart" "$work/tools/helm" push "$work"/chart/*.tgz "oci://$prefix/charts"
}

(cd "$DIST" && sha256sum --check --quiet SHA256SUMS) || die "the files in $DIST are damaged: run ./mandala package"
"$HERE/packages.sh" jq
work=$(mktemp -d "$CHECKOUT/target/.publish-XXXXXX"); trap 'rm -rf "$work"' EXIT
tar --extract --file "${archives[0]}" --directory "$work" --strip-components 1 --wildcards --no-wildcards-match-slash '*/images' '*/charts' '*/tools'
chart=$work/charts/mandala
version=$(sed -n 's/^appVersion: //p' "$chart/Chart.yaml")
[ -z "$tag" ] || check_tag
[ -z "${REGISTRY_USER:-}" ] || log_in
mapfile -t images < <(jq -c '.manifests[]' "$work/images/index.json")
for image in "${images[@]}"; do push_image "$image"; done
push_chart # last, so that whoever finds it finds its images
[ -z "$tag" ] || (cd "$CHECKOUT" && gh release create "$tag" --verify-tag --title "Mandala $version" --notes "See CHANGELOG.md." "$DIST"/*)
echo "oci://$prefix/charts/mandala"
