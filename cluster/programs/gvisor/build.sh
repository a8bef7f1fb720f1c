# Compiles gVisor, whose parts must come from one version. Sourced by programs.sh, not run.
# shellcheck shell=bash

compile_gvisor() { GOGC=400 go build -gcflags all=-dwarf=false -trimpath -ldflags '-s -w' -o "$1" "gvisor.dev/gvisor/$2"; } # file, package

get_gvisor() { # target
  local parts=$1/bin/gvisor-bin source flags=(-Os -ffreestanding -fno-stack-protector -static -nostdlib)
  "$HERE/packages.sh" g++ # Unlike gcc, it depends on the headers of Linux.
  go_environment
  export GOTOOLCHAIN=auto # Its go.mod may name a later patch than the machine's Go.
  mkdir -p "$parts" "$1/source"
  cp "$HERE"/programs/gvisor/go.{mod,sum} "$1/source"
  cd "$1/source" || return
  compile_gvisor "$1/bin/runsc" runsc
  compile_gvisor "$parts/gvisor_sentry" runsc/cmd/sentry
  source=$(go list -m -f '{{.Dir}}' gvisor.dev/gvisor)
  gcc "${flags[@]}" -o "$parts/gvisor-sentry-prewarmer" "$source/runsc/prewarmer/prewarmer.c"
  gcc "${flags[@]}" -o "$parts/gvisor-proc-umounter" "$source/runsc/procumounter/procumounter.c"
  # The shim fails if it cannot lower its score for the OOM killer, which needs CAP_SYS_RESOURCE. Like our containerd, this one does not ask.
  cp -r --no-preserve=mode "$source" gvisor
  sed -i 's/oomScoreMax = -999/oomScoreMax = 0/' gvisor/pkg/shim/v1/manager.go
  go mod edit -replace gvisor.dev/gvisor=./gvisor
  compile_gvisor "$1/bin/containerd-shim-runsc-v1" shim
  rm -rf "$1/source"
}
