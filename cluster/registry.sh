# Pushes images of the node into the registry that the chart installs. Sourced after settings.sh, not run.
# shellcheck shell=bash
NAMESPACE=mandala-system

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
