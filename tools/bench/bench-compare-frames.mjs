// Measures the cost of a frame, and counts the frames of a page that should be idle.

import { Cluster, allCommitted } from "../../tests/page/harness/cluster.mjs";
import { PATIENCE, until } from "../../tests/page/harness/soon.mjs";

/** @import { Browser, Page } from "playwright-core" */

const SPEED = 0.02;
/** Time for lazy loading and transitions to end, in milliseconds. */
const SETTLE_MS = 1_500;

/**
 * Runs in the page: counts the browser's frames for a time.
 * @param {number} seconds
 */
async function countFrames(seconds) {
  const end = performance.now() + seconds * 1000;
  let frames = 0;
  for (; performance.now() < end; frames += 1) await new Promise(requestAnimationFrame);
  return frames;
}

/**
 * Returns the milliseconds of CPU time and the layouts per frame, on the default screen after the election.
 * @param {Page} page
 * @param {string} url
 * @param {{ seconds: number, servers?: number, entries?: number }} options
 */
export async function frameCost(page, url, { seconds, servers = 5, entries = 0 }) {
  await page.goto(`${url}?seed=1&servers=${servers}&speed=1`);
  const cluster = new Cluster(page);
  await cluster.leader();
  await page.locator(".tl-strip").waitFor();
  await cluster.proposeAll(Array.from({ length: entries }, (_, index) => `set x ${index}`));
  await cluster.until((/** @type {unknown} */ view) => allCommitted(view, entries + 1), `${entries} committed entries`, PATIENCE);
  await page.locator("#command").blur();
  const isSlow = (/** @type {{ speed: number }} */ view) => view.speed <= SPEED;
  await until(() => cluster.view(), isSlow, `speed ${SPEED}`, PATIENCE, () => page.keyboard.press("-"));
  await page.waitForTimeout(SETTLE_MS);

  const session = await page.context().newCDPSession(page);
  const system = await /** @type {Browser} */ (page.context().browser()).newBrowserCDPSession();
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  /** @returns {Promise<Record<string, number>>} */
  const read = async () => ({
    ...Object.fromEntries((await session.send("Performance.getMetrics")).metrics.map(({ name, value }) => [name, value])),
    all: (await system.send("SystemInfo.getProcessInfo")).processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0),
  });
  const before = await read();
  const frames = await page.evaluate(countFrames, seconds);
  const after = await read();
  const { playing, speed } = await cluster.view();
  if (!playing || speed !== SPEED) throw new Error(`the cluster did not play at speed ${SPEED}`);
  const perFrame = (/** @type {string} */ name) => (after[name] - before[name]) / frames;
  return { main: 1000 * perFrame("TaskDuration"), all: 1000 * perFrame("all"), layouts: perFrame("LayoutCount") };
}

/** Runs in the page: counts its requests for a frame during one second. */
async function countRequests() {
  const request = window.requestAnimationFrame;
  let count = 0;
  window.requestAnimationFrame = (callback) => {
    count += 1;
    return request(callback);
  };
  await new Promise((resolve) => setTimeout(resolve, 1000));
  window.requestAnimationFrame = request;
  return count;
}

/** Runs in the page. Headless Chromium never hides a tab, so this only tells the page that it is hidden. */
function simulateHiddenTab() {
  Object.defineProperties(document, { hidden: { value: true }, visibilityState: { value: "hidden" } });
  document.dispatchEvent(new Event("visibilitychange"));
}

/**
 * Returns the frames that a running cluster requests per second after it was paused, hidden or scrolled away.
 * @param {Page} page
 * @param {string} url
 * @param {"paused" | "hidden" | "scrolled"} state
 */
export async function idleFrames(page, url, state) {
  await page.goto(state === "scrolled" ? `${url}cluster.html` : `${url}?seed=1&speed=1`);
  const root = state === "scrolled" ? page.frameLocator("iframe") : page;
  await root.locator("[data-role=leader]").first().waitFor();
  const html = root.locator("html");
  if ((await html.evaluate(countRequests)) === 0) throw new Error(`the cluster did not run before it was ${state}`);
  if (state === "paused") await page.keyboard.press("k");
  else if (state === "hidden") await page.evaluate(simulateHiddenTab);
  else await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  await page.waitForTimeout(SETTLE_MS);
  return html.evaluate(countRequests);
}
