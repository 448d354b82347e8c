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

/** Runs `./dev test` with these words. Returns its result, with the builds, installations and test files in `calls`. */
async function runPageTests(t, words, variables = {}) {
  const machine = new Machine(t);
  const result = await machine.run(`
    for name in rust wasm build chromium node_modules; do eval "need_$name() { :; }"; done
    for name in run_build need_{pdftotext,venv,pandoc_and_jupyter,mkdocs,mdbook}; do eval "$name() { echo $name >>~/calls; }"; done
    page_tests() { printf '%s\\n' "$@" >>~/calls; echo "# pass 1"; }
    ${words}`, { CARGO_TARGET_DIR: machine.home, ...variables });
  return { ...result, calls: machine.calls };
}

test("one page test runs after the build, with only the tools that it needs", async (t) => {
  const [paused, mkdocs] = ["tests/page/stage/paused.test.mjs", "./tests/page/embedding/figure_mkdocs.test.mjs"];
  assert.deepEqual((await runPageTests(t, `test_page_files ${paused}`)).calls, ["run_build", paused]);
  assert.deepEqual((await runPageTests(t, `test_page_files ${mkdocs}`)).calls, ["need_pdftotext", "need_venv", "run_build", "need_mkdocs", mkdocs]);
  for (const words of ["tests/page/stage/typo.test.mjs", "tests/page/stage", "paused.test.mjs", `native ${paused}`]) {
    const { status, output } = await new Machine(t).run(`./dev test ${words}`);
    assert.equal(status, 1);
    assert.match(output, /is no page test/);
  }
});

test("the quick round omits only the page tests in slow.txt, and needs no site generator", async (t) => {
  const [quick, long] = [await runPageTests(t, "test_all --quick page"), await runPageTests(t, "test_all page")];
  const slow = readFileSync("tests/page/slow.txt", "utf8").match(/^\S+/gm).map((file) => `tests/page/${file}`);
  const generators = ["need_venv", "need_pandoc_and_jupyter", "need_mkdocs", "need_mdbook"];
  assert.deepEqual(long.calls.filter((call) => !quick.calls.includes(call)).sort(), [...generators, ...slow].sort());
  assert.ok(quick.calls.includes("need_pdftotext"));
});

test("the main page tests and the others together are those of the quick round", async (t) => {
  const files = async (variables) => (await runPageTests(t, "test_all --quick page", variables)).calls.filter((call) => call.endsWith(".mjs"));
  const [main, others] = [await files({ RAFTGLASS_PAGE_TESTS: "main" }), await files({ RAFTGLASS_PAGE_TESTS: "others" })];
  assert.deepEqual(main.toSorted(), readFileSync("tests/page/main.txt", "utf8").match(/^.+/gm).map((file) => `tests/page/${file}`).sort());
  assert.deepEqual([...main, ...others].sort(), (await files()).sort());
});

test("CI runs the other page tests if there is time, and otherwise says that it has not", async (t) => {
  const runCi = async (seconds, dev = "") => {
    const machine = new Machine(t);
    machine.program("dev", `echo "$* ($RAFTGLASS_PAGE_TESTS)" >>"$HOME/calls"; ${dev}`, ".");
    const result = await machine.run(`mkdir ~/.ci && cp .ci/run ~/.ci && SECONDS=${seconds} && . ~/.ci/run`);
    return { ...result, calls: machine.calls };
  };
  const always = ["test ()", "test --rest (main)"];
  const [fast, slow] = [await runCi(0), await runCi(3_600)];
  assert.deepEqual([fast.status, fast.calls, fast.output], [0, [...always, "test --quick page (others)"], ""]);
  assert.deepEqual([slow.status, slow.calls], [0, always]);
  assert.match(slow.last, /^Not run: /);
  assert.equal((await runCi(0, '[ "$RAFTGLASS_PAGE_TESTS" != others ]')).status, 1);
});
