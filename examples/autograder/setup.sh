#!/usr/bin/env bash
# Gradescope runs this once, when it builds the image. It needs Ubuntu 22.04 or later.
set -euo pipefail

# Remove the languages that your course does not use.
languages=(python javascript go rust java)

install_packages() {
  DEBIAN_FRONTEND=noninteractive apt-get install -y "$@"
}

# Ubuntu 22.04 has Node 12, which cannot parse the skeleton.
install_node() {
  if node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)' 2>/dev/null; then return; fi
  # The checksums are from SHASUMS256.txt, beside the download.
  local version=v26.10.0 architecture=x64 checksum=cb5c9ce9c80d7b8821e3a258543c71b939138cf17c74d5cc44bbe85d6dbc5ad8
  if [ "$(uname -m)" = aarch64 ]; then
    architecture=arm64 checksum=423a41bff8e2a2fa15e702fefe2919ef95823b2378744daccb8439302534b44f
  fi
  local name=node-$version-linux-$architecture
  # Node does not start without libatomic.
  install_packages ca-certificates curl libatomic1
  curl --fail --silent --show-error --location --retry 3 --output "$temporary/node.tar.gz" "https://nodejs.org/dist/$version/$name.tar.gz"
  echo "$checksum  $temporary/node.tar.gz" | sha256sum --check --quiet
  tar -xzf "$temporary/node.tar.gz" -C /usr/local/ --no-same-owner --strip-components=1 "$name/bin/node"
}

# Grades the unchanged skeleton of a language, which must run until it fails for lack of a leader.
check_skeleton() {
  local folder=$temporary/$1
  mkdir "$folder"
  (cd "$folder" && "$scripts/raftglass" lab --new "$1" >/dev/null)
  LC_ALL=C python3 "$scripts/gradescope.py" "$folder" InitialElection >"$folder.json"
  if grep -q 'no connected server became leader' "$folder.json"; then
    echo "The $1 skeleton runs."
    return
  fi
  echo "The $1 skeleton does not run on this image, so no submission in that language would get points:" >&2
  python3 -c 'import json, sys; results = json.load(sys.stdin); print(results.get("tests", [results])[0]["output"])' <"$folder.json" >&2
  echo "Install a newer version of $1 in setup.sh, or remove it from the languages there." >&2
  exit 1
}

# Fails the build if the binary is missing from the zip file, or is for another system.
scripts=$(realpath /autograder/source)
chmod +x "$scripts/raftglass"
"$scripts/raftglass" --version

temporary=$(mktemp -d)
trap 'rm -rf "$temporary"' EXIT

apt-get update
# The grader itself needs Python.
install_packages python3
for language in ${languages[@]+"${languages[@]}"}; do
  case $language in
    javascript) install_node ;;
    go) install_packages golang-go ;;
    rust) install_packages rustc ;;
    java) install_packages default-jdk-headless ;;
  esac
  check_skeleton "$language"
done
