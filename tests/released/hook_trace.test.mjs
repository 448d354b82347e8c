// A trace that the Go hook of release 0.4.0 wrote, with packed lists and saved state. Each test in it is named after its mistake.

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
