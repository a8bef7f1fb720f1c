# Says in the log, every 30 seconds, that a new server is still unused. ENGINE-unused.sh before it defines $port and ask_for_use, which
# prints "used" or "unused". Any other answer claims nothing. The first use removes the mark, and so ends these checks for good.
mark=/data/unused

# Probes and backups come and go, and a replica set talks to itself at 127.0.0.1. So only a client that stays counts.
clients() {
  cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | while read -r _ here there state _; do
    case $here-$state in
      *0100007F:* | 00000000000000000000000001000000:*) ;;
      *:"$(printf %04X "$port")"-01) echo "$there" ;;
    esac
  done
}

watch_for_use() {
  set +e
  earlier=
  while sleep 30; do
    present=$(clients)
    answer=
    [ -n "$present" ] || answer=$(ask_for_use 2>/dev/null)
    for client in $present; do
      case $earlier in *"$client"*) answer=used ;; esac
    done
    earlier=$present
    case $answer in
      unused) echo 'mandala: this database is unused' ;;
      used)
        rm -f "$mark"
        echo 'mandala: this database is in use'
        return ;;
    esac
  done
}

# Only a volume without data gets the mark, so neither an older database nor an imported one has it. The runtime makes a folder
# for each volume that an image declares, as MongoDB's does.
is_new_volume() {
  for entry in /data/*; do
    case $entry in
      /data/lost+found | /data/db | /data/configdb) ;;
      *) [ ! -e "$entry" ] || return 1 ;;
    esac
  done
}
if is_new_volume; then echo >"$mark" || true; fi
if [ -e "$mark" ]; then watch_for_use & fi
