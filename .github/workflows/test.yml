# Runs the checks of `.ci/run` and all page tests on pull requests, and the long round on demand. The other workflows call this
# one with a round.
name: Test

on:
  pull_request:
  workflow_dispatch:
  workflow_call:
    inputs:
      round:
        description: ci or long
        type: string
        required: true

permissions: {}

# A push to a pull request cancels the run for its previous commit.
concurrency:
  group: test-${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    # This image has rustup, Go, Java, and a Firefox that is not a snap. ./dev installs the rest.
    runs-on: ubuntu-24.04
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        # The arguments of `./dev test` in each round. tests/tools/setup/rounds.test.mjs checks that they are complete.
        include:
          - part: wasm
            ci: ""
            long: digest chromium wasm-pack app firefox bare trunk
          - part: rust
            ci: --rest format lint clippy clippy-wasm native hook setup
            long: format lint lock-files clippy docs clippy-wasm docs-wasm native hook setup services semver
          - part: page
            ci: page
            long: page
          - part: site
            ci: --rest build digest size api released
            long: size api examples packed released in-firefox in-webkit install
    timeout-minutes: 120
    permissions:
      contents: read
    env:
      ROUND: ${{ inputs.round || github.event_name == 'pull_request' && 'ci' || 'long' }}
      # Incremental compilation only costs time and disk space in a clean checkout.
      CARGO_INCREMENTAL: 0
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The long round builds the latest release from its commit.
          fetch-depth: 0
      - uses: ./.github/actions/toolchains
      # A cache entry is immutable, and the parts and rounds need different tools, so each has its own key.
      # A new pull request starts from the entry of a run on `main`, if there is one.
      - uses: actions/cache@v6
        with:
          path: ~/.cache/raftglass
          key: test-tools-${{ matrix.part }}-${{ runner.os }}-${{ hashFiles('tools/dev/setup.sh', 'tools/package.json', 'Cargo.lock') }}-${{ env.ROUND }}
          restore-keys: test-tools-${{ matrix.part }}-${{ runner.os }}-${{ hashFiles('tools/dev/setup.sh', 'tools/package.json', 'Cargo.lock') }}-
      # Caches the compiled dependencies. A pull request only reads the entry of its base branch, so that it evicts no other.
      - uses: Swatinem/rust-cache@v2
        with:
          shared-key: test-${{ matrix.part }}
          save-if: ${{ github.event_name != 'pull_request' }}
      - name: Select the browser of the reference pictures
        run: echo "RAFTGLASS_CHROME_VERSION=$(cat tests/page/common/looks/chromium.txt)" >>"$GITHUB_ENV"
      - run: ./dev test ${{ matrix[env.ROUND] }}
        env:
          # A changed look blocks neither a pull request nor the site. The long round enforces the references.
          RAFTGLASS_SCREENSHOTS: ${{ env.ROUND == 'ci' && 'off' || 'on' }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-logs-${{ matrix.part }}-${{ github.run_attempt }}
          path: |
            target/test-logs
            test-results
          retention-days: 14
