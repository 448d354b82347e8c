// The cargo commands that `./dev check` and `./dev install` run.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Machine } from "./machine.mjs";

for (const file of ["crates/view/src/stage.rs", "crates/text/locales/zh-Hans.po", "src/lessons.rs", "Cargo.lock"]) {
  test(`after a change to ${file}, ./dev check compiles the web app`, async (t) => {
    const machine = new Machine(t);
    machine.program("git", "echo 1234567");
    machine.recorded("cargo");
    const { status, output } = await machine.run(`
      . tools/dev/changes.sh
      changed_files() { echo ${file}; }
      need_rust() { :; }
      need_system_packages() { :; }
      run_native() { echo "test result: ok. 1 passed; 0 failed"; }
      check`, { CARGO_TARGET_DIR: machine.home });
    assert.equal(status, 0, output);
    assert.match(machine.calls.join("\n"), /^cargo clippy .*--target wasm32-unknown-unknown .*--features page/m);
  });
}

test("./dev install uses its own profile, unless the user chooses one", async (t) => {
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
