#!/usr/bin/env bash
# trunk's hook (Trunk.toml): makes the site of what trunk has put into TRUNK_STAGING_DIR. With `--prepare`, it only
# installs the npm packages for that.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
site=$TRUNK_STAGING_DIR

for part in say progress cache setup npm; do
  # shellcheck source=/dev/null
  . "tools/dev/$part.sh"
done

if [ "${1-}" = --prepare ]; then
  if [ "$TRUNK_PROFILE" = release ]; then need_page_modules; else try_page_modules; fi
  exit
fi

# The hook that records a trace, the example pages, and what one of them needs: nothing is fetched from
# elsewhere when they are opened.
place_examples() {
  local reveal=$site/examples/reveal.js
  cp -R www/examples hook "$site/"
  # `./dev build api` adds this example, with the module that it needs.
  rm "$site"/examples/api.*
  grep -v 'href="api.html"' www/examples/index.html >"$site/examples/index.html"
  # Only the slides need it: `trunk serve` goes without npm.
  if ! has_page_modules; then
    rm "$site"/examples/slides.*
    grep -vE 'href="(api|slides).html"' www/examples/index.html >"$site/examples/index.html"
    return
  fi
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

# Deletes the copies of files that editors and file managers leave in the sources.
remove_stray_files() {
  find "$site" -mindepth 1 \( -name '.*' -o -name '*~' -o -name '#*#' -o -name '*.sw[op]' -o -name '*.bak' -o -name '*.orig' \
    -o -name '*.rej' -o -name '*.tmp' -o -name '*___jb_*' -o -name '*:Zone.Identifier' -o -iname Thumbs.db -o -iname desktop.ini \) \
    -prune -exec rm -rf {} +
}

# Reports the missing features in the terminal, and marks the page so that it reports them too.
report_missing_packages() {
  local remedy='Run `npm install`' page
  has_current_node || remedy="Install Node.js $MIN_NODE_VERSION or later, with npm"
  complain "This build lacks Write Raft, Save as a web page and the example slides, which need npm packages."
  complain "$remedy, and build again."
  page=$(sed 's/<html /&data-without-npm /' "$site/index.html")
  printf '%s\n' "$page" >"$site/index.html"
}

join_sheets
cp -R www/embedding www/questions www/lessons www/challenges www/traces www/single_file "$site/"
rm "$site/single_file/"{page.html,loader.js}
mkdir -p "$site/learn" && cp -R www/learn/raft "$site/learn/" && cp www/icon.svg www/learn/preload.js "$site/learn/raft/"
cp LICENSE-* "$site/"
place_examples
remove_stray_files
if [ "$TRUNK_PROFILE" = release ]; then
  find_target_folder
  node tools/site/finish.mjs "$site" release
elif has_page_modules; then
  node tools/site/finish.mjs "$site" debug
else
  report_missing_packages
fi
