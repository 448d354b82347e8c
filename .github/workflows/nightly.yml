# Runs the long test round and new seeds each night, if the repository variable RAFTGLASS_TESTS is `true`.
# The schedule has its own file, because after 60 days without activity GitHub disables a scheduled workflow with all its triggers.
name: Nightly

on:
  schedule:
    # Not on the hour, when GitHub delays or drops scheduled runs.
    - cron: "23 2 * * *"

permissions: {}

jobs:
  test:
    if: vars.RAFTGLASS_TESTS == 'true'
    uses: ./.github/workflows/test.yml
    with:
      round: long
    permissions:
      contents: read

  # Runs the randomized tests on seeds that no earlier night has tried. All other rounds have fixed seeds.
  # A failure prints its seed, the command that repeats it, and a line for tests/support/seeds.txt.
  new-seeds:
    if: vars.RAFTGLASS_TESTS == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: read
    env:
      RAFTGLASS_SEEDS: 500
      RAFTGLASS_SWARM_SEEDS: 0..20000
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchains
      - uses: Swatinem/rust-cache@v2
      - run: |
          RAFTGLASS_SEED_OFFSET=$((GITHUB_RUN_NUMBER * 1000000)) cargo test --locked --workspace --no-fail-fast --tests -- \
            swarm:: sim::safety:: lab::seeds:: trace::correct_rafts:: trace::simulated:: fuzz:: reader:: truth_tests:: sequence_tests:: \
            handle::simulation:: trace::rewritten:: grading::tests::
