# Checks Dockerfile builds on the worker, with our AppArmor profile and without it. Sourced by test.sh, not run.
# shellcheck shell=bash
BUILD_SECONDS=1800

# The steps note what confines them, and the image keeps the notes.
push_dockerfile() { # agent
  mkdir -p "$STATE/$1"
  echo "$1" >"$STATE/$1/name"
  cat >"$STATE/$1/Dockerfile" <<K
FROM $IMAGE
USER 0
COPY name /notes/
RUN cat /proc/self/attr/current >/notes/profile && chown -R 1000 /notes
USER 1000
RUN id -u >/notes/user
EXPOSE 8080
CMD ["httpd", "-f", "-p", "8080"]
K
  mandala agent push "$STATE/$1" --name "$1" --project "$PROJECT" --no-wait
}

# Root may read this folder, so only the profile's rule can refuse it.
denies_firmware() { on_machine ls /sys/firmware/acpi && refuses 'Permission denied' on_machine aa-exec --profile mandala-build ls /sys/firmware/acpi; }

test_builds() {
  check "the start of the node has loaded the profile" says mandala-build on_machine /opt/mandala/cluster/build-profile.sh name
  check "the profile's deny rules hold in complain mode" denies_firmware
  require "a Dockerfile is pushed" push_dockerfile profiled
  require "a Dockerfile is pushed for the runtime's own profile" push_dockerfile unprofiled
  check "the first is built, and its image runs" await_reason profiled Running "$BUILD_SECONDS"
  check "its steps ran under the profile mandala-build" says '^mandala-build \(complain\)$' in_agent profiled cat /notes/profile
  check "a step ran as another user" says '^1000$' in_agent profiled cat /notes/user
  check "the second reports RuntimeUnsupported" await_reason unprofiled RuntimeUnsupported "$BUILD_SECONDS"
  check "its status names the chart's value" says build.dockerfile.appArmorProfile in_project get agent unprofiled -o 'jsonpath={.status.conditions}'
  delete_agents
}
