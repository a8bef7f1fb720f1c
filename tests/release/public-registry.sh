# A registry with TLS that stands for the public ones, inside the cluster's network namespace. Sourced after installation.sh, not run.
# shellcheck shell=bash
# shellcheck source=/dev/null
. "$HERE/crane.sh"
PUBLIC=$NODE_IP:15000
export NO_PROXY=${NO_PROXY:+$NO_PROXY,}$NODE_IP

stop_public_registry() { [ ! -f "$WORK/public.pid" ] || kill "$(cat "$WORK/public.pid")"; }

start_public_registry() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=public -addext "subjectAltName=IP:$NODE_IP" \
    -keyout public.key -out public.crt && cat "${SSL_CERT_FILE:-/etc/ssl/certs/ca-certificates.crt}" public.crt >roots.pem &&
    install_file public.crt "$STATE/registries/$PUBLIC/ca.crt" || return 1
  cat >public.yaml <<K
version: 0.1
log: {level: warn}
storage: {filesystem: {rootdirectory: "$WORK/public"}}
http: {addr: "$PUBLIC", tls: {certificate: "$WORK/public.crt", key: "$WORK/public.key"}}
K
  OTEL_TRACES_EXPORTER=none nsenter "--net=/run/netns/$NETNS" "$BIN/registry" serve public.yaml >public.log 2>&1 &
  echo $! >public.pid
  within 60 curl -sS --fail --noproxy '*' --cacert public.crt "https://$PUBLIC/v2/" || { tail public.log; return 1; }
  mirror_images
}

install_file() { mkdir -p "${2%/*}" && cp "$1" "$2"; }

# crane refuses a layout with several entries, and the registry's has one for each tag.
mirror() { # local image, public name
  local layout; layout=$(mktemp -d "$WORK/layout-XXXXXX")
  ln -s "$IMAGES/$1"/{blobs,oci-layout} "$layout" && jq '.manifests |= .[:1]' "$IMAGES/$1/index.json" >"$layout/index.json" &&
    SSL_CERT_FILE=$WORK/roots.pem crane push "$layout" "$PUBLIC/$2"
}

default_image() { sed -n "s/^ *$1: \(\(docker\|quay\)\.io.*\)/\1/p" package/charts/mandala/values.yaml; } # key

# The local cluster's images, under the names that the chart's defaults have.
mirror_images() {
  local name
  "$HERE/programs.sh" prometheus && "$HERE/addon-images.sh" prometheus registry && "$HERE/service-images.sh" postgres mongo redis buildah &&
    "$HERE/language-images.sh" node-22-build || return 1
  for name in addon-{prometheus,registry} service-{mysql,redis,buildah}; do mirror "$name" "$(default_image "${name#*-}")" || return 1; done
  mirror service-postgres "$(default_image '"18"')" && mirror service-mongo docker.io/library/mongo:8.0.30 || return 1
  for name in $(default_image node) docker.io/library/node:22-slim; do mirror language-node-22 "$name" || return 1; done
  mirror language-node-22-build docker.io/library/node:22
}
