# What every script but the probe begins with. ENGINE.sh follows it. The files of an engine define these functions, which run under
# "set -e" in a subshell, with $work as an empty folder that is deleted at the end:
#   ENGINE.sh          dump_server   prints the whole server at $DATABASE_HOST uncompressed, and fails if that is not whole.
#   ENGINE-restore.sh  restore_copy  loads the gzip file $copy into that server. It calls changes_begin before any step whose failure
#                                    would leave the data neither old nor new. A failure before that is final, and nothing is undone.
#   ENGINE-tools.sh    open_shell    runs the engine's client; it has no $work.
#                      convert_dump  turns a tenant's $work/dump.gz into $work/backup, which restore_copy then loads. An engine that
#                                    restores beside its data only checks and renames the file. The process $server is killed at the end.
# Lines "note: ..." on the standard error of restore_copy and convert_dump tell the tenant what remains to do.
set -eu
umask 077
# Only the pods that dump or restore MongoDB, and those of an installation's backup, have the server's volume beside the server.
data_volume=/data

fail() { echo "$*" >&2; exit 1; }
note() { echo "note: $*" >&2; }

# A pipe hides the failure of its first command, so that leaves a mark.
failed=$(mktemp -u)
checked() { "$@" || : >"$failed"; }
require_success() { [ ! -e "$failed" ] || fail "$1"; }

make_work() { # parent folder
  part=$(mktemp -d "$1/.part-work-XXXXXX")
  trap 'rm -rf "$part"' EXIT
  trap 'exit 1' TERM HUP PIPE
  work=$part/work
  mkdir "$work"
}

# Neither this nor dump_server may be called as a condition, where "set -e" is off.
compressed_dump() {
  whole=$(mktemp -u)
  { (dump_server); : >"$whole"; } | gzip -1
  [ -e "$whole" ] || fail "the dump is incomplete"
  rm "$whole"
}
