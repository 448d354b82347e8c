# Runs `./dev test` and CI's other native tests on macOS: on demand, on pull requests, and on pushes if the repository variable
# RAFTGLASS_TESTS is `true`. No other workflow waits for it.
name: macOS

on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:

permissions: {}

concurrency:
  group: macos-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    if: github.event_name != 'push' || vars.RAFTGLASS_TESTS == 'true'
    runs-on: macos-latest
    timeout-minutes: 60
    permissions:
      contents: read
    env:
      CARGO_INCREMENTAL: 0
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchains
      - name: Test with the system's bash, and with Terminal's limit of open files
        run: ulimit -S -n 256 && /bin/bash dev test && /bin/bash dev test --rest native
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-logs-macos-${{ github.run_attempt }}
          path: |
            target/test-logs
            test-results
          retention-days: 14
