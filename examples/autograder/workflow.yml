# Tests each push to a student's repository. Save it as .github/workflows/lab.yml in the assignment's template.
name: Raft lab

on: [push, workflow_dispatch]

permissions:
  contents: read

jobs:
  lab:
    # This image has Python, Go, Rust and Java.
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # Add options for raftglass lab after the dot, such as: elections --runs 5
      - name: Run the tests
        run: |
          set -o pipefail
          chmod +x .github/autograder/raftglass
          python3 .github/autograder/summary.py . | tee -a "$GITHUB_STEP_SUMMARY"
