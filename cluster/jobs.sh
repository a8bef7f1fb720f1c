# Runs scripts side by side and shows what they say as one stream. On a terminal the last line tells what goes on, and is drawn again.
# Sourced after lib.sh, not run.
# shellcheck shell=bash
declare -A JOB_PIDS JOB_LOGS JOB_RESTS JOB_REASONS # each by what the job does, in words
JOBS_STARTED=$SECONDS

# In a process group of its own, so that all of it can be ended, and Ctrl-C reaches it through us alone.
start_job() { # what it does, command...
  local job=$1 log fd out; shift
  trap 'end_jobs; exit 130' INT TERM HUP
  mkdir -p "$CACHE/logs"; log=$(mktemp "$CACHE/logs/job-XXXXXX")
  exec {fd}<"$log"
  exec {out}>"$log" # here: the job might open it when its name is gone
  JOB_LOGS[$job]=$fd JOB_RESTS[$job]="" JOB_REASONS[$job]=""
  set -m; "$@" </dev/null >&"$out" 2>&1 & JOB_PIDS[$job]=$!; set +m
  exec {out}>&-; rm "$log"
}

job_runs() { # job
  kill -0 "${JOB_PIDS[$1]}" 2>/dev/null
}

print_line() {
  [ ! -t 2 ] || printf '\r\e[K' >&2
  printf '%s\n' "$1" >&2
}

show_line() { # job, line
  case $2 in
    "mandala: "*) JOB_REASONS[$1]=$2 ;; # why it fails: said last of all
    "["??:??:??"] ... "*) [ -t 2 ] || print_line "$2" ;; # a terminal shows the time anyway
    *) print_line "$2" ;;
  esac
}

show_output() { # job: what is new
  local line
  while IFS= read -r line <&"${JOB_LOGS[$1]}"; do
    show_line "$1" "${JOB_RESTS[$1]}$line"; JOB_RESTS[$1]=""
  done
  JOB_RESTS[$1]+=$line
}

show_time() {
  local text job columns
  [ -t 2 ] || return 0
  text="$((SECONDS - JOBS_STARTED)) s$(show_downloads)"
  for job in "${!JOB_PIDS[@]}"; do text+=", $job"; done
  columns=$(stty size <&2 2>/dev/null) || columns="0 0"; columns=${columns#* }; [ "$columns" -gt 0 ] || columns=80
  printf '\r\e[K%s' "${text:0:columns-1}" >&2
}

# Returns when all jobs have ended well. When one fails, the others are ended, and so is this script.
await_jobs() {
  local job status
  while [ "${#JOB_PIDS[@]}" -gt 0 ]; do
    for job in "${!JOB_PIDS[@]}"; do
      if job_runs "$job"; then show_output "$job"; continue; fi
      status=0; end_job "$job" || status=$?
      if [ "$status" != 0 ]; then
        end_jobs; print_line "${JOB_REASONS[$job]:-mandala: $job failed with exit code $status}"; exit 1
      fi
    done
    show_time
    sleep 0.2
  done
  [ ! -t 2 ] || printf '\r\e[K' >&2
  trap - INT TERM HUP
}

end_job() { # one that ends or has ended: returns its exit code
  local status=0 fd=${JOB_LOGS[$1]}
  while job_runs "$1"; do show_output "$1"; sleep 0.1; done # not by "wait", which a signal to us would end
  wait "${JOB_PIDS[$1]}" 2>/dev/null || status=$?
  show_output "$1"
  exec {fd}<&-
  unset "JOB_PIDS[$1]"
  return "$status"
}

end_jobs() { # who starts a cluster takes back what is not finished, and says so
  local groups job
  trap '' INT TERM HUP
  groups=$(jobs -p)
  for job in $groups; do kill -TERM -- "-$job" 2>/dev/null || true; done
  for job in "${!JOB_PIDS[@]}"; do end_job "$job" || true; done
  for job in $groups; do # what they had started in turn
    for _ in {1..50}; do kill -0 -- "-$job" 2>/dev/null || break; sleep 0.1; done
    kill -KILL -- "-$job" 2>/dev/null || true
  done
}
