#!/usr/bin/env bash
# Prints a CycloneDX SBOM of what a package has besides Java libraries: the Debian packages of its images, the JDK, and the Go modules of programs.
# Usage: list-components.sh OCI_LAYOUT JDK GO_PROGRAM...
set -euo pipefail
layout=$1 jdk=$2; shift 2

# Each of these prints lines of name, version and package URL.
debian_packages() {
  local blob
  for blob in "$layout"/blobs/sha256/*; do
    tar --extract --gzip --to-stdout --occurrence=1 --file "$blob" ./var/lib/dpkg/status 2>/dev/null || true # most blobs have none
    echo
  done | awk '
    function encoded(text) { gsub(/\+/, "%2B", text); return text }
    /^(Package|Version|Architecture): / { field[$1] = $2 }
    /^Status: / { installed = $4 == "installed" }
    /^$/ && installed {
      print field["Package:"], field["Version:"], "pkg:deb/debian/" encoded(field["Package:"] "@" field["Version:"]) "?arch=" field["Architecture:"]
      installed = 0
    }'
}

java_runtime() { sed -n 's|^JAVA_VERSION="\(.*\)"|openjdk \1 pkg:generic/openjdk@\1|p' "$jdk/release"; }

# Go writes them into each program, one on a line.
go_modules() { grep --text --no-filename -P '^dep\t\S+\tv\S+\th1:' "$@" | awk '{ version = $3; gsub(/\+/, "%2B", version); print $2, $3, "pkg:golang/" $2 "@" version }'; }

{ debian_packages; java_runtime; go_modules "$@"; } | LC_ALL=C sort -u | awk '
  BEGIN { printf "{\"bomFormat\": \"CycloneDX\", \"specVersion\": \"1.6\", \"version\": 1, \"components\": [" }
  { printf "%s\n  {\"type\": \"library\", \"name\": \"%s\", \"version\": \"%s\", \"purl\": \"%s\"}", (NR > 1 ? "," : ""), $1, $2, $3 }
  END { print "\n]}" }'
