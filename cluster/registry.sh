# Pushes images of the node into the registry that the chart installs. Sourced after settings.sh, not run.
# shellcheck shell=bash
NAMESPACE=mandala-system

registry_volume() { compgen -G "$STATE/volumes/pvc-*_${NAMESPACE}_mandala-registry"; }

has_registry() { registry_volume >/dev/null; }

# From the files of its volume: the registry itself would need a login. Empty if it lacks the image.
digest_in_registry() { # NAME:TAG
  cat "$(registry_volume)/docker/registry/v2/repositories/mandala/${1%:*}/_manifests/tags/${1#*:}/current/link" 2>/dev/null || true
}

# The registry takes what is signed with the key that the operator signs with.
login() {
  local key now claims signed
  key=$("$BIN/kubectl" --kubeconfig "$KUBECONFIG_FILE" -n "$NAMESPACE" get secret mandala-registry-token -o 'jsonpath={.data.tls\.key}' | base64 -d)
  [ -n "$key" ] || return 1
  now=$(date +%s)
  claims='{"iss":"mandala","aud":"mandala-grant","sub":"mandala","iat":'$now',"exp":'$((now + 3600))',"access":[{"name":"mandala/*","actions":["pull","push"]}]}'
  signed=$(printf '{"alg":"RS256","typ":"mandala-grant+jwt"}' | base64url).$(printf %s "$claims" | base64url)
  echo "$signed.$(printf %s "$signed" | openssl dgst -sha256 -sign <(echo "$key") | base64url)"
}

base64url() { base64 -w0 | tr '+/' '-_' | tr -d =; }

push_to_registry() { # reference...
  local password
  password=$(login) || die "the cluster's registry is not installed yet: ./mandala up installs it"
  "$HERE/push-images.sh" mandala "$@" <<<"$password"
}
