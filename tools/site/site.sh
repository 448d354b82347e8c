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
  # `./dev build api` adds this example, with the module that it needs.
  rm "$site"/examples/api.*
  grep -v 'href="api.html"' www/examples/index.html >"$site/examples/index.html"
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

join_sheets
cp -r www/questions www/lessons www/challenges www/traces www/single_file "$site/"
rm "$site/single_file/"{page.html,loader.js}
mkdir -p "$site/learn" && cp -r www/learn/raft "$site/learn/" && cp www/icon.svg "$site/learn/raft/"
cp LICENSE-* "$site/"
place_examples
if [ "$TRUNK_PROFILE" = release ] && [ ! -d node_modules/binaryen ]; then
  echo "The site is finished by packages of npm. Install them and try again: ./dev setup" >&2
  exit 1
fi
# Without Node, `trunk serve` has no hashes, *Write Raft* or *Save as a web page*.
if [ "$TRUNK_PROFILE" = release ] || { [ -d node_modules/esbuild ] && command -v node >/dev/null; }; then
  node tools/site/finish.mjs "$site" "$TRUNK_PROFILE"
fi
