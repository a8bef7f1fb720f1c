#!/usr/bin/env bash
# Adds to the running local cluster what the first agent did not need: metrics, and the images of other languages, databases and servers.
# Does nothing for what is there.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in lib settings processes images control-plane node addons facts; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
export PATH=$BIN:$PATH:/usr/sbin:/sbin KUBECONFIG=$KUBECONFIG_FILE

[ -e "$STATE/checkout" ] || die "the local cluster does not run: start it with ./mandala up"
if is_of_earlier_release; then # it has what it was made with; only our own images stand on new ones
  "$HERE/base-images.sh" debian
  "$HERE/service-images.sh" llama
  exit 0
fi

add_metrics() {
  "$HERE/programs.sh" prometheus metrics-server
  add_images prometheus metrics-server
  apply_addons prometheus metrics-server
}

if is_server; then # it pulls the other images
  # shellcheck source=server-cluster.sh
  . "$HERE/server-cluster.sh"
  with_progress "adding metrics to the cluster" add_metrics
  exit 0
fi

# Changes with everything that decides what is added.
made_of() { find "$HERE" -path '*/src' -prune -o -path '*/target' -prune -o -type f -print0 | LC_ALL=C sort -z | xargs -0 cat | sha256sum | cut -c1-12; }

has_files() { # of all images that the facts name
  local files; IFS=: read -r -a files < <(sed -n 's/^base.images=//p' "$STATE/facts.properties")
  ls "${files[@]}" >/dev/null 2>&1
}

if [ "$(cat "$STATE/complete" 2>/dev/null)" = "$(made_of)" ] && has_files; then exit 0; fi

begin "$HERE/programs.sh" prometheus metrics-server
# The order is that in which people ask for them.
"$HERE/base-images.sh" python
"$HERE/service-images.sh" llama nginx redis mongo buildah
"$HERE/base-images.sh" jre
with_progress "adding metrics to the cluster" add_metrics
mapfile -t files < <(all_images)
"$HERE/import-images.sh" "${files[@]}"
write_facts "${files[@]}"
made_of >"$STATE/complete"
rm -rf "$CACHE/go" # what compiled them
