# Compiles the Go programs that are nowhere to be had ready-made. Sourced after lib.sh and conda.sh, not run.
# shellcheck shell=bash
GO_MINOR=27 # Go 1.27 or later
GO_DOWNLOAD=go1.27.5
# These programs mostly wait, or spend their time in the kernel and in ciphers. So they are compiled for a short build, without inlining and without tables for debuggers.
SHORT_BUILD='all=-l -dwarf=false'

find_go() { # prints the folder of a Go that is new enough
  local go
  for go in "$(command -v go || true)" /usr/local/go/bin/go; do
    if [ -x "$go" ] && [ "$(GOTOOLCHAIN=local "$go" env GOVERSION | cut -d. -f2 | grep -oE '^[0-9]+')" -ge $GO_MINOR ]; then dirname "$go"; return; fi
  done
  # The Go of conda-forge is older, and downloads this one from the module proxy.
  [ -x "$CACHE/packages/go/bin/go" ] || conda_install go "$CACHE/packages/go" >&2
  go=$(cd / && GOMODCACHE=$CACHE/packages/go/toolchains GOFLAGS=-modcacherw GOTOOLCHAIN=$GO_DOWNLOAD "$CACHE/packages/go/bin/go" env GOROOT) ||
    die "there is no Go 1.$GO_MINOR here, and $GO_DOWNLOAD cannot be downloaded. Install it (https://go.dev/dl/), then run this again."
  echo "$go/bin"
}

# Its own caches, which are removed when nothing is left to compile.
go_environment() {
  PATH=$(find_go):$PATH
  export PATH GOMODCACHE=$CACHE/go/modules GOCACHE=$CACHE/go/build GOFLAGS="-modcacherw -buildvcs=false" GOTOOLCHAIN=local CGO_ENABLED=0
}

# A file under overlay/ takes the place of upstream's at the same import path, and an empty one leaves upstream's out. They cut what a
# cluster on one machine never needs and what takes minutes to compile.
with_overlay() { # folder of the program, folder for copies -> the folder to build in
  local file module source
  mkdir -p "$2/module"; cp -r "$1"/. "$2/module"
  if [ -d "$1/overlay" ]; then
    while read -r file; do
      read -r module source < <(cd "$1" && go list -find -f '{{with .Module}}{{.Path}} {{.Dir}}{{end}}' "$(dirname "$file")")
      if [ ! -d "$2/$module" ]; then
        mkdir -p "$(dirname "$2/$module")"; cp -r "$source" "$2/$module"; chmod -R u+w "$2/$module"
        (cd "$2/module" && go mod edit -replace "$module=$2/$module")
      fi
      if [ -s "$1/overlay/$file" ]; then cp "$1/overlay/$file" "$2/$file"; else rm "$2/$file"; fi
    done < <(cd "$1/overlay" && find . -type f -printf '%P\n')
    rm -rf "$2/module/overlay"
  fi
  printf %s "$2/module"
}

own_programs() { (cd "$1" && find . -mindepth 2 -name main.go -printf '%h\n'); } # folder

go_build() { # name, target: the tools that its go.mod names, and our own programs beside it
  local folder
  go_environment
  mkdir -p "$2/bin"
  folder=$(with_overlay "$HERE/programs/$1" "$2/source")
  # shellcheck disable=SC2046 # one word per package
  (cd "$folder" && GOGC=400 go build -gcflags "$SHORT_BUILD" -trimpath -ldflags '-s -w' -o "$2/bin/" $(go list tool) $(own_programs "$folder"))
  rm -rf "$2/source"
}

# The first "mandala up" has just compiled Go's library for the cluster's programs, with this cache and these flags.
compile_static_program() { # name, target
  go_environment
  GOOS=linux go build -gcflags "$SHORT_BUILD" -trimpath -ldflags '-s -w' -o "$2.new/$1" .
  mv "$2.new" "$2"
  find "$CACHE/packages" -maxdepth 1 -name "$1-*" -mtime +30 -exec rm -rf {} +
}

# Prints the path of a program for one of Mandala's images, which is compiled once for each state of its sources.
provide_static_program() { # folder, title
  local name=${1##*/} version target
  cd "$1" || exit
  version=$(find . \( -name '*.go' ! -name '*_test.go' -o -name go.mod -o -name build.sh \) -print0 | LC_ALL=C sort -z | xargs -0 cat | cat - <(echo "$SHORT_BUILD") | sha256sum | cut -c1-12)
  target=$CACHE/packages/$name-$version
  if [ ! -d "$target" ]; then
    mkdir -p "$CACHE/packages"
    exec 9>"$CACHE/packages/.$name.lock"; flock 9 # Checkouts share this cache.
    [ -d "$target" ] || with_progress "compiling $2" compile_static_program "$name" "$target"
  fi
  touch -c "$target" 2>/dev/null || true # What is in use is not removed as old.
  echo "$target/$name"
}
