// Browsers differ in which requests reuse a preloaded response.

import assert from "node:assert/strict";
import { test } from "node:test";
import { serve } from "../page/harness/server.mjs";
import { openBrowser } from "./driver.mjs";

test("the article's figures share one download of each chunk, even without an HTTP cache", async (t) => {
  /** @type {string[]} */
  const requests = [];
  const server = await serve({ policy: { "frame-src": "'self'" }, respondInstead: (name) => void requests.push(name) });
  t.after(() => server.close());
  const { page } = await openBrowser(t);
  await page.goto(`${server.url}learn/raft/index.html`);
  await page.evaluate(async () => {
    for (const id of ["first-cluster", "your-word"]) await document.getElementById(id).state();
  });
  const chunks = requests.filter((name) => /^(chunk|split)_/.test(name));
  assert.ok(chunks.length > 0);
  assert.deepEqual(chunks, [...new Set(chunks)]);
});
