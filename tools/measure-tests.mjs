// Measures how long *Write Raft* takes for the lab's tests with a correct Raft in JavaScript.

import { fileURLToPath } from "node:url";
import { openWriteRaft } from "../tests/page/harness/write-raft.mjs";

/** @import { Browser, ViewportSize } from "playwright-core" */

const RAFT = fileURLToPath(new URL("../tests/programs/raft.js", import.meta.url));

/**
 * Milliseconds from pressing the button until all tests have passed.
 * @param {Browser} browser
 * @param {string} address
 * @param {ViewportSize} viewport
 */
export async function measureTests(browser, address, viewport) {
  const context = await browser.newContext({ viewport });
  try {
    const page = await context.newPage();
    await page.goto(new URL("?paused", address).href);
    const dialog = await openWriteRaft(page);
    await dialog.locator("input[type=file]").setInputFiles(RAFT);
    await page.waitForFunction(() => /** @type {HTMLTextAreaElement} */ (document.querySelector("code-editor textarea")).value.includes("class Raft"));
    const start = performance.now();
    await dialog.getByRole("button", { name: "Run the tests" }).click();
    await dialog.getByText("21 of 21 tests passed").waitFor({ timeout: 120_000 });
    return performance.now() - start;
  } finally {
    await context.close();
  }
}
