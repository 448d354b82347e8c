# Runs the steps of a test round, counts what they passed and failed, and sums it up in the last line.
# shellcheck shell=bash

PASSED=0
FAILED=0
FAILED_STEPS=()
SKIPPED_STEPS=()
# Optional steps whose tools cannot be installed on this machine.
UNAVAILABLE_STEPS=()
# The step that runs beside the others: its name and its process.
BEGUN=()
# The step under way, for the sum when its set-up gives up.
CURRENT=''
# Whether the steps print all their output. Otherwise they print only progress and failures.
VERBOSE=no

# prepare COMMAND...: the set-up before the first step. From here on the sum is told, whatever ends the round.
prepare() {
  trap sum_up EXIT
  CURRENT=set-up
  "$@"
  CURRENT=''
}

# step NAME HOW_FAR: sets up what the step needs, runs it, logs its output, and counts its tests.
# A step is described in suites.sh: `set_up_NAME` (optional), `run_NAME`, and how its output is counted in `kind_of`.
step() {
  local name=$1 id=${1//-/_} log status started=$SECONDS seconds passed failed
  CURRENT=$name
  log=$(log_folder)/$name.log
  if [ "$name" = "${BEGUN[0]-}" ]; then
    say "$name: $2"
    with_progress "$log" wait "${BEGUN[1]}" || true
    [ "$VERBOSE" = no ] || cat "$log"
    read -r status seconds <"$log.end" || status=1 seconds=0
    BEGUN=()
  else
    set_up "$name"
    say "$name: $2"
    started=$SECONDS
    set +e
    if [ "$VERBOSE" = yes ]; then
      "run_$id" 2>&1 | tee "$log"
      status=${PIPESTATUS[0]}
    else
      logged "$log" "run_$id"
      status=$?
    fi
    set -e
    seconds=$((SECONDS - started))
  fi
  read -r passed failed <<<"$(count "$(kind_of "$name")" "$status" "$log")"
  PASSED=$((PASSED + passed))
  FAILED=$((FAILED + failed))
  CURRENT=''
  STEP_TIMES+=("$seconds $name")
  if [ "$VERBOSE" = no ] && [ "$failed" -gt 0 ]; then without_progress "$log"; fi
  say "$name: $passed passed, $failed failed, $seconds s"
  [ "$failed" -eq 0 ] && return
  FAILED_STEPS+=("$name")
  return 1
}

# need_system_packages STEP...: runs before the first step, so that a password prompt appears while the user is still watching.
need_system_packages() {
  local name installer
  need_rust
  for name in "$@"; do
    installer=packages_${name//-/_}
    if declare -F "$installer" >/dev/null; then "$installer" || give_up "The set-up for $name has failed."; fi
  done
}

set_up() {
  local id=${1//-/_}
  if declare -F "set_up_$id" >/dev/null; then "set_up_$id" || give_up "The set-up for $1 has failed."; fi
}

# begin NAME: runs a step that leaves a core idle beside those before it. What it says is shown at its turn.
begin() {
  local name=$1 id=${1//-/_} log
  CURRENT=$name
  log=$(log_folder)/$name.log
  set_up "$name"
  say "$name: started in the background"
  rm -f "$log.end"
  # A group of its own, so that all of it can be ended.
  set -m
  {
    local status=0 started=$SECONDS
    "run_$id" || status=$?
    echo "$status $((SECONDS - started))" >"$log.end"
  } >"$log" 2>&1 </dev/null &
  BEGUN=("$name" $!)
  set +m
  CURRENT=''
}

log_folder() {
  local folder
  folder=$(target_folder)/test-logs
  mkdir -p "$folder"
  echo "$folder"
}

# count KIND STATUS LOG: "PASSED FAILED". A suite that failed without naming a test, or ran none, has failed once.
count() {
  local kind=$1 status=$2 log=$3 passed failed
  case $kind in
    libtest) read -r passed failed <<<"$(plain "$log" | awk '
      /^test result: / { passed += $4; failed += $6 } END { print passed + 0, failed + 0 }')" ;;
    node) read -r passed failed <<<"$(plain "$log" | awk '
      $2 == "pass" { passed += $3 } $2 == "fail" || $2 == "cancelled" { failed += $3 } END { print passed + 0, failed + 0 }')" ;;
    *) if [ "$status" -eq 0 ]; then passed=1 failed=0; else passed=0 failed=1; fi ;;
  esac
  if [ "$failed" -eq 0 ] && { [ "$status" -ne 0 ] || [ "$passed" -eq 0 ]; }; then failed=1; fi
  echo "$passed $failed"
}

# The end of a round, whatever ended it: what failed, what was not run, and the one line that counts.
sum_up() {
  local status=$?
  trap - EXIT
  [ ${#BEGUN[@]} -eq 0 ] || kill -- "-${BEGUN[1]}" 2>/dev/null || true
  if [ -n "$CURRENT" ]; then
    FAILED=$((FAILED + 1))
    FAILED_STEPS+=("$CURRENT")
  fi
  tell_times
  [ ${#STEP_TIMES[@]} -eq 0 ] || say "The full output of each step is in $(log_folder)/STEP.log."
  local name
  for name in ${FAILED_STEPS[@]+"${FAILED_STEPS[@]}"}; do complain "failed: $name$(where_logged "$name")"; done
  [ ${#SKIPPED_STEPS[@]} -eq 0 ] || complain "not run, because of that: ${SKIPPED_STEPS[*]}"
  [ ${#UNAVAILABLE_STEPS[@]} -eq 0 ] || complain "not run, because its tools could not be installed: ${UNAVAILABLE_STEPS[*]}"
  echo "$PASSED passed, $FAILED failed"
  [ "$FAILED" -eq 0 ] || exit 1
  exit "$status"
}

# A step that never came to run has no log.
where_logged() {
  local log
  log=$(log_folder)/$1.log
  [ "$1" = "$CURRENT" ] || echo " ($log)"
}

has_failed() {
  case " ${FAILED_STEPS[*]-} " in *" $1 "*) return 0 ;; esac
  return 1
}
