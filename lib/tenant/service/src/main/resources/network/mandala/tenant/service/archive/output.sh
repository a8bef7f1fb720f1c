# shellcheck shell=sh
# Lets several commands read the output of one program in turn, because a bridge limits the output and the time of each.
#   start PROGRAM...    prints a folder for the other two
#   read FOLDER COUNT   prints up to COUNT blocks of 64 KiB, and nothing at the end
#   end FOLDER          passes on the program's errors and its exit code
set -eu
action=$1
shift
case $action in
  start)
    # The /tmp of a sandbox may refuse pipes.
    folder=$(mktemp -d /dev/shm/export.XXXXXX 2>/dev/null || mktemp -d)
    mkfifo "$folder/output"
    # Opening a pipe for reading and writing never waits.
    # shellcheck disable=SC2094
    exec 3<>"$folder/output" 4<"$folder/output"
    # This reader keeps the pipe and its content between the commands.
    sleep 86400 >/dev/null 2>&1 3>&- &
    echo $! >"$folder/keeper"
    (
      status=0
      "$@" >&3 2>"$folder/errors" 3>&- || status=$?
      echo "$status" >"$folder/status"
    ) </dev/null >/dev/null 2>&1 4<&- &
    echo "$folder"
    ;;
  read)
    # shellcheck disable=SC2094
    exec 3<>"$1/output" 4<"$1/output" 3>&-
    exec dd bs=65536 "count=$2" <&4 2>/dev/null
    ;;
  end)
    kill "$(cat "$1/keeper")"
    tail -c 4000 "$1/errors" >&2
    status=$(cat "$1/status")
    rm -rf "$1"
    exit "$status"
    ;;
esac
