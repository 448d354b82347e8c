# The step `semver`: compares the stable modules with each release, using cargo-semver-checks.
# shellcheck shell=bash

# Each released commit, with the features that add to its native API.
RELEASED_COMMITS=(
  e872fd2:serde 732b579:serde d56feac:serde
  'becd950:serde,json,tracing' '3784daf0:serde,json,tracing' '3181b768:serde,json,tracing' 'd7fb2752:serde,json,tracing'
  'a8ed881d:serde,json,tracing' '3ff93104:serde,json,tracing' '425001d5:serde,json,tracing' 'b45517db:serde,json,tracing'
)

need_released_commits() {
  local release
  for release in "${RELEASED_COMMITS[@]}"; do
    git cat-file -e "${release%:*}^{commit}" 2>/dev/null ||
      give_up "The released commit ${release%:*} is not in this clone, so nothing can be compared with it. Fetch the history:" \
        "git fetch --unshallow"
  done
}

set_up_semver() {
  need_released_commits
  need_node
  need_semver_checks
}

run_semver() {
  local folder release baseline baselines=()
  # The JSON format depends on the compiler.
  folder=$(target_folder)/semver/$(rustc --version | cut -d' ' -f2)
  for release in "${RELEASED_COMMITS[@]}"; do
    baseline=$folder/${release%:*}
    [ -d "$baseline" ] || document_release "$folder" "${release%:*}" "${release#*:}" || return
    baselines+=("$baseline")
  done
  # In a folder of its own, because cargo would reuse the crates of a release with the same version.
  rustdoc_json "$folder/current" --workspace --features serde,json,tracing &&
    node tools/release/semver.mjs "$folder/current/doc" "${baselines[@]}"
}

# document_release FOLDER COMMIT FEATURES: writes the rustdoc JSON of each of a commit's crates to FOLDER/COMMIT.
document_release() (
  # Outside the repository, because cargo would take the package for a member of this workspace.
  tree=$(mktemp -d) || exit
  trap 'rm -rf "$tree"' EXIT
  git archive "$2" | tar -x -C "$tree" &&
    rustdoc_json "$1" --manifest-path "$tree/Cargo.toml" --workspace --features "$3" &&
    mv "$1/doc" "$1/$2"
)

# rustdoc_json FOLDER CARGO_OPTION...: writes one file per crate to FOLDER/doc. The format is unstable, hence RUSTC_BOOTSTRAP.
rustdoc_json() {
  rm -rf "$1/doc"
  RUSTC_BOOTSTRAP=1 \
    RUSTDOCFLAGS='-Zunstable-options --output-format=json --document-private-items --document-hidden-items --cap-lints=allow --cfg=document_aliases' \
    cargo doc --locked --lib --no-deps --target-dir "$@"
}
