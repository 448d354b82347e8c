// The article's scripts in 0.6.0 to 0.9.0, which stored runs and result codes name.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { DIST } from "../page/harness/server.mjs";
import { cases, text } from "./harness/outcome.mjs";

test("the article's released scripts keep their URLs and contents", async () => {
  for (const [path, hash] of Object.entries(JSON.parse(await text("article_scripts.json")))) {
    assert.equal(createHash("sha256").update(readFileSync(DIST + path)).digest("hex"), hash, path);
  }
});

// Their wording may be corrected, so `figures.rs` runs the released copies.
test("the scripts in figures/ keep their URLs", async () => {
  for (const language of ["", "zh/"]) {
    const files = await cases(`figures/article/${language}`, /\.raft$/);
    assert.equal(files.length, 5);
    assert.deepEqual(files.map((file) => `learn/raft/figures/${language}${file}`).filter((path) => !existsSync(DIST + path)), []);
  }
});

test("the figure on the longest log keeps its goal", async () => {
  const conditions = (script) => [...script.matchAll(/^goal ".*?" when (.*)$/gm)].map(([, condition]) => condition);
  for (const file of ["longest-log.raft", "zh/longest-log.raft"]) {
    const released = conditions(await text(`figures/article/${file}`));
    assert.equal(released.length, 1);
    assert.deepEqual(conditions(readFileSync(`${DIST}learn/raft/figures/${file}`, "utf8")), released, file);
  }
});
