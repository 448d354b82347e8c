# The latest release, and the step `semver`, which lists the changes since then that break a Rust program.
# shellcheck shell=bash

LATEST_RELEASE=ba8b77d9

need_latest_release() {
  git cat-file -e "$LATEST_RELEASE^{commit}" 2>/dev/null ||
    give_up "The released commit $LATEST_RELEASE is not in this clone, so nothing can be compared with it. Fetch the history:" \
      "git fetch --unshallow"
}

# with_latest_release COMMAND...: runs a command in a temporary copy of the latest release.
with_latest_release() (
  # Outside the repository, because cargo would take the package for a member of this workspace.
  tree=$(mktemp -d) || exit
  trap 'rm -rf "$tree"' EXIT
  git archive "$LATEST_RELEASE" | tar -x -C "$tree" && cd "$tree" && "$@"
)

set_up_semver() {
  need_latest_release
  need_node
  need_semver_checks
}

run_semver() {
  local folder baseline
  # The JSON format depends on the compiler.
  folder=$(target_folder)/semver/$(rustc --version | cut -d' ' -f2)
  baseline=$folder/$LATEST_RELEASE
  [ -d "$baseline" ] || { with_latest_release rustdoc_json "$folder" && mv "$folder/doc" "$baseline"; } || return
  # In a folder of its own, because cargo would reuse the crates of a release with the same version.
  rustdoc_json "$folder/current" && node tools/release/semver.mjs "$baseline" "$folder/current/doc"
}

# rustdoc_json FOLDER: writes one file per crate to FOLDER/doc. The format is unstable, hence RUSTC_BOOTSTRAP.
rustdoc_json() {
  rm -rf "$1/doc"
  RUSTC_BOOTSTRAP=1 \
    RUSTDOCFLAGS='-Zunstable-options --output-format=json --document-private-items --document-hidden-items --cap-lints=allow' \
    cargo doc --locked --lib --no-deps --workspace --features json,tracing --target-dir "$1"
}
