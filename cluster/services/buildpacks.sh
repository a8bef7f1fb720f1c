# A builder of Cloud Native Buildpacks, for tests: the lifecycle of its makers, and one buildpack that starts what a Procfile names.
# shellcheck shell=bash disable=SC2034
TITLE=buildpacks IMAGE=mandala/buildpacks:1 PROGRAMS_INSIDE=(lifecycle launcher) FILES=services/procfile-buildpack RUNS_AS=1000:1000
ENVIRONMENT=(CNB_USER_ID=1000 CNB_GROUP_ID=1000)
LABELS="io.buildpacks.builder.metadata={\\\"images\\\":[{\\\"image\\\":\\\"$REGISTRY/mandala/node:1\\\"}]}"
finish() { # root
  local cnb=$1/cnb
  mkdir -p "$cnb/lifecycle" "$cnb/buildpacks/mandala_procfile" "$1"/{etc,layers,workspace} "$1/home/cnb"
  mv "$1"/usr/local/bin/{lifecycle,launcher} "$cnb/lifecycle/"; ln -s lifecycle "$cnb/lifecycle/creator"
  cp -r "$HERE/$FILES" "$cnb/buildpacks/mandala_procfile/1.0.0"
  printf '[[images]]\nimage = "%s"\n' "$REGISTRY/mandala/node:1" >"$cnb/run.toml"
  printf '[[order]]\n[[order.group]]\nid = "mandala/procfile"\nversion = "1.0.0"\n' >"$cnb/order.toml"
  printf 'root:x:0:0:root:/root:/bin/sh\ncnb:x:1000:1000::/home/cnb:/bin/sh\n' >"$1/etc/passwd"
  printf 'root:x:0:\ncnb:x:1000:\n' >"$1/etc/group"
  chown 1000:1000 "$1"/{layers,workspace,home/cnb}
}
