// The programs that `./dev check`, `./dev install` and `./dev serve` run.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { Machine } from "./machine.mjs";

/** Returns whether `./dev check` compiles the web app after a change to these files. */
async function compilesWebApp(t, files) {
  const machine = new Machine(t);
  machine.program("git", "echo 1234567");
  machine.recorded("cargo");
  const { status, output } = await machine.run(`
    . tools/dev/changes.sh
    changed_files() { printf '%s\\n' ${files}; }
    need_rust() { :; }
    need_system_packages() { :; }
    run_native() { echo "test result: ok. 1 passed; 0 failed"; }
    check`, { CARGO_TARGET_DIR: machine.home });
  assert.equal(status, 0, output);
  return /^cargo clippy .*--target wasm32-unknown-unknown .*--features page/m.test(machine.calls.join("\n"));
}

test("./dev check compiles the web app after any change that can affect it", async (t) => {
  for (const file of ["crates/view/src/stage.rs", "crates/text/locales/zh-Hans.po", "src/lessons.rs", "tests/wasm/web.rs", "Cargo.lock"]) {
    assert.ok(await compilesWebApp(t, `README.md ${file}`), file);
  }
});

test("./dev check needs no wasm32 compiler for docs and other tests", async (t) => {
  assert.ok(!await compilesWebApp(t, "README.md docs/dev/tests.md tests/native/cli.rs crates/raft/tests/main.rs tests/page/a.test.mjs"));
});

test("./dev install uses its own profile, unless the user chooses one", async (t) => {
  assert.match(readFileSync("Cargo.toml", "utf8"), /^\[profile\.local-install\]$/m);
  for (const [options, expected] of [
    ["--root here", "--profile local-install --root here"],
    ["--debug", "--debug"],
    ["--profile release", "--profile release"],
    ["--profile=profiling", "--profile=profiling"],
  ]) {
    const machine = new Machine(t);
    machine.recorded("cargo");
    await machine.run(`. tools/dev/install.sh; build_page() { :; }; install_cli ${options}`);
    assert.deepEqual(machine.calls.map((call) => call.split("--force ")[1]), [expected]);
  }
});

test("./dev serve binds again only if the module, the options or the last result have changed", async (t) => {
  const machine = new Machine(t);
  machine.recorded("binder", "cd; grep -q valid app.wasm && mkdir -p out && cp app.wasm out/app_bg.wasm && echo glue >out/app.js");
  for (const [change, options, binds, status] of [
    ["echo valid 1 >app.wasm", "", true, 0],
    [":", "", false, 0],
    ["echo valid 2 >app.wasm", "", true, 0],
    ["echo other >out/app_bg.wasm", "", true, 0],
    ["rm -r out", "", true, 0],
    [":", "--debug", true, 0],
    [":", "--debug", false, 0],
    ["echo broken >app.wasm", "--debug", true, 1],
    [":", "--debug", true, 1],
  ]) {
    const before = machine.calls.length;
    const command = `(cd; ${change}); tools/dev/serve/wasm-bindgen "--out-dir=$HOME/out" ~/app.wasm ${options}`;
    const result = await machine.run(command, { WASM_BINDGEN: "binder" });
    assert.deepEqual([machine.calls.length > before, result.status], [binds, status], command);
  }
});
