#!/usr/bin/env bash
# Proves the README's first commands in a clone of the last commit, outside this checkout. It replaces the local cluster.
# Usage: tests/release/test-clone.sh          prints one line per check; exit code 0 when all hold.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/installation.sh"
unset KUBECONFIG MANDALA_PROJECT

mandala() (cd clone && ./mandala "$@")

pushes_an_agent() {
  mandala agent push examples/hello-node --project demo --name my-first && eventually answers my-first.demo.localhost/ "Hello from"
}

refuses_a_user_without_root() {
  chmod 711 . && chmod -R a+rX clone && mkdir -m 777 home &&
    refuses "needs root" setpriv --reuid=65534 --regid=65534 --clear-groups env -i PATH="$PATH" HOME="$WORK/home" clone/mandala up && rmdir home
}

prints_a_link() {
  local link
  link=$(mandala console --print) && [[ $link == "http://console.localhost:$HTTP_PORT/sign-in#code="* ]] && curl -sS --fail --max-time 10 "${link%#*}"
}

applies_a_value_meanwhile() {
  mandala up --set bridge.public.name=meanwhile &&
    kubectl --kubeconfig "$KUBECONFIG_FILE" -n "$NAMESPACE" get configmap mandala-bridge -o 'jsonpath={.data.bridge\.yaml}' | grep -F 'name: "meanwhile"'
}

require "everything is committed, because the clone has only the last commit" test -z "$(git -C "$CHECKOUT" status --porcelain)"
require "the repository is cloned from its URL" git clone --quiet --depth 1 "file://$CHECKOUT" clone
check "a user without root gets the reason, and nothing is downloaded" refuses_a_user_without_root
require "the clone starts Mandala" mandala up
check "its sample agent answers" eventually answers hello.demo.localhost/ "Hello from"
check "a pushed agent answers" pushes_an_agent
check "the console's link follows, and its page answers" prints_a_link
check "play money is taken" mandala project topup demo --play-money 1000000 --no-wait
check "a value that is given right after that takes effect" applies_a_value_meanwhile
check "the model answers" eventually mandala infer --model tiny --max-tokens 4 hello
check "the clone takes it down" mandala down
end_checks
