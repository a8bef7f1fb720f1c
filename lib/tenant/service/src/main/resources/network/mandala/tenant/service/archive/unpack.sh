# shellcheck shell=sh
# Replaces the files of the volume with the archive on standard input. Prints "owners" if they keep their owners.
set -eu
cd "${VOLUME:?}"
find . -mindepth 1 -path ./lost+found -prune -o -type d ! -perm -700 -exec chmod u+rwx {} \;
find . -mindepth 1 -maxdepth 1 ! -name lost+found -exec rm -rf {} +
if [ "$(id -u)" = 0 ]; then
  tar --extract --gzip --preserve-permissions --same-owner --numeric-owner
  echo owners
else
  # The top folder belongs to root.
  tar --extract --gzip --preserve-permissions --strip-components=1
fi
sync -f .
