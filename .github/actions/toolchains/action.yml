# A new Rust brings new lints, and a rustdoc format that cargo-semver-checks may not read yet. Raise `rust-version` in Cargo.toml
# on purpose, after a long round has passed with it.
name: Toolchains
description: Installs the oldest Rust and Node that Raftglass supports, and selects them for the following steps.
runs:
  using: composite
  steps:
    - shell: bash
      run: |
        version=$(sed -n 's/^rust-version = "\(.*\)".*/\1/p' Cargo.toml)
        rustup toolchain install "$version" --profile minimal --component rustfmt,clippy --target wasm32-unknown-unknown --no-self-update
        echo "RUSTUP_TOOLCHAIN=$version" >>"$GITHUB_ENV"
    - uses: actions/setup-node@v7
      with:
        node-version: 26
