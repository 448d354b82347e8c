// Traces that the Go hook wrote: in release 0.4.0 with packed lists and saved state, and in 0.5.0 with instances and snapshots.
// Each test in them is named after its mistake.

import assert from "node:assert/strict";
import { test } from "node:test";
import { readTrace } from "../api/package.mjs";
import { text } from "./harness/outcome.mjs";

const { tests } = readTrace(await text("hook.trace"));

/** Returns the entries of term 1 with the commands `first` to `last`. */
const entries = (first, last) => Array.from({ length: last - first + 1 }, (_, offset) => `1:${first + offset}`);

test("packed lists expand to their entries", () => {
  const calls = tests[0].events.filter(({ kind }) => kind === "AppendEntries");
  assert.deepEqual(calls.map((call) => [call.from, call.server, call.entries.map(({ term, command }) => `${term}:${command}`)]), [
    ["S1", "S0", entries(101, 116)],
    ["S1", "S2", entries(101, 118)],
    ["S1", "S0", entries(103, 118)],
  ]);
});

test("saved state reveals each mistake at its line", () => {
  assert.deepEqual(tests.map(({ name, outcome, first }) => [name, outcome, first?.line]), [
    ["correct", "ok", undefined],
    ["unsaved vote", "wrong", 28],
    ["unsaved entry", "wrong", 44],
  ]);
});

test("instances and snapshot hashes reveal each mistake at its line", async () => {
  const trace = readTrace(await text("hook_snapshots.trace"));
  assert.deepEqual(Object.entries(trace.skipped).filter(([, count]) => count > 0), []);
  assert.deepEqual(trace.tests.map(({ name, outcome, first }) => [name, outcome, first?.line]), [
    // Here index 3 also follows a restart from a snapshot of index 1, but the crashed instance applies it.
    ["correct", "ok", undefined],
    ["bytes of another snapshot", "wrong", 39],
    ["erased snapshot", "wrong", 59],
    ["restart skips a command", "wrong", 79],
    ["failure", "failed", undefined],
    ["panic", "failed", undefined],
  ]);
});
