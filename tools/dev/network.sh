# Proxies, and ports on this machine.
# shellcheck shell=bash

# Adds this machine to the hosts that are reached without a proxy. wasm-bindgen's test runner would send its calls to the
# browser's driver there. Programs differ in which spelling of the variable they prefer, so both keep the user's entries.
bypass_proxy_for_loopback() {
  [ -n "${HTTPS_PROXY-}${https_proxy-}${HTTP_PROXY-}${http_proxy-}${ALL_PROXY-}${all_proxy-}" ] || return 0
  local upper=${NO_PROXY:-${no_proxy-}} lower=${no_proxy:-${NO_PROXY-}}
  NO_PROXY=$(with_loopback "$upper") no_proxy=$(with_loopback "$lower")
  export NO_PROXY no_proxy
}

# with_loopback HOSTS: prints the list with this machine's names. For curl, `*` matches all hosts only if it stands alone.
with_loopback() {
  if [ "$1" = '*' ]; then echo "$1"; else echo "${1:+$1,}127.0.0.1,localhost"; fi
}

# within SECONDS COMMAND...: ends the command after that time, with the status 143. macOS has no `timeout`, and elsewhere
# that program hides Ctrl-C from the command.
within() {
  "$BASH" -c '
    {
      for ((left = $0; left > 0; left--)); do sleep 1 && kill -0 $$ || exit; done
      kill $$
    } >/dev/null 2>&1 &
    exec "$@"' "$@"
}

# is_listening PORT. Under WSL's mirrored networking, a connection to a closed port hangs for minutes instead of failing.
is_listening() {
  { within 1 "$BASH" -c 'exec 3<>"/dev/tcp/127.0.0.1/$0"' "$1"; } 2>/dev/null
}
