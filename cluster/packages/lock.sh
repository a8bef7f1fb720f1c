#!/usr/bin/env bash
# Writes a lock file: which packages of conda-forge, with all that they need, in which build and with which checksum.
# Usage: packages/lock.sh NAME SPEC...      for example: packages/lock.sh redis redis-server=8.8.0
#        packages/lock.sh languages         the newest of each version in languages/, all in one file
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
for part in lib conda; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
work=$(mktemp -d); trap 'rm -rf "$work"' EXIT

plan() { # name, specs...: what micromamba would install
  local name=$1; shift
  echo "${OMIT[*]}" >"$work/$name.omit"
  CONDA_PKGS_DIRS=$work/packages "$(find_micromamba)" create -y -q --dry-run --json --override-channels -c conda-forge --platform linux-64 \
    -p "$work/environment" "$@" >"$work/$name.json" || die "conda-forge has no $*: $(head -c 500 "$work/$name.json")"
}

# One line for each package. In the file of all languages it ends with the images that have it.
lines() { # names of the specs, plans...
  python3 - "$@" <<'P'
import json
import pathlib
import sys

asked = sys.argv[1].split()
users: dict[str, list[str]] = {}
for plan in map(pathlib.Path, sys.argv[2:]):
    omitted = plan.with_suffix(".omit").read_text(encoding="utf-8").split()
    for package in json.loads(plan.read_text(encoding="utf-8"))["actions"]["LINK"]:
        if package["name"] in omitted:
            continue
        build = package.get("build_string") or package["build"]
        why = "asked" if package["name"] in asked else "needed"
        line = f"{package['name']} {package['version']} {build} {package['sha256']} {why} {package['size']}"
        users.setdefault(line, []).append(plan.stem)
for line in sorted(users):
    print(line, *([",".join(users[line])] if len(sys.argv) > 3 else []))
P
}

plan_languages() { # sets asked and plans
  local recipe version CERTIFICATES="" HOME_INSIDE="" VERSION="" # which recipes mention
  for recipe in "$HERE"/languages/*.sh; do
    OMIT=()
    # shellcheck source=/dev/null
    . "$recipe"
    for version in "${VERSIONS[@]}"; do
      name=$(basename "$recipe" .sh)-$version
      plan "$name" "${SPECS[0]}=$version" "${SPECS[@]:1}"
      plans+=("$work/$name.json")
    done
    asked+=("${SPECS[@]}")
  done
}

file=${1:-} plans=() asked=() OMIT=()
if [ "$*" = languages ]; then plan_languages
elif [ "$#" -ge 2 ]; then plan "$@"; plans=("$work/$1.json"); asked=("${@:2}")
else die "usage: lock.sh NAME SPEC..., or lock.sh languages"; fi
{
  echo "# Packages of conda-forge, made by: packages/lock.sh $*"
  lines "$(printf '%s\n' "${asked[@]}" | sed 's/[=<>].*//')" "${plans[@]}"
} >"$HERE/packages/$file.lock.new"
mv "$HERE/packages/$file.lock.new" "$HERE/packages/$file.lock"
say "wrote packages/$file.lock: $(lock_lines "$file" | wc -l) packages, $(lock_lines "$file" | awk '{s += $6} END {printf "%d MB", s / 1e6}')"
