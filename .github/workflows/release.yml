# Makes a release of a tag such as v0.1.0: the page, the single file, the npm package, and the program for three systems.
name: Release

on:
  push:
    tags: ["v*"]

permissions: {}

jobs:
  tag:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: ./dev release tag "$GITHUB_REF_NAME"

  # The long test round. It runs in parallel with the builds, and must pass before anything is published.
  test:
    needs: tag
    uses: ./.github/workflows/test.yml
    with:
      round: long
    permissions:
      contents: read

  site:
    needs: tag
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchains
      - uses: actions/cache@v6
        with:
          path: ~/.cache/raftglass
          key: tools-${{ runner.os }}-${{ hashFiles('tools/dev/setup.sh', 'tools/package.json', 'Cargo.lock') }}
      - run: ./dev release site
      - uses: actions/upload-artifact@v7
        with:
          name: dist
          path: dist
      - uses: actions/upload-artifact@v7
        with:
          name: release-site
          path: release

  program:
    needs: site
    strategy:
      # Only Linux on x86-64 is required: `./dev release publish` checks for it.
      fail-fast: false
      matrix:
        # In the oldest Linux that is maintained: what is built on a newer one does not start on older ones.
        include:
          - runner: ubuntu-24.04
            container: ubuntu:22.04
          - runner: ubuntu-24.04-arm
            container: ubuntu:22.04
          - runner: macos-15
          - runner: windows-2025
    runs-on: ${{ matrix.runner }}
    container: ${{ matrix.container }}
    permissions:
      contents: read
    defaults:
      run:
        shell: bash
    steps:
      # A container has nothing of what the runners have.
      - if: matrix.container
        run: |
          apt-get update
          DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends ca-certificates curl gcc git libatomic1 libc6-dev
          curl --proto '=https' --tlsv1.2 --silent --show-error --fail https://sh.rustup.rs | sh -s -- -y --profile minimal --default-toolchain none
          echo "$HOME/.cargo/bin" >>"$GITHUB_PATH"
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchains
      - uses: actions/download-artifact@v8
        with:
          name: dist
          path: dist
      - run: ./dev release program
      - uses: actions/upload-artifact@v7
        with:
          name: release-${{ matrix.runner }}
          path: release

  publish:
    needs: [test, site, program]
    if: ${{ !cancelled() && needs.test.result == 'success' && needs.site.result == 'success' }}
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: release-*
          merge-multiple: true
          path: release
      - run: ./dev release publish "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
