// What a test round prints.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { Machine } from "./machine.mjs";

const PASSES = "test sim::passes ... ok <0.100s>\n".repeat(500);

/** Runs `./dev test` with a single step, which prints `log` and exits with `status`. */
async function runRound(t, log, status, words = "") {
  const machine = new Machine(t);
  const result = await machine.run(`
    FIRST_STEPS=(native)
    need_system_packages() { :; }
    run_native() { echo "$LOG"; return ${status}; }
    test_all ${words}`, { LOG: log, CARGO_TARGET_DIR: machine.home });
  return { ...result, logs: machine.path("test-logs") };
}

test("a passing round prints its counts, and names the full log", async (t) => {
  const log = `${PASSES}test result: ok. 500 passed; 0 failed`;
  const { status, output, last, logs } = await runRound(t, log, 0);
  assert.deepEqual([status, last], [0, "500 passed, 0 failed"]);
  assert.ok(output.split("\n").length < 20, output);
  assert.ok(output.includes(logs));
  assert.equal(readFileSync(`${logs}/native.log`, "utf8"), `${log}\n`);
});

test("a failure is printed whole, without the tests that passed", async (t) => {
  const failure = `---- sim::fails stdout ----\n${"a line of the run\n\n".repeat(300)}seed 7\n`;
  const { status, output, last } = await runRound(t, `${PASSES}${failure}test result: FAILED. 500 passed; 1 failed`, 101);
  assert.deepEqual([status, last], [1, "500 passed, 1 failed"]);
  assert.ok(output.includes(failure));
  assert.doesNotMatch(output, /\.\.\. ok/);
});

test("a step that does not compile prints the error", async (t) => {
  const { status, output } = await runRound(t, "    Building [=> ] 1/9: a\rerror[E0425]: cannot find value", 101);
  assert.equal(status, 1);
  assert.match(output, /^error\[E0425\]/m);
});

test("a named step prints all its output", async (t) => {
  const { output } = await runRound(t, `${PASSES}test result: ok. 500 passed; 0 failed`, 0, "native");
  assert.ok(output.includes(PASSES));
});

test("where WebKit cannot be installed, its step is reported as not run", async (t) => {
  for (const hasApt of [false, true]) {
    const machine = new Machine(t);
    machine.program("id", "echo 0");
    if (hasApt) machine.program("apt-get", "exit 100");
    const commands = "need_rust() { :; }; run_other() { :; }; round no in-webkit other";
    const { status, output, last } = await machine.run(commands, { CARGO_TARGET_DIR: machine.home });
    assert.deepEqual([status, last], [0, "1 passed, 0 failed"]);
    assert.match(output, /not run.*: in-webkit/);
  }
});
