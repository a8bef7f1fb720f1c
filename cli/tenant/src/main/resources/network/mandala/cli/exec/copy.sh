# shellcheck shell=sh
# The pod's side of "mandala agent cp": get PATH, put-folder PATH NAME, or put-file PATH NAME BYTES EXECUTABLE.
set -eu
case $2 in /*) path=$2 ;; *) path=./$2 ;; esac
if [ "$1" = get ]; then
  if [ -d "$path" ]; then printf d && exec tar -cf - -C "$path" .; fi
  printf f && exec cat "$path"
fi

if [ -d "$path" ]; then path=$path/$3; fi
if [ "$1" = put-folder ]; then mkdir -p "$path" && exec tar -xof - -C "$path"; exit 1; fi

part=$path.part-$$
trap 'rm -f "$part"' EXIT
trap 'exit 1' TERM HUP
cat >"$part"
[ "$(wc -c <"$part")" -eq "$4" ] || { echo "the upload was cut off" >&2; exit 1; }
if [ "$5" = true ]; then chmod +x "$part"; fi
mv "$part" "$path"
