# Ready-made programs from conda-forge, in the versions that packages/*.lock pin with their checksums. Sourced after lib.sh, not run.
# shellcheck shell=bash

# shellcheck source=micromamba.sh
. "$(dirname "${BASH_SOURCE[0]}")/micromamba.sh"

# The languages share one file, since they share most packages: a line ends with the images that have the package.
lock_lines() { # name of a lock file, or LANGUAGE-VERSION
  if [ -f "$HERE/packages/$1.lock" ]; then grep -v '^#' "$HERE/packages/$1.lock"
  else awk -v image="$1" 'index("," $7 ",", "," image ",")' "$HERE/packages/languages.lock"; fi
}

# Installs what a lock file names into a folder, whole or not at all. The third folder is where the programs will find themselves when
# they run, for example inside an image.
conda_install() { # name of the lock file, folder [, folder at run time]
  local name=$1 target=$2 home=${3:-$2} program work packages specs alone="" status=0
  program=$(find_micromamba) || exit 1
  work=$target.new.$$ packages=$CACHE/.packages-$name-$$
  mkdir -p "$(dirname "$target")"; rm -rf "$work" "$packages"
  # Checksums and builds are those of x86_64; other machines get the same versions.
  if [ "$(uname -m)" = x86_64 ]; then alone=--no-deps specs=$(lock_lines "$name" | awk '{print $1 "=" $2 "=" $3}'); else specs=$(lock_lines "$name" | awk '$5 == "asked" {print $1 "=" $2}'); fi
  # shellcheck disable=SC2086 # one word per package, or none
  CONDA_PKGS_DIRS=$packages "$program" create -y $alone --override-channels -c conda-forge -p "$work" --relocate-prefix "$home" $specs >"$work.log" 2>&1 || status=$?
  rm -rf "$packages"
  sed -i "\\#^$work\$#d" "$HOME/.conda/environments.txt" 2>/dev/null || true # where micromamba notes each folder that it fills
  if [ "$status" -ne 0 ]; then cat "$work.log" >&2; status=$(conda_problem "$work.log"); rm -rf "$work" "$work.log"; die "$name: $status"; fi
  rm -f "$work.log"
  [ "$(uname -m)" != x86_64 ] || check_packages "$name" "$work"
  rm -rf "$target"; mv "$work" "$target"
}

# Puts Node.js 26 and its npm on the PATH of a machine that lacks them.
find_npm() {
  local folder=$CACHE/packages/nodejs-26
  if command -v npm >/dev/null && [ "$(node -p 'parseInt(process.versions.node)')" -ge 26 ]; then return; fi
  [ -x "$folder/bin/npm" ] || conda_install nodejs "$folder"
  PATH=$folder/bin:$PATH
}

conda_problem() { # log: what went wrong, for a person
  if grep -qiE 'no space left' "$1"; then echo "the disk under $CACHE is full"
  elif grep -qiE 'nothing provides|does not exist|no candidates|no viable' "$1"; then echo "conda-forge, or the mirror that this machine uses, lacks a package: $(grep -iE 'nothing provides|does not exist|no candidates|no viable' "$1" | head -1 | sed 's/^[^A-Za-z]*//')"
  elif grep -qiE 'resolve|connect|timed? ?out|download error|transfer|network' "$1"; then echo "conda-forge cannot be reached: check the network, the proxy or the mirror of this machine, then run this again"
  else echo "micromamba failed: $(tail -1 "$1")"; fi
}

check_packages() { # name of the lock file, folder
  local package version build sum rest
  while read -r package version build sum rest; do
    grep -q "\"sha256\": *\"$sum\"" "$2/conda-meta/$package-$version-$build.json" || {
      rm -rf "$2"; die "$1: the package $package $version has another checksum than packages/$1.lock says"
    }
  done < <(lock_lines "$1")
}

# What the dynamic linker finds for these files inside the current folder.
needed_libraries() { # files
  local library
  { ldd "$@" 2>/dev/null || true; } | awk -v here="$PWD/" 'index($3, here) == 1 {print $3}' | sort -u |
    while read -r library; do realpath --no-symlinks --relative-to=. "$library"; done | sort -u
}
