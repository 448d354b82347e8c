#!/usr/bin/env bash
# trunk's hook (Trunk.toml): makes the site of what trunk has put into TRUNK_STAGING_DIR.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
PATH=$PWD/node_modules/.bin:$PATH
site=$TRUNK_STAGING_DIR

# The hook that records a trace, the example pages, and what one of them needs: nothing is fetched from
# elsewhere when they are opened.
place_examples() {
  local reveal=$site/examples/reveal.js
  cp -r www/examples hook "$site/"
  # Only the slides need it: `trunk serve` goes without npm.
  [ -d node_modules/reveal.js ] || return 0
  mkdir -p "$reveal"
  cp node_modules/reveal.js/dist/reveal.css node_modules/reveal.js/LICENSE "$reveal"
  # Under a name whose type every host knows.
  cp node_modules/reveal.js/dist/reveal.mjs "$reveal/reveal.js"
}

# Concatenates the style sheets into the bundles that www/styles/bundles.txt lists.
join_sheets() {
  local line bundle
  while read -r line || [ -n "$line" ]; do
    case $line in
      '' | '#'*) ;;
      '['*']')
        bundle=$site/${line//[][]/}
        mkdir -p "${bundle%/*}"
        : >"$bundle"
        ;;
      *) cat "www/styles/$line" >>"$bundle" ;;
    esac
  done <www/styles/bundles.txt
}

# What makes it smaller, quicker to load and complete.
finish() {
  local program=${CARGO_TARGET_DIR:-target}/wasm32-unknown-unknown/wasm-release/raftglass.wasm features="page"
  if grep -q __wasm_split "$program"; then
    features="split"
    node tools/site/split.mjs "$site" "$program"
  fi
  node tools/site/sheets.mjs "$site"
  node tools/site/minify.mjs "$site"
  node tools/site/licences.mjs "$features" "$site/LICENSES.txt"
  node tools/site/write-raft.mjs "$site"
  cp LICENSE-* "$site/"
  node tools/site/offline.mjs "$site"
  node tools/site/single-file.mjs "$site"
}

join_sheets
cp -r www/questions www/lessons www/challenges www/traces www/single_file "$site/"
rm "$site/single_file/page.html"
if [ "$TRUNK_PROFILE" = release ]; then
  [ -d node_modules/binaryen ] || {
    echo "The site is finished by packages of npm. Install them and try again: ./dev setup" >&2
    exit 1
  }
  finish
elif [ -d node_modules/quickjs-emscripten-core ]; then
  # `trunk serve` goes without npm, and without *Write Raft* and *Save as a web page* then.
  node tools/site/write-raft.mjs "$site"
  node tools/site/single-file.mjs "$site" --manifest
fi
place_examples
