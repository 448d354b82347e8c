// Inputs beyond the limits in docs/reference/limits.md are refused without blocking the page or growing its memory.

import assert from "node:assert/strict";
import { test } from "node:test";
import { advance, advanceUntil } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { openCluster, openPage } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";

const HOUR_US = 3_600_000_000;

/** Opens a `script-url` that the server answers with `response`, and returns the error that the page shows. */
async function scriptError(t, response) {
  const { page } = await openPage(t, { query: "?script-url=large.raft", respondInstead: (name) => name === "large.raft" && response });
  return page.locator("main.waiting .wrong").innerText();
}

test("the limit of a script-url is stated in bytes", async (t) => {
  assert.match(await scriptError(t, { body: `// ${"选".repeat(400_000)}` }), /larger than 1\s000\s000 bytes/);
});

test("a script-url whose announced length is too large is not downloaded", async (t) => {
  // The rest of the body never arrives.
  const response = { headers: { "content-type": "text/plain", "content-length": 1e9 }, body: "elect S1\n".repeat(1_000) };
  assert.match(await scriptError(t, response), /larger than 1\s000\s000 bytes/);
});

test("a challenge that never ends is refused", async (t) => {
  const body = 'raftglass servers=1\ngoal "A leader" when leader\nwait 100000000s';
  assert.match(await scriptError(t, { body }), /did not finish within 5\s000\s000 events/);
});

test("Next line advances a long wait by one hour", async (t) => {
  const script = encodeURIComponent("raftglass servers=1 heartbeat=60s\nwait 10000s");
  const { page, cluster } = await openCluster(t, { query: `?paused&script=${script}`, panels: true });
  const next = page.getByRole("button", { name: "Next line" });
  await next.click();
  await next.click();
  await cluster.until(({ timeUs }) => timeUs === HOUR_US, "one hour");
});

test("a URL with many problems gets 20 notices", async (t) => {
  const unknown = Array.from({ length: 500 }, (_, number) => `p${number}`);
  const { page } = await openCluster(t, { query: `?paused&${unknown.join("&")}` });
  await soon(() => page.getByRole("alert").count(), 20);
});

test("a pasted line that is larger than a file is refused", async (t) => {
  const { page } = await openCluster(t, { query: "?paused" });
  await page.evaluate(() => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text", `> ${"word ".repeat(900_000)}`);
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  });
  await page.getByRole("alert").filter({ hasText: "The limits are 4 MiB of text" }).waitFor();
});

test("a host's oversized text is not copied into the WebAssembly memory", async (t) => {
  const { page, context, frameOf } = await openHost(t, { body: '<iframe title="Raft" width="800" height="580"></iframe>' });
  await context.addInitScript(() => {
    const { get } = Object.getOwnPropertyDescriptor(WebAssembly.Memory.prototype, "buffer");
    Object.defineProperty(WebAssembly.Memory.prototype, "buffer", { get() { return get.call((globalThis.wasmMemory = this)); } });
  });
  const error = await page.evaluate(() => new Promise((resolve) => {
    const frame = document.querySelector("iframe");
    addEventListener("message", ({ data }) => data.call === 1 && resolve(data.error.message));
    const call = { raftglass: 1, call: 1, method: "run", lines: "x".repeat(40e6) };
    frame.addEventListener("load", () => frame.contentWindow.postMessage(call, "*"));
    frame.src = "index.html?embed&paused";
  }));
  assert.equal(error, "lines is longer than 100000 bytes");
  const bytes = await (await frameOf("body")).evaluate(() => globalThis.wasmMemory.buffer.byteLength);
  assert.ok(bytes < 20e6, `${bytes} bytes`);
});

test("a playing run stops at the limit in bytes, and says so", async (t) => {
  const setup = "raftglass servers=1 client-patience=1ms client-attempts=100000";
  const body = `${setup}\ncrash S1\nask c1 "set x ${"y".repeat(65_000)}"`;
  const { page, cluster } = await openCluster(t, {
    query: "?script-url=large.raft&speed=10",
    respondInstead: (name) => name === "large.raft" && { body },
  });
  await cluster.until(({ playing }) => !playing, "the end of the script");
  await cluster.play();
  await advanceUntil(page.getByRole("alert").filter({ hasText: "exceed 256 MiB" }));
  const { timeUs } = await cluster.view();
  await advance(page, 500);
  assert.equal((await cluster.view()).timeUs, timeUs);
  // The limit allows about 4,130 attempts.
  assert.ok(timeUs > 4_000_000 && timeUs < 4_400_000, `${timeUs} µs`);
});
