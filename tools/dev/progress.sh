# Replaces the output of long commands with a line of progress.
# shellcheck shell=bash

# Seconds between two lines of progress if the output is not a terminal.
PROGRESS_INTERVAL=45
# Matches the line of a passed test, as libtest and node print it.
PASSED_TEST='^test .* [.][.][.] ok|^ *✔ '

# quietly COMMAND...: runs the command with progress, and prints its output only if it fails.
quietly() {
  local log status=0
  log=$(mktemp) || return
  logged "$log" "$@" || status=$?
  [ "$status" -eq 0 ] || without_progress "$log" >&2
  rm -f "$log"
  return "$status"
}

# logged LOG COMMAND...: runs the command in a subshell with progress, and writes its output to LOG.
logged() {
  : >"$1"
  with_progress "$1" redirected "$@"
}

redirected() (
  CARGO_TERM_PROGRESS_WHEN=always CARGO_TERM_PROGRESS_WIDTH=80 "${@:2}" >"$1" 2>&1
)

# with_progress LOG COMMAND...: reports the progress in LOG while the command runs.
with_progress() {
  local reporter status=0
  report_progress "$1" &
  reporter=$!
  "${@:2}" || status=$?
  # A subshell that has only just started could run the caller's traps on SIGTERM.
  { kill -KILL "$reporter" && wait "$reporter"; } 2>/dev/null || true
  [ ! -t 1 ] || printf '\r\033[K'
  return "$status"
}

# report_progress LOG: runs until it is killed or ./dev exits.
report_progress() {
  local seconds=0 units
  while sleep 1 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
    seconds=$((seconds + 1))
    [ -t 1 ] || [ $((seconds % PROGRESS_INTERVAL)) -eq 0 ] || continue
    units=$(progress_in "$1")
    if [ -t 1 ]; then printf '\r\033[K    %s' "$seconds s$units"; else echo "    $seconds s$units"; fi
  done
}

# progress_in LOG: prints the latest of cargo's progress bar and the number of passed tests, such as ", 12 of 170 compiled".
progress_in() {
  plain "$1" | LC_ALL=C tr '\r' '\n' | LC_ALL=C awk -v passed="$PASSED_TEST" '
    /^ +Building \[/ && match($0, /[0-9]+\/[0-9]+/) { state = substr($0, RSTART, RLENGTH) " compiled"; sub(/\//, " of ", state) }
    /^ +Finished / { state = "" }
    $0 ~ passed { tests += 1; state = tests " passed" }
    END { if (state != "") print ", " state }'
}

# without_progress LOG: prints the log without cargo's progress bar, its list of crates, and the tests that did not fail.
without_progress() {
  plain "$1" | LC_ALL=C tr '\r' '\n' | grep -avE -e '^ +(Building \[|Fetch \[|Compiling |Download(ed|ing) |$)' \
    -e "$PASSED_TEST" -e '^test .* [.]{3} ignored|^test result: ok|^running [0-9]+ test' | cat -s || true
}
