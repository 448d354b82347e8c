# Finds or installs the browsers for the tests.
# shellcheck shell=bash

CHROMIUM_NAMES=(
  chromium chromium-browser google-chrome
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome' /Applications/Chromium.app/Contents/MacOS/Chromium
)

# Sets CHROMIUM and CHROMEDRIVER to programs of the same major version, and CHROMIUM_HEADLESS_SHELL if there is one: the page
# tests take half the time with it. A variable that the user has set is kept.
need_chromium() {
  local variable
  for variable in CHROMIUM CHROMEDRIVER; do
    [ -z "${!variable:-}" ] || has "${!variable}" ||
      give_up "$variable is \`${!variable}\`, which is not a program. Correct or unset the variable."
  done
  CHROMIUM_HEADLESS_SHELL=${CHROMIUM_HEADLESS_SHELL:-${CHROMIUM:-}}
  if [ -n "${RAFTGLASS_CHROME_VERSION:-}" ] && [ -z "${CHROMIUM:-}" ]; then
    download_chromium
  else
    find_chromium || { install_debian_chromium && find_chromium; } || download_chromium
  fi
  export CHROMIUM CHROMEDRIVER CHROMIUM_HEADLESS_SHELL
}

# chromium_version PROGRAM: prints the version of a browser or driver, or nothing if it does not start.
chromium_version() {
  "$1" --version 2>/dev/null | grep -oE '[0-9]+(\.[0-9]+){3}' | head -n 1 || true
}

# Selects an installed browser that matches the installed driver. Fails if there is none.
find_chromium() {
  [ -z "${CHROMIUM:-}" ] || [ -z "${CHROMEDRIVER:-}" ] || return 0
  local driver version name browser
  driver=${CHROMEDRIVER:-$(first_program chromedriver)}
  version=$(chromium_version "$driver")
  [ -n "$version" ] || return 1
  for name in "${CHROMIUM_NAMES[@]}"; do
    browser=${CHROMIUM:-$(first_program "$name")}
    [[ $(chromium_version "$browser") == "${version%%.*}".* ]] || continue
    CHROMIUM=$browser CHROMEDRIVER=$driver
    CHROMIUM_HEADLESS_SHELL=${CHROMIUM_HEADLESS_SHELL:-$(first_program chromium-headless-shell)}
    return
  done
  return 1
}

# Ubuntu's packages of the same names are snaps, which cannot open the tests' files in /tmp.
install_debian_chromium() {
  [ -z "${CHROMIUM:-}${CHROMEDRIVER:-}" ] && [ "$(distribution)" = debian ] && administrator >/dev/null &&
    apt_install "the browser for the tests" "about 1 minute" chromium chromium-driver chromium-headless-shell
}

# Selects Chrome for Testing in the cache, in the version of the program that the user has chosen, or else in
# RAFTGLASS_CHROME_VERSION, or else in the version that Playwright is tested with.
download_chromium() {
  local version
  need_node_modules
  version=$(chromium_version "${CHROMIUM:-${CHROMEDRIVER:-}}")
  version=${version:-${RAFTGLASS_CHROME_VERSION:-}}
  [ -n "$version" ] ||
    version=$(node -p 'require("./node_modules/playwright-core/browsers.json").browsers.find(({ name }) => name === "chromium").browserVersion')
  if ! compgen -G "$CACHE/chrome-$version/*/*" >/dev/null; then
    say "No suitable Chromium with a matching driver is installed, so Chrome for Testing is used."
  fi
  download_chromium_part CHROMIUM chrome "$version"
  download_chromium_part CHROMEDRIVER chromedriver "$version"
  download_chromium_part CHROMIUM_HEADLESS_SHELL chrome-headless-shell "$version"
}

# download_chromium_part VARIABLE PART VERSION: sets the variable to the part's executable, unless it is set.
download_chromium_part() {
  local variable=$1 part=$2 version=$3 program libraries
  [ -z "${!variable:-}" ] || return 0
  if ! compgen -G "$CACHE/chrome-$version/$part/*/*" >/dev/null; then
    need_cache
    say "Downloading $part $version: once per machine."
  fi
  program=$(node tools/dev/download-chrome.mjs "$part" "$version" "$CACHE/chrome-$version") ||
    give_up "$part $version could not be downloaded. Check the connection and HTTPS_PROXY, or do one of these:" \
      "set RAFTGLASS_CHROME_MIRROR to a mirror of Chrome for Testing" \
      "set CHROMIUM and CHROMEDRIVER to a browser and a driver of the same version"
  # A server or WSL lacks the libraries of a desktop.
  libraries=${program%/*}/deb.deps
  if [ -z "$(chromium_version "$program")" ] && [ -f "$libraries" ] && has apt-get; then
    say "Installing the system libraries that Chrome needs: about 1 minute."
    apt_get Chrome satisfy "$(grep -v '^#' "$libraries" | grep . | paste -sd, -)"
  fi
  [ -n "$(chromium_version "$program")" ] ||
    give_up "$program does not start. Install what it lacks, or set $variable to another program." "$("$program" --version 2>&1)"
  printf -v "$variable" %s "$program"
}

# Prints `ubuntu` or `debian` for these systems and their derivatives, and otherwise nothing.
distribution() {
  local name
  for name in ubuntu debian; do
    if grep -qsE "^ID(_LIKE)?=.*$name" /etc/os-release; then
      echo "$name"
      return
    fi
  done
}

need_firefox() {
  local firefox=${FIREFOX:-$(first_program firefox firefox-esr /Applications/Firefox.app/Contents/MacOS/firefox)}
  [ -z "$firefox" ] || return 0
  [ "$(distribution)" != ubuntu ] || no_snap "Mozilla's package of Firefox" https://support.mozilla.org/kb/install-firefox-linux
  package_or_advice "Headless Firefox, for the browser tests," "about 1 minute" "brew install --cask firefox" firefox-esr
}

# Installs WebKitGTK, its driver and a virtual display. Fails without exiting where that is impossible.
install_webkit() {
  if has WebKitWebDriver && has xvfb-run && has xauth; then return; fi
  (apt_install "WebKit, for the browser tests," "about 1 minute" webkit2gtk-driver xvfb xauth)
}

# no_snap WHAT HOW...: what to install where the system's own browsers are snaps.
no_snap() {
  local what=$1
  shift
  give_up "Ubuntu's own browsers are snaps, which cannot open the tests' files in /tmp. Install $what, and try again:" "$@"
}

# The path of the first of these programs that is there and is no snap, or nothing.
first_program() {
  local program
  for program in "$@"; do
    if has "$program" && ! is_snap "$(command -v "$program")"; then
      command -v "$program"
      return
    fi
  done
}

# A snap, or the script that starts one.
is_snap() {
  case $1 in
    /snap/*) return 0 ;;
    *) grep -q /snap/bin/ <(head -c 1000 "$1") ;;
  esac
}
