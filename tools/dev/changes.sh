# Finds the code that `./dev check` has to test.
# shellcheck shell=bash

# Prints the commit that local work is based on: the last one shared with the upstream branch or with origin, else HEAD.
comparison_base() {
  git merge-base HEAD '@{upstream}' 2>/dev/null || git merge-base HEAD origin/HEAD 2>/dev/null || git rev-parse HEAD
}

# changed_files BASE: prints the files that differ from that commit, untracked ones included.
changed_files() {
  git diff --name-only --no-renames "$1" && git ls-files --others --exclude-standard
}

# affected_packages FILES: prints the packages that contain one of the files (one per line), and all that depend on those.
affected_packages() {
  local folder
  {
    echo raftglass
    for folder in crates/*; do
      grep -qE "^($folder/|tests/support/|Cargo\.(toml|lock)$|\.cargo/|clippy\.toml$)" <<<"$1" || continue
      cargo tree --locked --workspace --edges normal --prefix none --invert "raftglass-${folder#crates/}"
    done
  } | cut -d' ' -f1 | sort -u
}

# affects_web_app FILES: succeeds unless all of the files are docs, or tests that are not compiled for wasm32. The web app uses
# every crate, and includes files from www/.
affects_web_app() {
  grep -qvE '^([^/]+\.md$|docs/|tests/(native|page)/|crates/[^/]+/tests/)' <<<"$1"
}
