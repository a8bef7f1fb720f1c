# What a tenant runs in a one-off pod: shell, export, tunnel, or stage. The engine's script before this one defines open_shell,
# dump_server and convert_dump.
fail() { echo "$*" >&2; exit 1; }

# A pipe hides the failure of its first command, so that leaves a mark.
checked() { "$@" || : >"$failed"; }
require_success() { [ ! -e "$failed" ] || fail "$1"; }

# Turns a dump from standard input into a backup, through a scratch server, then backs up the agent's server, which it only reads.
# Prints both names, that of the present data first. No older backup is deleted.
stage() {
  work=$(mktemp -d /backups/.part-XXXXXX)
  trap 'kill -9 "${server:-}" 2>/dev/null || true; wait; rm -rf "$work"' EXIT
  trap 'exit 1' TERM HUP PIPE
  cat >"$work/dump.gz" || fail "the volume of backups has no room for the dump"
  gzip -t "$work/dump.gz" 2>/dev/null || fail "the dump is damaged, or its upload was cut off"
  convert_dump
  checked dump_server | gzip -1 >"$work/present"
  require_success "the present data cannot be backed up"
  for backup in present backup; do
    sync "$work/$backup"
    # Names are seconds.
    sleep 1
    name=$(date -u +%Y%m%dT%H%M%SZ)
    mv "$work/$backup" "/backups/$name"
    echo "$name"
  done
}

failed=$(mktemp -u)
action=$1
shift
case $action in
  shell) open_shell "$@" ;;
  export)
    checked dump_server | gzip -1
    require_success "the dump is incomplete" ;;
  stage) stage ;;
  tunnel)
    command -v bash >/dev/null || exec nc "$DATABASE_HOST" "$DATABASE_PORT"
    # shellcheck disable=SC2016
    exec bash -c 'exec 3<>"/dev/tcp/$DATABASE_HOST/$DATABASE_PORT" || exit; cat <&3 & cat <&0 >&3 & wait -n; kill $(jobs -p) 2>/dev/null; exit 0' ;;
esac
