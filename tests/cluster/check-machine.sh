#!/usr/bin/env bash
# Fails with one sentence if this machine cannot run the local cluster. It downloads nothing.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../cluster" && pwd)
for part in lib preflight cgroups; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done

check_system
unshare --net --mount true 2>/dev/null || die "the local cluster needs network and mount namespaces, which root may not make here: use a virtual machine"
for root in $(cgroup_roots); do
  [ -w "$root" ] || die "the local cluster needs control groups, and $root is read-only here: use a virtual machine"
done
