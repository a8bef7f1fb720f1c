# shellcheck shell=bash
# Makes one volume equal to another in passes, each of which sends what has changed since the one before.
#   begin              prints a folder for the other actions, which keeps the list of the last pass
#   scan FOLDER live   at the origin: prints the type and name of each entry; without "live", nothing writes any more
#   prune FOLDER       at the destination: removes what that list, on standard input, lacks
#   pack FOLDER        at the origin: prints a tar.gz with all folders, and with the other entries that have changed
#   end FOLDER         prints a checksum of the names, types, sizes and times
set -euo pipefail
export LC_ALL=C
cd "${VOLUME:?}"
state=${2:-}

entries() { find . -ignore_readdir_race -path ./lost+found -prune -o ! -type s "$@"; }

ordered() { sort -z --buffer-size=32M --parallel=1 --temporary-directory="$state" --compress-program=gzip; }

# What comes, goes or changes under the command differs in the next scan. Any other complaint is a failure.
tolerating_changes() {
  local status=0 changes='No such file or directory|Not a directory|file changed as we read it|File removed before we read it'
  changes+='|File shrank by [0-9]+ bytes?; padding with zeros|Exiting with failure status due to previous errors'
  "$@" 2>"$state/complaints" || status=$?
  ! grep -Ev -m 4 ": ($changes)\$" "$state/complaints" >&2 && [ "$status" -le 2 ]
}

files_of() { gunzip <"$state/$1" | sed -z '/^[^ ]* [^ ]* d /d'; }

# All names of a changed inode, so that hard links stay.
changed_files() {
  comm -z -13 <(files_of sent) <(files_of scanned) | cut -z -d ' ' -f 1 | uniq -z | join -z -t ' ' - <(files_of scanned) | cut -z -d ' ' -f 4-
}

case $1 in
  begin)
    state=$(mktemp -d "${TMPDIR:-/dev/shm}/changes.XXXXXX")
    gzip </dev/null >"$state/sent"
    echo "$state"
    ;;
  scan)
    # No program can set an inode's number or the time of its last change.
    tolerating_changes entries -printf '%i %C@/%T@/%s %y %p\0' | ordered | gzip -1 >"$state/scanned"
    gunzip <"$state/scanned" | cut -z -d ' ' -f 3- | ordered | gzip -1 | tee "$state/names"
    if [ "${3:-}" = live ]; then
      # Each later write must get another time. One to mapped memory gets it only if its page was written out.
      sleep 1
      sync -f .
    fi
    ;;
  prune)
    cat >"$state/names"
    gzip --test <"$state/names"
    find . -mindepth 1 -path ./lost+found -prune -o -type d ! -perm -700 -exec chmod u+rwx {} \;
    entries -printf '%y %p\0' | ordered | comm -z -23 - <(gunzip <"$state/names") | cut -z -c 3- | xargs -0 -r rm -rf --
    ;;
  pack)
    { gunzip <"$state/names" | sed -z -n 's/^d //p'; changed_files; } |
      tolerating_changes tar --create --sparse --numeric-owner --no-recursion --null --no-unquote --files-from=- | gzip -1
    mv "$state/scanned" "$state/sent"
    ;;
  end)
    entries \( -type f -printf 'f %s %Ts %p\0' -o -printf '%y %l %p\0' \) | ordered | sha256sum
    rm -rf "$state"
    ;;
esac
