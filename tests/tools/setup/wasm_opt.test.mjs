// Which wasm-opt ./dev chooses, and when its results are reused.

import assert from "node:assert/strict";
import { mkdirSync, readFileSync, utimesSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { Machine } from "./machine.mjs";

const VERSION = parseInt(JSON.parse(readFileSync("tools/package.json", "utf8")).devDependencies.binaryen);
const EMPTY_MODULE = Buffer.from("\0asm\x01\0\0\0");

/** Returns the origin that the chosen program prints after its version, or "npm". */
async function chosen(machine) {
  const { last } = await machine.run('need_wasm_opt; if [ -n "${WASM_OPT-}" ]; then "$WASM_OPT" --version; else echo npm; fi', {
    RAFTGLASS_RELEASES: pathToFileURL(machine.home).href,
  });
  return last.split(" ").at(-1);
}

function addConda(machine, version) {
  machine.program("wasm-opt", `echo wasm-opt version ${version} conda`, "conda/bin");
  machine.recorded("conda", 'until [ "$1" = --prefix ]; do shift; done; cp -R ~/conda "$2"');
}

test("the release comes first, with the library that it needs on macOS", async (t) => {
  const machine = new Machine(t);
  addConda(machine, VERSION);
  machine.program("wasm-opt", '. "${0%/*}/../lib/library"', "packed/binaryen/bin");
  machine.program("library", `echo wasm-opt version ${VERSION} released`, "packed/binaryen/lib");
  await machine.run(`
    archive=$(RELEASES=$HOME archive_of binaryen ${VERSION})
    mkdir -p "\${archive%/*}" && tar -czf "$archive" -C ~/packed binaryen && sha256 "$archive" >"$archive.sha256"`);
  assert.equal(await chosen(machine), "released");
  assert.deepEqual(machine.calls, []);
});

test("without the release, conda-forge's build is installed once", async (t) => {
  const machine = new Machine(t);
  addConda(machine, VERSION);
  assert.deepEqual([await chosen(machine), await chosen(machine)], ["conda", "conda"]);
  assert.match(machine.calls.join("\n"), new RegExp(`^conda create .* binaryen==${VERSION}$`));
});

test("an older native build is used while the latest cannot be downloaded", async (t) => {
  const machine = new Machine(t);
  addConda(machine, (await machine.run("echo $FALLBACK_BINARYEN_VERSION")).last);
  assert.equal(await chosen(machine), "conda");
  assert.match(machine.calls[0], new RegExp(`binaryen==${VERSION}$`));
});

test("npm's is the last resort, and no other version is used", async (t) => {
  const machine = new Machine(t);
  machine.program("wasm-opt", `echo wasm-opt version ${VERSION + 1} installed`);
  addConda(machine, VERSION + 1);
  assert.equal(await chosen(machine), "npm");
});

test("a failed download is tried again only after a day", async (t) => {
  const machine = new Machine(t);
  assert.equal(await chosen(machine), "npm");
  addConda(machine, VERSION);
  assert.equal(await chosen(machine), "npm");
  const yesterday = new Date(Date.now() - 25 * 3_600_000);
  utimesSync(machine.path(`.cache/raftglass/.failed-binaryen-${VERSION}`), yesterday, yesterday);
  assert.equal(await chosen(machine), "conda");
});

test("a result is reused only for the same version", async (t) => {
  const machine = new Machine(t);
  mkdirSync(machine.path("clone"));
  writeFileSync(machine.path("clone/in.wasm"), EMPTY_MODULE);
  machine.recorded("wasm-opt", 'if [ "$1" = --version ]; then echo "$VERSION"; else for last; do :; done; cp in.wasm "$last"; fi');
  const script = `import { optimize } from "${pathToFileURL("tools/site/wasm-opt.mjs")}"; await optimize("in.wasm", "out.wasm");`;
  const optimized = [];
  for (const version of ["1", "1", "2"]) {
    const { output } = await machine.run('cd ~/clone; node --input-type=module -e "$SCRIPT"', { SCRIPT: script, WASM_OPT: "wasm-opt", VERSION: version });
    assert.equal(output, "");
    optimized.push(machine.calls.filter((call) => call.includes("in.wasm")).length);
  }
  assert.deepEqual(optimized, [1, 1, 2]);
});
