# The registry client crane, from conda-forge. Sourced after conda.sh, not run.
# shellcheck shell=bash
crane() {
  local folder; folder=$CACHE/packages/crane-$(sha256sum <"$HERE/packages/crane.lock" | cut -c1-12)
  [ -d "$folder" ] || conda_install crane "$folder"
  "$folder/bin/crane" "$@"
}
