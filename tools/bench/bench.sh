# What things cost: the built page, the core beside other libraries, the simulator, long scripts. Each prints Markdown, but
# the page.
# shellcheck shell=bash

bench() {
  local part=${1:-all}
  case $part in
    all) bench_page && bench_features && bench_core && bench_handle && bench_service && bench_sim && bench_history && bench_scripts && bench_lab ;;
    page) bench_page "${@:2}" ;;
    features | core | handle | service | sim | history | scripts | lab | doc)
      shift
      case " $* " in
        *' --help '*) help ;;
        *) "bench_$part" "$@" ;;
      esac
      ;;
    -*) bench_page "$@" ;;
    *) give_up "./dev bench measures \`page\`, \`features\`, \`core\`, \`handle\`, \`service\`, \`sim\`, \`history\`, \`scripts\` or \`lab\`, or writes \`doc\`, not \`$part\`." ;;
  esac
}

bench_page() {
  need_node_modules
  case " $* " in
    *' --help '*) ;;
    *' --url '*) need_chromium ;;
    *)
      need_chromium
      build_page
      say "Measuring the web app: about 3 minutes."
      ;;
  esac
  node tools/bench/bench.mjs "$@"
}

# bench_features [OPTION...]: builds the site and the CLI, unless --cli or --site names what to measure.
bench_features() {
  need_node_modules && need_chromium
  case " $* " in
    *' --cli'* | *' --site'*) ;;
    *)
      build_page
      # `scorm` needs the site inside the CLI.
      build_cli --features serve
      set -- --cli "$(target_folder)/release/raftglass" --site dist "$@"
      ;;
  esac
  say "Measuring the features: at most 5 minutes."
  node tools/bench/bench-features.mjs "$@"
}

# bench_core [ROUNDS]
bench_core() {
  build_peers
  say "Measuring the core beside other libraries: about a minute."
  "$(peers_folder)/release/examples/peers" "$@"
}

build_peers() {
  need_rust
  say "Building the core and other libraries: about a minute the first time, half of that after a change."
  cargo build --quiet --release --locked --example peers --manifest-path benches/peers/Cargo.toml --target-dir "$(peers_folder)" ||
    give_up "benches/peers could not be built; cargo's message is above."
}

peers_folder() {
  echo "$(target_folder)/peers"
}

# bench_handle [ROUNDS]
bench_handle() {
  build_handle
  say "Measuring the handle beside openraft: about 6 minutes."
  "$(peers_folder)/release/examples/handle" "$@"
}

build_handle() {
  need_rust
  say "Building the handle and openraft: about 2 minutes the first time."
  cargo build --quiet --release --locked --example handle --manifest-path benches/handle/Cargo.toml --target-dir "$(peers_folder)" ||
    give_up "benches/handle could not be built; cargo's message is above."
}

# bench_service [ROUNDS]
bench_service() {
  build_service
  say "Measuring the example service beside etcd: about 3 minutes."
  measure_service "$@"
}

build_service() {
  need_rust && need_etcd
  say "Building the example service and its clients: about 2 minutes the first time."
  cargo build --quiet --release --locked --example kv_server ||
    give_up "The example service could not be built; cargo's message is above."
  cargo build --quiet --release --locked --example service --manifest-path benches/service/Cargo.toml --target-dir "$(peers_folder)" ||
    give_up "benches/service could not be built; cargo's message is above."
}

# measure_service [ROUNDS]: keeps the data in the build directory, because the temporary directory may be in memory.
measure_service() {
  "$(peers_folder)/release/examples/service" "$(target_folder)/bench-service" "$(target_folder)/release/examples/kv_server" \
    ${1+--rounds} "$@"
}

# bench_sim [ROUNDS]
bench_sim() {
  build_simulator
  say "Measuring the simulator: about half a minute."
  measure_simulator "$@"
}

build_simulator() {
  need_wasm && need_node
  say "Building the simulator natively and for wasm32: about 2 minutes the first time."
  cargo build --quiet --release --locked --example simulator_speed &&
    cargo build --quiet --release --locked --package raftglass --target "$WASM" --example simulator_speed &&
    cargo build --quiet --profile wasm-release --locked --package raftglass --target "$WASM" --example simulator_speed ||
    give_up "The simulator could not be built; cargo's message is above."
}

measure_simulator() {
  local wasm
  wasm=$(target_folder)/$WASM
  node tools/bench/bench-sim.mjs "$(target_folder)/release/examples/simulator_speed" \
    "$wasm/release/examples/simulator_speed.wasm" "$wasm/wasm-release/examples/simulator_speed.wasm" "$@"
}

# bench_history
bench_history() {
  takes_nothing "$@"
  need_wasm && need_node_modules && need_chromium && build_history
  say "Measuring the past of a run: about half a minute."
  measure_history
}

build_history() {
  need_wasm && need_node
  say "Building a run with its past natively and for wasm32: about 2 minutes the first time."
  cargo build --quiet --release --locked --example history_cost &&
    cargo build --quiet --profile wasm-release --locked --package raftglass --target "$WASM" --example history_cost ||
    give_up "The run could not be built; cargo's message is above."
}

measure_history() {
  node tools/bench/bench-history.mjs "$(target_folder)/release/examples/history_cost" \
    "$(target_folder)/$WASM/wasm-release/examples/history_cost.wasm"
}

# bench_scripts [LINES...]
bench_scripts() {
  need_node
  build_api
  say "Measuring long scripts: about a minute."
  measure_scripts "$@"
}

measure_scripts() {
  node tools/bench/bench-scripts.mjs dist/api "$@"
}

# bench_lab [ROUNDS]
bench_lab() {
  build_command
  say "Measuring the lab's tests: several minutes."
  measure_lab "$@"
}

build_command() {
  need_rust && need_node
  has python3 || give_up "Python is missing: the lab's tests are measured with a Raft in Python, too."
  build_cli
}

# build_cli [CARGO_OPTION...]
build_cli() {
  say "Building the CLI: about 2 minutes the first time."
  cargo build --quiet --release --locked --bin raftglass "$@" || give_up "The CLI could not be built; cargo's message is above."
}

measure_lab() {
  node tools/bench/bench-lab.mjs "$(target_folder)/release/raftglass" "$@"
}

# speed_heading PART TITLE
speed_heading() {
  printf '\n## %s\n\nCommand: `./dev bench %s`.\n\n' "$2" "$1"
}

# Writes docs/reference/speed.md from the output of core, handle, service, sim and lab. The web app's section needs a build of
# another version, so it is copied, with all sections after it.
bench_doc() {
  local new
  new=$(target_folder)/speed.md
  need_wasm && need_node
  build_peers && build_handle && build_service && build_simulator && build_command
  say "Measuring core, handle, service, simulator and lab: about 20 minutes."
  {
    node tools/docs/speed-doc.mjs "$(rustc --version)" &&
      speed_heading core 'The core beside other libraries' && "$(peers_folder)/release/examples/peers" &&
      speed_heading handle 'The handle beside openraft' && "$(peers_folder)/release/examples/handle" &&
      speed_heading service 'The example service' && measure_service &&
      speed_heading sim 'The simulator' && measure_simulator &&
      speed_heading lab 'The Raft lab' && measure_lab &&
      echo && sed -n '/^## The web app$/,$p' docs/reference/speed.md
  } >"$new" || give_up "A benchmark failed; its message is above."
  mv "$new" docs/reference/speed.md
  say "Wrote docs/reference/speed.md."
}
