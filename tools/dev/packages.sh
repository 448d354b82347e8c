# The system's packages, where the system has apt and this user may install; else the exact command to run.
# shellcheck shell=bash

# What runs before a command that needs the administrator's right: nothing, or sudo.
administrator() {
  if [ "$(id -u)" -eq 0 ]; then
    return 0
  elif has sudo && { sudo -n true 2>/dev/null || [ -t 0 ]; }; then
    echo sudo
  else
    return 1
  fi
}

# apt_install WHY HOW_LONG PACKAGE...
apt_install() {
  local why=$1 how_long=$2
  shift 2
  has apt-get || return 1
  say "Installing $* (${why%,}): $how_long."
  apt_get "$why" install "$@"
}

# apt_get WHY install|satisfy ARGUMENT...: fails rather than remove a conflicting package.
apt_get() {
  local why=$1 action=$2 as
  shift 2
  if ! as=$(administrator); then
    give_up "$why needs packages that only an administrator may install. Run this once, then try again:" \
      "sudo apt-get update && sudo apt-get $action -y --no-remove --no-install-recommends$(printf " '%s'" "$@")"
  fi
  (with_lock apt run_apt "$as" "$action" "$@") || give_up "apt-get could not install $*; its message is above."
}

# run_apt sudo|'' install|satisfy ARGUMENT...
run_apt() {
  local apt=(${1:+"$1"} env DEBIAN_FRONTEND=noninteractive LC_ALL=C apt-get)
  # The update shows no progress, which would overwrite sudo's password prompt.
  when_apt_is_free "${apt[@]}" update -qq &&
    when_apt_is_free quietly "${apt[@]}" "$2" -y -qq --no-remove --no-install-recommends "${@:3}"
}

# when_apt_is_free COMMAND...: repeats it while another program holds a lock. DPkg::Lock::Timeout would not cover the update's.
when_apt_is_free() {
  local errors holder said=''
  until { errors=$("$@" 2>&1 >&3); } 3>&1; do
    holder=$(grep -m1 'Could not get lock' <<<"$errors") || { echo "$errors" >&2 && return 1; }
    [ "$said" = "$holder" ] || say "Waiting for apt. ${holder#E: }"
    said=$holder
    sleep 5
  done
  [ -z "$errors" ] || echo "$errors" >&2
}

# package_or_advice WHY HOW_LONG MAC_COMMAND PACKAGE...: apt's package, or what to do where there is no apt.
package_or_advice() {
  local why=$1 how_long=$2 mac=$3
  shift 3
  if has apt-get; then
    apt_install "$why" "$how_long" "$@"
  elif [ "$(uname)" = Darwin ]; then
    give_up "$why is missing. Install it and try again:" "$mac"
  else
    give_up "$why is missing. Install it with this system's package manager (Debian calls it: $*) and try again."
  fi
}
