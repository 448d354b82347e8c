// The tests that each round runs: here, in CI, and on GitHub.

import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { Machine } from "./machine.mjs";

/** Runs these shell commands with stand-ins for all tools, and returns the builds, installations and test programs. */
async function callsOf(t, commands) {
  const machine = new Machine(t);
  machine.recorded("cargo", 'echo "test result: ok. 1 passed; 0 failed"');
  machine.program("python3", "echo python3");
  machine.program("trunk", "");
  const { status, output } = await machine.run(`
    for name in fetch_crates need_{rust,wasm,build,serve,chromium,node,node_modules,go,java}; do eval "$name() { :; }"; done
    for name in run_build need_{pdftotext,venv,pandoc_and_jupyter,mkdocs,mdbook}; do eval "$name() { echo $name >>~/calls; }"; done
    page_tests() { printf '%s\\n' \${TEST_NAMES:+"only some tests of"} "$@" >>~/calls; echo "# pass 1"; }
    ${commands}`, { CARGO_TARGET_DIR: machine.home });
  assert.equal(status, 0, output);
  return machine.calls;
}

/** Returns the steps of `./dev test` with these arguments, without the build that several of them need. */
async function stepsOf(t, words) {
  const { last } = await new Machine(t).run(`round() { echo "\${*:2}"; }; test_all ${words}`);
  return last.split(" ").filter((step) => step !== "build");
}

