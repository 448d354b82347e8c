#!/usr/bin/env bash
# Tools from releases: taken when the checksum holds and the program runs, else not. The releases are files here.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
at=$(mktemp -d)
trap 'rm -rf "$at"' EXIT
export RAFTGLASS_RELEASES=file://$at
# shellcheck source=/dev/null
for part in say prebuilt cache; do . "tools/dev/$part.sh"; done

# release CRATE VERSION SUM_ENDING TEXT FOLDER: an archive whose program, in that folder, says so.
release() {
  local archive program=${1%-cli}
  archive=$(archive_of "$1" "$2") archive=${archive#file://}
  rm -rf "$at/packed" "${archive%/*}"
  mkdir -p "$at/packed/$5" "${archive%/*}"
  printf '#!/bin/sh\necho %s\n' "$4" >"$at/packed/$5/$program"
  chmod +x "$at/packed/$5/$program"
  tar -czf "$archive" -C "$at/packed" .
  echo "$(sha256 "$archive")  somewhere/${archive##*/}" >"$archive.$3"
}

# expect taken|refused CRATE VERSION
expect() {
  local found=refused
  ! prebuilt "$2" "$3" "${2%-cli}" "$at/tool" 2>/dev/null || found=taken
  [ "$found" = "$1" ] || give_up "$2 $3 was $found, and should have been $1."
}

release trunk 1.2.3 sha256 "'trunk 1.2.3'" .
expect taken trunk 1.2.3
[ "$(ls "$at/tool/bin")" = trunk ]
expect refused trunk 1.2.4
release wasm-bindgen-cli 0.2.1 sha256sum "'wasm-bindgen 0.2.1 (abc)'" wasm-bindgen-0.2.1
expect taken wasm-bindgen-cli 0.2.1
release trunk 1.2.3 sha256 "'trunk 1.2.3'" .
archive=$(archive_of trunk 1.2.3)
sha256 /dev/null >"${archive#file://}.sha256"
expect refused trunk 1.2.3
release trunk 1.2.3 sha256 "'trunk 1.2.2'" .
expect refused trunk 1.2.3
RELEASES='' expect refused trunk 1.2.3
say "Releases are taken when they hold what they say."
