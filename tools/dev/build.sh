# Building and serving the page.
# shellcheck shell=bash

# trunk asks cargo to stay offline as it does itself, so what Cargo.lock names is fetched before: for wasm32, and for this
# machine, where procedural macros and build scripts run.
fetch_crates() {
  local fetch=(cargo fetch --quiet --locked --target "$WASM" --target "$(host_machine)")
  "${fetch[@]}" --offline 2>/dev/null && return
  say "Downloading the crates of Cargo.lock: a few seconds."
  "${fetch[@]}" || give_up "cargo could not fetch what Cargo.lock names."
}

# What goes before `trunk`: it fails on NO_COLOR=1, and has no helper of its own to download.
TRUNK=(env -u NO_COLOR -u RUST_BACKTRACE TRUNK_OFFLINE=true TRUNK_SKIP_VERSION_CHECK=true trunk)

# Options of cargo for the unoptimized wasm32 build. They match trunk's, so that `./dev serve` and the tests share all crates.
DEV_BUILD=(--locked --package raftglass --target "$WASM" --profile wasm-serve --features page)
# Options of cargo for the optimized modules.
SMALL_BUILD=(--locked --package raftglass --target "$WASM" --profile wasm-release)

# build_parts [PART]: all of the site, or only the page, or only the JavaScript API.
build_parts() {
  case ${1:-all} in
    all) build_page && build_api ;;
    page) build_page ;;
    api) build_api ;;
    *) give_up "./dev build makes the \`page\`, the \`api\` or both, not \`$1\`." ;;
  esac
}

build_page() {
  need_build
  say "Building the web app: 2 to 6 minutes the first time."
  quietly build_site || give_up "The web app could not be built; the message is above."
  say "The site is in dist/: put that folder on any static host."
}

build_api() {
  need_wasm && need_node_modules && need_wasm_bindgen && need_wasm_opt
  say "Building the JavaScript API: a few minutes."
  quietly build_package || give_up "The JavaScript API could not be built; the message is above."
  say "The JavaScript API is in dist/api/: an ES module for browsers, and an npm package."
}

# Builds the npm package in the target folder, and copies it to dist/api.
build_package() {
  local package programs binding status=0
  package=$(target_folder)/api/raftglass
  programs=$(target_folder)/$WASM/wasm-release
  fetch_crates && cargo rustc "${SMALL_BUILD[@]}" --lib --crate-type cdylib --features api,page_dependencies || return
  # Linking the CLI's module uses one core, so the API's module is optimized meanwhile.
  node tools/site/api.mjs "$programs/raftglass.wasm" "$package" &
  binding=$!
  cargo build "${SMALL_BUILD[@]}" --bin npm_cli --features npm_cli,page_dependencies || status=$?
  wait "$binding" && [ "$status" -eq 0 ] && mkdir -p dist/examples &&
    node tools/site/api.mjs --cli "$programs/npm_cli.wasm" "$package" &&
    node tools/site/licences.mjs api,npm_cli "$package/LICENSES.txt" &&
    rm -rf dist/api && cp -r "$package" dist/api && cp www/examples/api.{css,html,js} dist/examples/ || return
  [ ! -f dist/manifest.txt ] || { cp www/examples/index.html dist/examples/ && node tools/site/finish.mjs dist manifest; }
}

# Builds the site, unless neither its inputs nor its files have changed since the last build.
build_site() {
  local inputs stamp programs site=${RAFTGLASS_DIST:-dist} features=split,learn_pages
  stamp=$(target_folder)/${site##*/}.fingerprint
  programs=$(target_folder)/$WASM/wasm-release
  mkdir -p "$site" && inputs=$(node tools/site/fingerprint.mjs) || return
  if [ -f "$stamp" ] && [ "$(cat "$stamp")" = "$inputs $(node tools/site/fingerprint.mjs "$site")" ]; then return; fi
  # With the same features, the three programs share every crate, and trunk finds the page compiled.
  fetch_crates && cargo build "${SMALL_BUILD[@]}" --features "$features" --bin raftglass --bin still --bin learn_pages &&
    "${TRUNK[@]}" build --release --features "$features" --dist "$site" && rm -f "$site/.trunk-lock" &&
    node tools/site/still.mjs "$programs/still.wasm" "$site/still.wasm" &&
    add_static_pages "$programs/learn_pages.wasm" "$site" &&
    node tools/site/finish.mjs "$site" manifest &&
    echo "$inputs $(node tools/site/fingerprint.mjs "$site")" >"$stamp"
}

# add_static_pages PROGRAM SITE
add_static_pages() {
  local bound generated
  bound=$(target_folder)/learn-program
  generated=$(target_folder)/learn
  rm -rf "$generated" && wasm-bindgen --target nodejs --no-typescript --out-dir "$bound" "$1" &&
    # The bindings are CommonJS, unlike the repository's other .js files.
    mv "$bound"/learn_pages.{js,cjs} &&
    node -e 'require(process.argv[1]).exportPages(process.argv[2])' "$bound/learn_pages.cjs" "$generated" &&
    node tools/site/learn-pages.mjs "$generated" "$2"
}

serve_page() {
  local port=${1:-8080}
  case $port in
    '' | *[!0-9]*) give_up "./dev serve takes a port's number, not \`$port\`." ;;
  esac
  if is_listening "$port"; then
    give_up "Something is already served at http://127.0.0.1:$port. Stop it, or name another port:" "./dev serve $((port + 1))"
  fi
  need_wasm
  rm -f "$FAILED_LOCK"
  try_page_modules
  need_serve
  say "Building the web app: about 3 minutes the first time, seconds after a change."
  fetch_crates
  # trunk finds this build complete, so it prints only the compiler's messages about later changes.
  quietly cargo build "${DEV_BUILD[@]}" --bin raftglass ||
    give_up "The page could not be built; the compiler's message is above."
  WASM_BINDGEN=$(command -v wasm-bindgen)
  export WASM_BINDGEN PATH=$PWD/tools/dev/serve:$PATH
  tell_address "$port" &
  # In this process's place, so that who ends the one ends the other.
  exec "${TRUNK[@]}" serve --log warn --address 127.0.0.1 --port "$port" --dist "$(target_folder)/served"
}

# Says where the page is as soon as it is there.
tell_address() {
  until is_listening "$1" && answers "$1"; do
    # Since `exec`, this is trunk.
    kill -0 $$ 2>/dev/null || return
    sleep 0.2
  done
  say "The page is at http://127.0.0.1:$1 - Ctrl-C ends it."
}

answers() {
  local status=''
  { exec 3<>"/dev/tcp/127.0.0.1/$1" && printf 'GET / HTTP/1.0\r\n\r\n' >&3 && read -r status <&3; } 2>/dev/null
  [[ $status == *' 200 '* ]]
}
