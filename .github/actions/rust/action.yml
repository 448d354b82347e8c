# A new Rust brings new lints, and a rustdoc format that cargo-semver-checks may not read yet. Raise the version on purpose,
# after a long round has passed with it.
name: Rust
description: Installs the Rust version that Raftglass is tested with, and selects it for the following steps.
runs:
  using: composite
  steps:
    - shell: bash
      env:
        VERSION: 1.95.0
      run: |
        rustup toolchain install "$VERSION" --profile minimal --component rustfmt,clippy --target wasm32-unknown-unknown --no-self-update
        echo "RUSTUP_TOOLCHAIN=$VERSION" >>"$GITHUB_ENV"
