# Installs the packages of tools/package-lock.json in node_modules/, where tools/, tests/ and www/ all find them. The
# package.json beside that folder describes the published package, which has no dependencies.
# shellcheck shell=bash

# Copies of the lock file, as of the last successful and the last failed installation.
INSTALLED_LOCK=node_modules/.raftglass-lock.json
FAILED_LOCK=node_modules/.raftglass-failed-lock.json

need_node_modules() {
  install_node_modules playwright-core "for building and testing: about 15 seconds" --include=dev
}

# Installs only the packages that trunk's hook needs, which are a tenth of the bytes. By default, npm would retry an unreachable
# registry for minutes.
need_page_modules() {
  install_node_modules esbuild "of the web app: a few seconds" --omit=dev --fetch-retries=1 --fetch-retry-mintimeout=1000 --fetch-timeout=20000
}

# has_node_modules PACKAGE: succeeds if the current version of the selection that includes PACKAGE is installed.
has_node_modules() {
  cmp -s tools/package-lock.json "$INSTALLED_LOCK" && [ -d "node_modules/$1" ]
}

has_page_modules() {
  has_current_node && has_node_modules esbuild
}

# Installs the web app's packages if possible. A failure is recorded, so that a rebuild does not wait for npm again.
try_page_modules() {
  if ! has_current_node || cmp -s tools/package-lock.json "$FAILED_LOCK"; then return; fi
  if ! (need_page_modules); then
    mkdir -p node_modules
    cp tools/package-lock.json "$FAILED_LOCK"
  fi
}

# install_node_modules PACKAGE DESCRIPTION NPM_OPTION...
install_node_modules() {
  need_node
  # The lock is in this clone, like the packages, so they need no cache.
  has_node_modules "$1" || CACHE=$PWD/tools with_lock npm run_npm "$@"
  PATH=$PWD/node_modules/.bin:$PATH
}

# run_npm PACKAGE DESCRIPTION NPM_OPTION...
run_npm() {
  # Another ./dev may have installed them while this one waited.
  ! has_node_modules "$1" || return 0
  say "Installing the npm packages $2."
  # The explicit values override the options of an npm that has started this script.
  quietly npm ci --prefix tools --global=false --dry-run=false --prefer-offline --no-audit --no-fund \
    --loglevel=error "${@:3}" ||
    give_up "The npm packages could not be installed; npm's message is above. Fix its cause, and then run:" "npm install"
  rm -rf node_modules && mv tools/node_modules node_modules && cp tools/package-lock.json "$INSTALLED_LOCK"
}
