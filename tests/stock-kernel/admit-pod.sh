#!/usr/bin/env bash
# Answers one request of the API server, as a mutating webhook for the pods of the test's projects. They get the worker's toleration.
# A Dockerfile's container gets the profile, except that of the agent "unprofiled". The chart's build.dockerfile.appArmorProfile would do that
# for all nodes, and the first node may have no AppArmor.
set -euo pipefail
while IFS=$': \r' read -r name value _ && [ -n "$name" ]; do
  [ "${name,,}" != content-length ] || length=$value
done
answer=$(head -c "$length" | jq -c '
  .request.object as $pod
  | (if $pod.metadata.generateName // "" | contains("unprofiled") then {type: "RuntimeDefault"} else {type: "Localhost", localhostProfile: "mandala-build"} end) as $profile
  | [{op: "add", path: "/spec/tolerations/-", value: {key: "stock-kernel", operator: "Exists"}},
     ($pod.spec.initContainers // [] | map(.name) | index("dockerfile") // empty
      | {op: "add", path: "/spec/initContainers/\(.)/securityContext/appArmorProfile", value: $profile})] as $patch
  | {apiVersion, kind, response: {uid: .request.uid, allowed: true, patchType: "JSONPatch", patch: ($patch | tojson | @base64)}}')
printf 'HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: %d\r\nConnection: close\r\n\r\n%s' "${#answer}" "$answer"
