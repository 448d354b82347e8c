# Runs the quick test round on pull requests, and the long one on demand. The other workflows call this one with a round.
name: Test

on:
  pull_request:
  workflow_dispatch:
  workflow_call:
    inputs:
      round:
        description: quick, site (the quick round and all page tests) or long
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
    timeout-minutes: ${{ (inputs.round == 'quick' || github.event_name == 'pull_request') && 90 || 180 }}
    permissions:
      contents: read
    env:
      ROUND: ${{ inputs.round || github.event_name == 'pull_request' && 'quick' || 'long' }}
      # Incremental compilation only costs time and disk space in a clean checkout.
      CARGO_INCREMENTAL: 0
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The long round builds the latest release from its commit.
          fetch-depth: 0
      - uses: ./.github/actions/toolchains
      # A cache entry is immutable, and the long round needs more tools than the quick one or page.yml, so each has its own key.
      # A new pull request starts from the entry of a run on `main`, if there is one.
      - uses: actions/cache@v5
        with:
          path: ~/.cache/raftglass
          key: test-tools-${{ runner.os }}-${{ hashFiles('tools/dev/setup.sh', 'tools/package.json', 'Cargo.lock') }}-${{ env.ROUND }}
          restore-keys: test-tools-${{ runner.os }}-${{ hashFiles('tools/dev/setup.sh', 'tools/package.json', 'Cargo.lock') }}-
      # Caches the compiled dependencies. A pull request only reads the entry of its base branch, so that it evicts no other.
      - uses: Swatinem/rust-cache@v2
        with:
          shared-key: test
          save-if: ${{ github.event_name != 'pull_request' }}
      - name: Select the browser of the reference pictures
        run: echo "RAFTGLASS_CHROME_VERSION=$(cat tests/page/common/looks/chromium.txt)" >>"$GITHUB_ENV"
      - if: env.ROUND != 'long'
        run: .ci/run
      - if: env.ROUND == 'site'
        run: ./dev test page
        env:
          # A changed look does not keep the site from being published. The long round enforces the references.
          RAFTGLASS_SCREENSHOTS: "off"
      - if: env.ROUND == 'long'
        run: ./dev test --all
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-logs-${{ github.run_attempt }}
          path: |
            target/test-logs
            test-results
          retention-days: 14
