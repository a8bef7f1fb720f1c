# The tenant has an application of two services, whose plan file states what it answers. Sourced after upgrade.sh, not run.
# shellcheck shell=bash

application_versions() {
  kubectl -n mandala-project-kept get agent planned planned-worker -o json | jq -c '[.items[].status.versions[]? | {id, release, services}]'
}

note_versions() { application_versions >versions.before && holds 'length == 2 and .[0].id == .[1].id' versions.before; }

create_application() {
  mkdir planned && echo "require('http').createServer((_, answer) => answer.end(process.env.GREETING)).listen(process.env.PORT)" >planned/index.js &&
    printf '%s\n' 'web: node index.js' 'worker: sleep 1000000' >planned/Procfile &&
    echo 'services: {app: {memory: 128Mi, variables: {GREETING: stated in the plan file}}}' >planned/mandala-app.yaml &&
    mandala agent push planned --project kept --name planned && eventually note_versions
}

keeps_its_application() {
  eventually answers planned.kept.localhost/ "stated in the plan file" && application_versions | diff versions.before - &&
    mandala agent plan planned | grep 'stated .*mandala-app.yaml'
}
