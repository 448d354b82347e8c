# How long a round's steps and tests took.
# shellcheck shell=bash

# "SECONDS NAME" of each step that has run.
STEP_TIMES=()

# What took longest, for who waits for it.
tell_times() {
  [ ${#STEP_TIMES[@]} -gt 0 ] || return 0
  say "The steps took, in seconds:"
  printf '%s\n' "${STEP_TIMES[@]}" | sort -rn | awk '{ printf "%8d  %s\n", $1, $2 }'
  local longest
  longest=$(for step in "${STEP_TIMES[@]}"; do test_times "${step#* }"; done | sort -rn | awk 'NR <= 10')
  [ -n "$longest" ] || return 0
  say "The tests that took longest:"
  printf '%s\n' "$longest"
}

# test_times STEP: seconds, step and name of each test in its log, as libtest and node write them.
test_times() {
  plain "$(log_folder)/$1.log" | awk -v step="$1" '
    /^test .* <[0-9.]+s>$/ { seconds = substr($NF, 2) + 0; sub(/^test /, ""); sub(/ \.\.\. .*/, ""); tell() }
    /^ *(✔|✖) .* \([0-9.]+ms\)$/ { seconds = substr($NF, 2) / 1000; sub(/^ *[^ ]+ /, ""); sub(/ \([0-9.]+ms\)$/, ""); tell() }
    function tell() { if (!told[$0]++) printf "%8.1f  %s: %s\n", seconds, step, $0 }'
}
