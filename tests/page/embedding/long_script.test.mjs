// An inline script that is too long for a URL, on a web server that limits the length of requests.

import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { showsStep } from "../harness/course-pages.mjs";
import { openAt } from "../harness/host.mjs";
import { serve } from "../harness/server.mjs";
import { press } from "../harness/tasks.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** The default limit of nginx. */
const MAX_REQUEST_BYTES = 8_192;

const SHORT = `raftglass servers=3
elect S1
> 第一步: 1 + 1 & 100% #1.
? Who leads?
+ S1
- S2
> Last.`;
const LONG = `${SHORT}\n// ${"注释".repeat(500)}`;

/**
 * Opens a page with an inline script. `files` has the page, which the test may change.
 * @param {import("node:test").TestContext} t
 * @param {string} script
 * @param {string} attributes
 */
async function open(t, script, attributes = "") {
  const files = { "page.html": "" };
  const respondInstead = (/** @type {string} */ file, /** @type {import("node:http").IncomingMessage} */ request) => {
    if (String(request.url).length > MAX_REQUEST_BYTES) return { status: 414 };
    return file === "page.html" && { headers: { "content-type": "text/html" }, body: files[file] };
  };
  const server = await serve({ policy: null, headers: { "access-control-allow-origin": "*" }, respondInstead });
  files["page.html"] = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
    <script type="module" src="${server.url}embed.js"></script>
    <raft-glass ${attributes}><script type="text/raft">\n${script}\n</script></raft-glass>`;
  return { ...await openAt(t, `${server.url}page.html`, { servers: [server] }), files };
}

/**
 * Returns the element's `address`, and the URL of its frame.
 * @param {Page} page
 */
async function addresses(page) {
  const address = await page.locator("raft-glass").evaluate((element) => element.address);
  return { address, src: await page.locator("iframe").getAttribute("src") };
}

test("a long script runs like a short one, but is not in the frame's URL and has no link to the full page", async (t) => {
  for (const script of [SHORT, LONG]) {
    const { page, frameOf } = await open(t, script);
    const frame = await frameOf("raft-glass");
    const { address, src } = await addresses(page);
    assert.equal(new URL(address).searchParams.get("script"), script);
    assert.equal(src, script === SHORT ? address : address.replace(/&script=.*/, ""));
    await showsStep(frame, /第一步: 1 \+ 1 & 100% #1\./);
    assert.equal(await frame.locator("a.whole").count(), script === SHORT ? 1 : 0);
  }
});

test("the limit counts the characters that the browser encodes, and not the fragment", async (t) => {
  const quoted = await open(t, `${SHORT}\n// ${"'".repeat(3_000)}`);
  await showsStep(await quoted.frameOf("raft-glass"), /1 of 3/);

  const { page, frameOf } = await open(t, SHORT, `run="${"a".repeat(9_000)}"`);
  await frameOf("raft-glass");
  const { address, src } = await addresses(page);
  assert.equal(src, address);
});

test("progress survives a reload, a move of the element, and the script's growth beyond the limit", async (t) => {
  const { page, frameOf, files } = await open(t, SHORT, 'id="quiz" persist="named"');
  await press(await frameOf("raft-glass"), "Next");
  await showsStep(await frameOf("raft-glass"), /2 of 3/);
  files["page.html"] = files["page.html"].replace(SHORT, LONG);
  await page.reload();
  await showsStep(await frameOf("raft-glass"), /2 of 3/);
  const keepsFrame = await page.locator("raft-glass").evaluate((element) => {
    const frame = element.shadowRoot.querySelector("iframe");
    document.body.append(element);
    return frame.isConnected;
  });
  assert.ok(keepsFrame);
  await press(await frameOf("raft-glass"), "S1");
  await showsStep(await frameOf("raft-glass"), /3 of 3/);
  await page.reload();
  await showsStep(await frameOf("raft-glass"), /3 of 3/);
});

test("a long script works in a page that is opened from disk", async (t) => {
  const { page, frameOf, files } = await open(t, LONG);
  const folder = await mkdtemp(join(tmpdir(), "raftglass-long-script-"));
  t.after(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, "page.html"), files["page.html"]);
  await showsStep(await frameOf("raft-glass"), /1 of 3/);
  await page.goto(pathToFileURL(join(folder, "page.html")).href);
  await showsStep(await frameOf("raft-glass"), /1 of 3/);
});
