# What .ci/lint and tests/lint/test.sh share: the linters, and how they find their files. Sourced, not run.
# shellcheck shell=bash
CHECKOUT=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
HERE=$CHECKOUT/cluster
for part in lib conda go java ../tests/cluster/checks; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
"$HERE/programs.sh" linters staticcheck
PATH=$BIN:$(find_go):$PATH
export CGO_ENABLED=0 GOTOOLCHAIN=local GOFLAGS="-trimpath -buildvcs=false"
cd "$CHECKOUT" || exit

with_files() { # pattern of paths, command...
  find . \( -name target -o -name node_modules -o -name .git \) -prune -o -type f ! -empty -path "$1" -print0 | xargs -0 "${@:2}"
}

# Prints the folder of each Go module with sources of ours, and of each program that has no module.
go_programs() {
  local folder module
  with_files '*.go' dirname | sort -u | while read -r folder; do
    module=$(go -C "$folder" env GOMOD)
    [ ! -f "$module" ] || folder=${module%/go.mod}
    realpath --relative-to=. "$folder"
  done | sort -u
}

compiles_slowly() { grep -qs -e k8s.io/client-go -e github.com/distribution/distribution "$1/go.mod"; } # folder

on_go_sources() ( # folder, command...
  cd "$1" || exit
  if [ -f go.mod ]; then "${@:2}" ./...; else "${@:2}" ./*.go; fi
)

lint_go() { # program, the folder of its sources if that is another
  check "go vet passes $1" on_go_sources "${2:-$1}" go vet
  check "Staticcheck passes $1" on_go_sources "${2:-$1}" staticcheck
}
