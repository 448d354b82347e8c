// The web app as one file on disk, and the pages that it saves.

import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { framesOnDemand } from "./frames.mjs";
import { bootState, browser } from "./open.mjs";
import { DIST } from "./server.mjs";
import { PATIENCE } from "./soon.mjs";

export const SINGLE_FILE = join(DIST, "raftglass.html");

/**
 * Creates a browser profile without a network. Returns a function that opens a file in a new tab of it. The test fails if a
 * page reports an error or requests anything.
 * @param {import("node:test").TestContext} t
 */
export async function offlineProfile(t) {
  const context = await (await browser()).newContext({ offline: true, viewport: { width: 1440, height: 900 } });
  context.setDefaultTimeout(PATIENCE);
  await framesOnDemand(context);
  /** @type {string[]} */
  const troubles = [];
  context.on("weberror", (error) => troubles.push(`exception: ${error.error().message}`));
  context.on("console", (message) => message.type() === "error" && troubles.push(`console: ${message.text()}`));
  context.on("request", (request) => {
    if (!request.isNavigationRequest() && !/^(blob|data):/.test(request.url())) troubles.push(`request: ${request.url()}`);
  });
  t.after(async () => {
    await context.close();
    assert.deepEqual(troubles, []);
  });
  return async (/** @type {string} */ file, query = "") => {
    const page = await context.newPage();
    await page.goto(pathToFileURL(file) + query);
    await bootState(page, "running");
    return page;
  };
}

/**
 * Creates a folder for the test's duration. Its name needs escaping in a URL.
 * @param {import("node:test").TestContext} t
 */
export async function temporaryFolder(t) {
  const folder = await mkdtemp(join(tmpdir(), "raftglass pages "));
  t.after(() => rm(folder, { recursive: true }));
  return folder;
}

/**
 * Presses a button of the open Share dialog, and returns the path of the file that it saves.
 * @param {import("node:test").TestContext} t
 * @param {import("playwright-core").Page} page
 */
export async function savePage(t, page, button = "Save as a web page") {
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: button }).click()]);
  const file = join(await temporaryFolder(t), download.suggestedFilename());
  await download.saveAs(file);
  return file;
}
