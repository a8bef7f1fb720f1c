# Finds the machine's micromamba, or downloads its makers' release into the cache. Sourced after lib.sh, not run.
# shellcheck shell=bash
MICROMAMBA_VERSION=2.9.0-0
MICROMAMBA_SHA256=366cd9cd8be14df1ab8ed50352a82111082a36686b2d389fdb79a92c3fafb3e3 # x86_64
MICROMAMBA_RELEASES=${MANDALA_MICROMAMBA_RELEASES:-https://github.com/mamba-org/micromamba-releases/releases/download}
# shellcheck disable=SC2016
MICROMAMBA_ADVICE='Install it with: "${SHELL}" <(curl -L micro.mamba.pm/install.sh)'

installed_micromamba() { command -v micromamba || command -v "$HOME/.local/bin/micromamba"; }

find_micromamba() (
  installed_micromamba && return
  program=$CACHE/packages/micromamba-$MICROMAMBA_VERSION/micromamba
  mkdir -p "${program%/*}"; exec 7>"$program.lock"; flock 7
  [ -x "$program" ] || download_micromamba "$program" >&2
  echo "$program"
)

download_micromamba() { # target
  local url=$MICROMAMBA_RELEASES/$MICROMAMBA_VERSION/micromamba-linux-64 expected=$MICROMAMBA_SHA256
  local curl=(curl --fail --silent --show-error --location --connect-timeout 20 --max-time 600)
  command -v curl >/dev/null || "$HERE/packages.sh"
  if [ "$(uname -m)" != x86_64 ]; then url=${url%64}$(uname -m); expected=$("${curl[@]}" "$url.sha256") || true; fi
  "${curl[@]}" --output "$1.new" "$url" || die "micromamba is missing, and $url cannot be downloaded. $MICROMAMBA_ADVICE"
  if [ "$(sha256sum <"$1.new")" != "$expected  -" ]; then
    rm "$1.new"; die "micromamba is missing, and $url has the wrong checksum. $MICROMAMBA_ADVICE"
  fi
  chmod 755 "$1.new" && mv "$1.new" "$1"
}
