# shellcheck shell=sh
# Unpacks the archive on standard input into the volume, which is emptied first unless the second argument is "add".
# Prints "owners" if the files keep their owners. Where they cannot, the first argument "group" says that the program may run as
# another user than this script.
set -eu
cd "${VOLUME:?}"
if [ "$2" != add ]; then
  find . -mindepth 1 -path ./lost+found -prune -o -type d ! -perm -700 -exec chmod u+rwx {} \;
  find . -mindepth 1 -maxdepth 1 ! -name lost+found -exec rm -rf {} +
fi
if [ "$(id -u)" = 0 ]; then
  tar --extract --gzip --delay-directory-restore --preserve-permissions --same-owner --numeric-owner
  echo owners
else
  # The top folder belongs to root.
  tar --extract --gzip --delay-directory-restore --preserve-permissions --strip-components=1
  if [ "$1" = group ]; then
    # The kubelet does this for fsGroup, but skips a volume whose top folder has that group already.
    find . -mindepth 1 -path ./lost+found -prune -o -type d ! -perm -500 -exec chmod u+rx {} \;
    find . -mindepth 1 -path ./lost+found -prune -o -type d -exec chmod g+rwxs {} + -o ! -type l -exec chmod g+rwX {} +
  fi
fi
sync -f .
