# `./dev install`: the CLI with the web app inside.
# shellcheck shell=bash

# install_cli [CARGO_OPTION...]
install_cli() {
  case " $* " in
    *' --help '* | *' -h '*) help && return ;;
    # Cargo accepts only one choice of profile.
    *' --debug '* | *' --profile'*) ;;
    *) set -- --profile local-install "$@" ;;
  esac
  build_page || return
  say "Building the CLI."
  cargo install --locked --path . --features serve --bin raftglass --force "$@" ||
    give_up "The CLI could not be installed; cargo's message is above."
  say "Installed. \`raftglass serve\` starts the web app, and \`raftglass --help\` lists the commands."
}
