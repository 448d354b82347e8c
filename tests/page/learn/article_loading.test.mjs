// The order and number of the article's downloads before its first figure has buttons.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { openPage } from "../harness/open.mjs";
import { DIST, builtPath } from "../harness/server.mjs";
import { soon } from "../harness/soon.mjs";

/** @import { TestContext } from "node:test" */

/** @param {string} name */
const isChunk = (name) => /^(chunk|split)_/.test(name);

/**
 * Opens the article on a host that forbids caching, and records the requests. Only the first figure is near the viewport.
 * @param {TestContext} t
 * @param {string} file
 * @param {(name: string) => unknown} respond may delay or replace a response
 */
async function openArticle(t, file, respond, options = {}) {
  /** @type {string[]} */
  const requests = [];
  /** @param {string} name */
  const respondInstead = (name) => {
    requests.push(name);
    return respond(name);
  };
  const context = { viewport: { width: 1280, height: 400 } };
  const { page } = await openPage(t, { query: `learn/raft/${file}`, ready: null, policy: { "frame-src": "'self'" }, context, respondInstead, ...options });
  const button = page.frameLocator("#first-cluster iframe").locator(".verbs button").first();
  return { requests, button, chunks: () => requests.filter(isChunk).sort() };
}

for (const file of ["index.html", "zh.html"]) {
  test(`${file} requests exactly the first figure's chunks and styles, once, before the program has arrived`, async (t) => {
    const plain = await openArticle(t, file, (name) => name.endsWith("/preload.js") && { headers: { "content-type": "text/javascript" } });
    await plain.button.waitFor();
    const needed = [...new Set(plain.chunks())];

    let release = () => {};
    const released = new Promise((resolve) => { release = () => resolve(null); });
    const { requests, button, chunks } = await openArticle(t, file, (name) => name.endsWith("_bg.wasm") && released);
    await soon(chunks, needed);
    await soon(() => requests.includes(builtPath("later.css")), true);
    release();
    await button.waitFor();
    assert.deepEqual(requests, [...new Set(requests)]);
    assert.deepEqual(chunks(), needed);
  });
}

test("a figure fetches a chunk itself if the preload has failed", async (t) => {
  const chunk = builtPath("split_stage.wasm");
  const failures = [{ status: 503 }];
  const { requests, button } = await openArticle(t, "index.html", (name) => name === chunk && failures.pop(), { troublesExpected: true });
  await button.waitFor();
  assert.equal(requests.filter((name) => name === chunk).length, 2);
});

test("a figure ignores the chunks that a cached article of another version has preloaded", async (t) => {
  const html = readFileSync(`${DIST}learn/raft/index.html`, "utf8").replace(/-\w+\.wasm/g, "-OUTDATED.wasm");
  const emptyModule = "\0asm\x01\0\0\0";
  const { requests, button } = await openArticle(t, "index.html", (name) => {
    if (name === "learn/raft/index.html") return { headers: { "content-type": "text/html" }, body: html };
    return name.includes("OUTDATED") && { body: emptyModule };
  });
  await button.waitFor();
  assert.ok(requests.includes("split_stage-OUTDATED.wasm"));
  assert.ok(requests.includes(builtPath("split_stage.wasm")));
});

test("a reader without JavaScript downloads no chunk", async (t) => {
  const { chunks } = await openArticle(t, "index.html", () => null, { context: { javaScriptEnabled: false }, realTime: true });
  assert.deepEqual(chunks(), []);
});
