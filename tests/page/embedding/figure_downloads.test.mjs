// What a page with several figures downloads from a host with ETags.

import assert from "node:assert/strict";
import { test } from "node:test";
import { startHost } from "../../../tools/bench/bench-compare-host.mjs";
import { openAt } from "../harness/host.mjs";
import { DIST } from "../harness/server.mjs";

test("eight figures that start together download each shared file once", async (t) => {
  const lessons = ["crashes", "figure-7", "figure-8", "first-election", "heartbeat", "no-op", "one-entry", "split-vote"];
  const body = lessons.map((lesson) => `<raft-glass loading="eager" lesson="${lesson}"></raft-glass>`).join("");
  const host = await startHost(DIST, { "host.html": body }, { brotli: false });
  const { page } = await openAt(t, `${host.url}host.html`, { servers: [host] });
  for (const figure of await page.locator("raft-glass").all()) {
    await figure.scrollIntoViewIfNeeded();
    await figure.frameLocator("iframe").locator(".lesson-card").waitFor();
  }
  // Each frame's URL has its own query, so the browser caches its index.html separately.
  const names = host.sent.map(({ name }) => name).filter((name) => name !== "index.html");
  assert.ok(names.some((name) => name.endsWith(".wasm")));
  assert.deepEqual(names.filter((name, index) => names.indexOf(name) !== index), []);
});
