# What a release has: files in release/, and the release itself on GitHub.
# shellcheck shell=bash

# release [PART [TAG]]
release() {
  case "${1:-all} $#" in
    'all 0') release_site && release_program ;;
    'site 1') release_site ;;
    'program 1') release_program ;;
    'tag 2') check_tag "$2" ;;
    'publish 2') publish_release "$2" ;;
    *) give_up "./dev release makes the \`site\`, the \`program\` or both. \`tag TAG\` checks a tag, and \`publish TAG\` makes the release of a tag." ;;
  esac
}

# The page to unpack on any server, the single file, and the npm package: all as somebody gets them are tried before anybody does.
release_site() {
  need_wasm && need_chromium && build_page && build_api && pack_site
  say "Trying the unpacked page and the installed package."
  try_site || give_up "What is in release/ does not work; the message is above."
  tell_release
}

pack_site() {
  need_node_modules
  mkdir -p release
  rm -f release/raftglass-*.tgz release/raftglass-*-site.zip
  cp dist/raftglass.html release/ &&
    node tools/release/zip.mjs "release/raftglass-$(version)-site.zip" dist raftglass &&
    npm pack --silent --pack-destination release ./dist/api >/dev/null
}

try_site() {
  node --test --test-reporter=spec tests/tools/release/*.test.mjs
}

# The program for this machine, with the page in it, which `release_site` has made here or elsewhere.
release_program() {
  need_rust && need_node_modules
  [ -f dist/index.html ] || give_up "The program takes the page from dist/, which is not there. Build it first:" "./dev build page"
  local name folder program
  name=raftglass-$(version)-$(machine_name)
  folder=$(target_folder)/$name
  program=$(target_folder)/release/raftglass
  [ "${OS-}" != Windows_NT ] || program=$program.exe
  say "Building the program for this machine: about 2 minutes."
  cargo build --quiet --locked --release --features serve --bin raftglass ||
    give_up "The program could not be built; the compiler's message is above."
  if [ "${OS-}" = Windows_NT ] && imports_c_runtime "$program"; then
    give_up "The program needs the Visual C++ runtime, which Windows lacks. Unset RUSTFLAGS: it overrides .cargo/config.toml."
  fi
  mkdir -p "$folder" release
  cp "$program" LICENSE-* "$folder"
  node tools/site/licences.mjs serve "$folder/LICENSES.txt" "$(host_machine)"
  try_program "$folder/$(basename "$program")" || give_up "The program does not do what it should; see above."
  node tools/release/zip.mjs "release/$name.zip" "$folder" "$name"
  rm -r "$folder"
  tell_release
}

# It runs a script, tests a Raft, and has the page, without which it could pack no lesson.
try_program() {
  "$1" run tests/fixtures/scripts/figure_8.raft && "$1" lab elections -- node tests/fixtures/programs/raft.js &&
    "$1" scorm figure-8 -o "$1.zip" && rm "$1.zip"
}

# Succeeds if a Windows program imports the Visual C++ runtime. Build machines have it, so running the program does not show this.
imports_c_runtime() {
  LC_ALL=C grep -aiqE 'vcruntime[0-9_]+d?\.dll' "$1"
}

version() {
  sed -n '/^version = /{s/^version = "\(.*\)"$/\1/p;q;}' Cargo.toml
}

# This machine, as people call it.
machine_name() {
  local machine
  machine=$(host_machine)
  case $machine in
    *-apple-*) echo "macos-${machine%%-*}" ;;
    *-windows-*) echo "windows-${machine%%-*}" ;;
    *) echo "linux-${machine%%-*}" ;;
  esac
}

tell_release() {
  say "In release/:"
  (cd release && du -h -- *)
}

check_tag() {
  [ "$1" = "v$(version)" ] || give_up "The tag is $1, but the version in Cargo.toml is $(version). Set the version, or use the tag v$(version)."
}

# The files come with the release: where releases are immutable, none can be added later. For a tag that was made on GitHub's page
# of releases, the release is there already.
publish_release() {
  check_tag "$1"
  local file
  for file in "raftglass-$(version)"{-linux-x86_64.zip,-site.zip,.tgz} raftglass.html; do
    [ -f "release/$file" ] || give_up "release/$file is missing, so nothing was published. \`./dev release\` builds it on Linux."
  done
  has gh || give_up "GitHub's command line is missing: https://cli.github.com"
  if gh release view "$1" >/dev/null 2>&1; then
    gh release upload "$1" --clobber release/* ||
      give_up "The files could not be added to the release $1; the message is above." \
        "Where releases are immutable, push a new tag instead of publishing a release on GitHub's page."
  else
    gh release create "$1" --verify-tag --generate-notes release/* || give_up "The release $1 could not be made; the message is above."
  fi
}
