// Measures how long the tests of *Write Raft* take with a correct Raft in JavaScript.

import { readFile } from "node:fs/promises";
import { TestsPanel } from "../../tests/page/harness/tests-panel.mjs";

/** @import { Browser, ViewportSize } from "playwright-core" */

const RAFT = await readFile(new URL("../../tests/fixtures/programs/raft.js", import.meta.url), "utf8");

/** The measured runs: the buttons to press, the text that ends the run, and the goal in milliseconds. */
const RUNS = [
  { name: "the election tests", buttons: ["Run part"], end: "3 of 21 tests passed", goal: 1000 },
  { name: "all 21 tests", buttons: ["Run all 21"], end: "21 of 21 tests passed", goal: 5000 },
  { name: "the safety part", buttons: [/^Safety/, "Run part"], end: "Safety: finished!" },
];

/**
 * Returns the processor time of all of the browser's processes so far, in milliseconds.
 * @param {Browser} browser
 */
async function processorTime(browser) {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  await session.detach();
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime * 1000, 0);
}

/**
 * Runs in the page. Resolves to the milliseconds from the next click until the panel shows the text `end`.
 * @param {Element} panel
 * @param {string} end
 */
function startStopwatch(panel, end) {
  let start = 0;
  panel.addEventListener("click", (event) => (start = event.timeStamp), { capture: true });
  /** @type {Promise<number>} */
  const elapsed = new Promise((resolve) => {
    new MutationObserver(() => panel.textContent?.includes(end) && resolve(performance.now() - start))
      .observe(panel, { subtree: true, childList: true, characterData: true });
  });
  return { elapsed };
}

/**
 * Measures each run on a new page, from pressing its button until its tests have passed. Times are in milliseconds.
 * @param {Browser} browser
 * @param {string} address
 * @param {ViewportSize} viewport
 */
export async function measureTests(browser, address, viewport) {
  const results = [];
  for (const { name, buttons, end, goal } of RUNS) {
    const context = await browser.newContext({ viewport });
    try {
      const page = await context.newPage();
      await page.goto(new URL("?paused", address).href);
      const tests = await TestsPanel.open(page);
      await tests.setProgram(RAFT);
      // A student types for longer than the workers need to load.
      await page.locator(".tests[data-ready=true]").waitFor();
      const stopwatch = await tests.root.evaluateHandle(startStopwatch, end);
      const before = await processorTime(browser);
      await tests.click(...buttons);
      await tests.root.getByText(end).waitFor({ timeout: 120_000 });
      const processor = (await processorTime(browser)) - before;
      results.push({ name, elapsed: await stopwatch.evaluate((/** @type {{ elapsed: number }} */ { elapsed }) => elapsed), processor, goal });
    } finally {
      await context.close();
    }
  }
  return results;
}
