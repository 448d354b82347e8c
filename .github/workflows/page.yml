# Publishes the page with GitHub Pages. A fork has to switch both on first: docs/guides/hosting.md says where.
# The site is tested first only if the repository variable RAFTGLASS_TESTS is `true`.
name: Page

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions: {}

concurrency:
  group: page

jobs:
  # The checks of a pull request run in parallel with the build. If they fail, the site is not published.
  test:
    if: vars.RAFTGLASS_TESTS == 'true'
    uses: ./.github/workflows/test.yml
    with:
      round: ci
    permissions:
      contents: read

  build:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchains
      - uses: actions/cache@v6
        with:
          path: ~/.cache/raftglass
          key: tools-${{ runner.os }}-${{ hashFiles('tools/dev/setup.sh', 'tools/package.json', 'Cargo.lock') }}
      - uses: Swatinem/rust-cache@v2
      # Says where the site will be.
      - id: pages
        uses: actions/configure-pages@v6
      # `release site` builds the same site, and also tests it as a zip file and an npm package.
      - run: ./dev ${{ vars.RAFTGLASS_TESTS == 'true' && 'release site' || 'build' }}
        env:
          RAFTGLASS_SITE_URL: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  publish:
    needs: [test, build]
    # Without a condition, a skipped job `test` would skip this one too.
    if: ${{ !cancelled() && needs.build.result == 'success' && (needs.test.result == 'success' || needs.test.result == 'skipped') }}
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.publish.outputs.page_url }}
    steps:
      - id: publish
        uses: actions/deploy-pages@v5
