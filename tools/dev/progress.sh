# Replaces the output of long commands with a line of progress.
# shellcheck shell=bash

# Seconds between two lines of progress if the output is not a terminal.
PROGRESS_INTERVAL=45

# quietly COMMAND...: runs the command with progress, and prints its output only if it fails.
quietly() {
  local log reporter status=0
  log=$(mktemp) || return
  report_progress "$log" &
  reporter=$!
  CARGO_TERM_PROGRESS_WHEN=always CARGO_TERM_PROGRESS_WIDTH=80 "$@" >"$log" 2>&1 || status=$?
  # A subshell that has only just started could run the caller's traps on SIGTERM.
  { kill -KILL "$reporter" && wait "$reporter"; } 2>/dev/null || true
  [ ! -t 1 ] || printf '\r\033[K'
  [ "$status" -eq 0 ] || without_progress "$log" >&2
  rm -f "$log"
  return "$status"
}

# report_progress LOG: runs until it is killed or ./dev exits.
report_progress() {
  local seconds=0 units
  while sleep 1 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
    seconds=$((seconds + 1))
    [ -t 1 ] || [ $((seconds % PROGRESS_INTERVAL)) -eq 0 ] || continue
    units=$(compiled_units "$1")
    if [ -t 1 ]; then printf '\r\033[K    %s' "$seconds s$units"; else echo "    $seconds s$units"; fi
  done
  rm -f "$1"
}

# compiled_units LOG: prints the last state of cargo's progress bar, such as ", 12 of 170 compiled", or nothing.
compiled_units() {
  LC_ALL=C tr '\r' '\n' <"$1" | LC_ALL=C sed -n 's|.*Building.*\] *\([0-9]*\)/\([0-9]*\).*|, \1 of \2 compiled|p' | tail -n 1
}

# without_progress LOG: prints the log without cargo's progress bar and its list of crates.
without_progress() {
  plain "$1" | tr '\r' '\n' | grep -avE '^ +(Building \[|Fetch \[|Compiling |Download(ed|ing) |$)' || true
}
