#!/usr/bin/env bash
# `./dev serve` where the project has never been built: a clone of what is committed, an empty CARGO_HOME
# with its configuration, and the tools that are there. Passes when the page and its program are served.
set -euo pipefail
project=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
at=$(mktemp -d)
serving=''
trap '[ -z "$serving" ] || kill "$serving" 2>/dev/null || true; rm -rf "$at"' EXIT

git clone --quiet --depth 1 "file://$project" "$at/clone"
mkdir "$at/cargo"
cp "${CARGO_HOME:-$HOME/.cargo}"/config* "$at/cargo/" 2>/dev/null || true

unset CARGO_TARGET_DIR
port=$((20000 + RANDOM % 10000))
CARGO_HOME=$at/cargo "$at/clone/dev" serve "$port" >"$at/log" 2>&1 &
serving=$!
until grep -q "The page is at http://127.0.0.1:$port" "$at/log"; do
  kill -0 "$serving" 2>/dev/null || {
    cat "$at/log"
    exit 1
  }
  sleep 1
done

node --input-type=module - "http://127.0.0.1:$port/" <<'JS'
const page = process.argv[2];
const text = async (address) => (await fetch(new URL(address, page))).text();
const [, sheet, program] = (await text(page)).match(/data-css="([^"]+)".* data-wasm="([^"]+)"/);
if (/@import/.test(await text(sheet))) throw new Error(`${sheet} is not whole`);
const bytes = new Uint8Array(await (await fetch(new URL(program, page))).arrayBuffer());
if (!WebAssembly.validate(bytes)) throw new Error(`${program} is no program`);
console.log(`${program}: ${bytes.length} bytes`);
JS
