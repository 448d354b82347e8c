// `./dev serve` and `./dev test` may start at the same time. Two runs of rustup, apt or npm would break each other.

import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { test } from "node:test";
import { Machine } from "./machine.mjs";

/** The script of an installer that fails beside another one, and does not finish before the file `proceed` exists. */
const installer = (effect) => `
  echo installing >>~/calls
  mkdir ~/busy || { : >~/proceed; exit 1; }
  until [ -e ~/proceed ]; do sleep 0.02; done
  ${effect}
  rm -r ~/busy`;

/** Starts `second` while the installer of `first` runs, and lets that one finish as soon as `second` waits for it. */
const together = (machine, first, second) => machine.run(`
  ${first} &
  until [ -d ~/busy ]; do sleep 0.02; done
  say() { case $1 in *Waiting*) : >~/proceed ;; esac; }
  ${second}
  wait $!`);

function withRustup(t) {
  const machine = new Machine(t);
  machine.program("cc", "");
  machine.program("cargo", '[ "$1" != clippy ] || [ -e ~/component ]');
  machine.program("rustc", 'echo "$HOME"');
  machine.program("rustup", `case $1 in
    which) echo "$HOME/bin/rustc" ;;
    target) ${installer(": >~/libstd-0.rlib")} ;;
    component) ${installer(": >~/component")} ;;
  esac`);
  return machine;
}

test("two commands add the wasm32 target once", async (t) => {
  const machine = withRustup(t);
  const { status, output } = await together(machine, "need_wasm", "need_wasm");
  assert.deepEqual([status, machine.calls.length], [0, 1], output);
});

test("rustup adds a component after another command's target", async (t) => {
  const machine = withRustup(t);
  const { status, output } = await together(machine, "need_wasm", "need_checkers");
  assert.deepEqual([status, machine.calls.length], [0, 2], output);
});

test("apt installs a package after another command's package", async (t) => {
  const machine = new Machine(t);
  machine.program("id", "echo 0");
  machine.program("apt-get", `[ "$1" != update ] || exit 0; ${installer("")}`);
  const { status, output } = await together(machine, "need_shellcheck", "need_python");
  assert.deepEqual([status, machine.calls.length], [0, 2], output);
});

for (const [first, second, installations] of [["need_page_modules", "need_node_modules", 2], ["need_node_modules", "need_page_modules", 1]]) {
  test(`${second} during ${first} leaves all npm packages installed`, async (t) => {
    const machine = new Machine(t);
    cpSync("tools/package-lock.json", machine.path("tools/package-lock.json"));
    machine.program("npm", installer(`mkdir -p tools/node_modules/esbuild
      case "$*" in *--include=dev*) mkdir tools/node_modules/playwright-core ;; esac`));
    const { status, output } = await together(machine, `cd ~; ${first}`, `${second}; has_node_modules playwright-core`);
    assert.deepEqual([status, machine.calls.length], [0, installations], output);
  });
}

test("an installation keeps its lock after its command has been killed", async (t) => {
  const machine = withRustup(t);
  const { status, output } = await together(machine, '"$BASH" -c "$(declare -f; declare -p CACHE WASM); need_wasm; :"', "kill -KILL $!; wait $! || need_wasm; exit");
  assert.deepEqual([status, machine.calls.length], [0, 1], output);
});

test("npm needs no writable cache", async (t) => {
  const machine = new Machine(t);
  cpSync("tools/package-lock.json", machine.path("tools/package-lock.json"));
  machine.program("npm", "mkdir -p tools/node_modules/esbuild");
  const { status, output } = await machine.run("cd ~; need_page_modules; has_page_modules", { XDG_CACHE_HOME: machine.path("calls") });
  assert.equal(status, 0, output);
});
