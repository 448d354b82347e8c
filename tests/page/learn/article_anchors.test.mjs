// The anchors of "Raft in ten minutes", to which other pages link.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { DIST } from "../harness/server.mjs";

const ANCHORS = "word typed one-server majority election who-may-win partition repair disk your-word reload pause limits lost-majority fsync".split(" ")
  .concat("first-cluster", "questions", "playground", "overlap", "two-majorities", "longest-log");

test("the article keeps its anchors", () => {
  for (const file of ["index.html", "zh.html"]) {
    const html = readFileSync(`${DIST}learn/raft/${file}`, "utf8");
    assert.deepEqual(ANCHORS.filter((id) => !html.includes(` id="${id}"`)), []);
  }
});