/** Returns the entries of a slow.txt, each with the indented lines below it in `kept`. */
function listed(kind) {
  const entries = readFileSync(`tests/${kind}/slow.txt`, "utf8").matchAll(/^([^#\s]\S*) (\S+)(.*)((?:\n {2}.+)*)/gm);
  return [...entries].map(([, extent, name, reason, kept]) => ({ extent, name, reason, kept: kept.split("\n  ").slice(1) }));
}

const pageFiles = (calls) => calls.filter((call) => call.endsWith(".mjs"));

test("one page test runs after the build, with only the tools that it needs", async (t) => {
  const [paused, mkdocs] = ["tests/page/stage/paused.test.mjs", "./tests/page/embedding/figure_mkdocs.test.mjs"];
  assert.deepEqual(await callsOf(t, `test_page_files ${paused}`), ["run_build", paused]);
  assert.deepEqual(await callsOf(t, `test_page_files ${mkdocs}`), ["need_pdftotext", "need_venv", "run_build", "need_mkdocs", mkdocs]);
  for (const words of ["tests/page/stage/typo.test.mjs", "tests/page/stage", "paused.test.mjs", `native ${paused}`]) {
    const { status, output } = await new Machine(t).run(`./dev test ${words}`);
    assert.equal(status, 1);
    assert.match(output, /is no page test/);
  }
});

test("the steps app and page run each page test once", async (t) => {
  assert.deepEqual(pageFiles(await callsOf(t, "test_all app page")).sort(), globSync("tests/page/**/*.test.mjs").sort());
});

test("--rest omits only the page tests in slow.txt, and needs no site generator", async (t) => {
  const [rest, long] = [await callsOf(t, "test_all --rest page"), await callsOf(t, "test_all page")];
  const files = (extent) => listed("page").filter((entry) => entry.extent === extent).map(({ name }) => `tests/page/${name}`).sort();
  assert.deepEqual(pageFiles(long).filter((file) => !rest.includes(file)).sort(), files("skip"));
  assert.deepEqual(rest.slice(rest.indexOf("only some tests of") + 1), files("sample"));
  assert.deepEqual(rest.filter((call) => /venv|pandoc|mkdocs|mdbook/.test(call)), []);
  assert.ok(!long.includes("only some tests of"));
});

test("a file that is named runs whole, although CI samples it", async (t) => {
  const file = `tests/page/${listed("page").find(({ extent }) => extent === "sample").name}`;
  assert.deepEqual(await callsOf(t, `test_page_files ${file}`), ["run_build", file]);
});

test("each slow page test has a reason, and each sample names tests of its file", () => {
  for (const { extent, name, reason, kept } of listed("page")) {
    const source = readFileSync(`tests/page/${name}`, "utf8");
    assert.ok(reason, name);
    assert.equal(extent, kept.length > 0 ? "sample" : "skip", name);
    const titles = source.match(/^ *test\(.*/gm);
    for (const part of kept) assert.ok(titles.some((title) => new RegExp(part).test(title)), `${name} has no test "${part}"`);
  }
});

test("each slow native test exists, and has a reason", () => {
  const files = globSync(["crates/*/{src,tests}/**/*.rs", "tests/native/**/*.rs"]);
  const names = new Set(files.flatMap((file) => readFileSync(file, "utf8").match(/(?<=^ *(fn|mod) )\w+/gm)));
  for (const { extent, name, reason } of listed("native")) {
    assert.ok(["skip", "sample"].includes(extent) && reason && names.has(name.match(/\w+/g).at(-1)), name);
  }
});

test("the two rounds of CI run each native test program once", async (t) => {
  const calls = [...await callsOf(t, "FIRST_STEPS=(native); test_all"), ...await callsOf(t, "test_all --rest native")];
  const runs = calls.filter((call) => call.startsWith("cargo test") && !call.includes("--ignored")).join(" ");
  const manifests = globSync(["Cargo.toml", "crates/**/Cargo.toml"]).map((file) => readFileSync(file, "utf8")).join("");
  const programs = [...manifests.matchAll(/^\[\[test\]\]\nname = "(.*)"/gm)].map(([, name]) => `--test=${name}`);
  const expected = ["--doc", "--lib", ...programs.filter((program) => program !== "--test=web")];
  assert.deepEqual(runs.match(/--test=\w+|--lib|--doc/g).sort(), expected.sort());
  // Cargo would name such a program after its file.
  for (const file of globSync("crates/*/tests/*.rs")) {
    assert.match(readFileSync(file.replace(/tests\/.*/, "Cargo.toml"), "utf8"), /^autotests = false/m, file);
  }
});

test("a batch of page tests fails if any of its files does", async (t) => {
  for (const [second, expected] of [["", 0], ['throw new Error("planted")', 1]]) {
    const machine = new Machine(t);
    const { status, last } = await machine.run(`
      for number in {1..40}; do echo 'import { test } from "node:test"; test("passes", () => {});' >~/$number.mjs; done
      echo '${second}' >>~/2.mjs
      node() { echo 1; }; need_rust() { :; }; kind_of() { echo node; }; run_other() { page_tests ~/*.mjs; }
      round no other`, { CARGO_TARGET_DIR: machine.home });
    assert.deepEqual([status, last], [expected, `40 passed, ${expected} failed`]);
  }
});

test("CI runs both rounds on a machine of any speed, and fails if either does", async (t) => {
  for (const [failing, status, calls] of [["", 0, ["test", "test --rest"]], ["test", 1, ["test"]], ["test --rest", 1, ["test", "test --rest"]]]) {
    const machine = new Machine(t);
    machine.program("dev", `echo "$*" >>"$HOME/calls"; [ "$*" != "${failing}" ]`, ".");
    const result = await machine.run("mkdir ~/.ci && cp .ci/run ~/.ci && SECONDS=9000 && . ~/.ci/run");
    assert.deepEqual([result.status, machine.calls], [status, calls]);
  }
});

test("--rest has the Go hook on a machine without Go", async (t) => {
  assert.ok((await stepsOf(t, "--rest")).includes("hook"));
});

for (const [round, options] of [["ci", ["", "--rest"]], ["long", ["--all"]]]) {
  test(`GitHub's jobs of the round ${round} run each step once`, async (t) => {
    const workflow = readFileSync(".github/workflows/test.yml", "utf8");
    const jobs = [...workflow.matchAll(new RegExp(`^ +${round}: "?([^"\n]*)`, "gm"))].map(([, words]) => words);
    const steps = async (commands) => (await Promise.all(commands.map((words) => stepsOf(t, words)))).flat().sort();
    assert.deepEqual(await steps(jobs), await steps(options));
  });
}
