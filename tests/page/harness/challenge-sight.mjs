// Plays a challenge by touch, and finds what leaves the window or moves under the reader's finger.

import { settled } from "./activity.mjs";
import { withTestFonts } from "./fonts.mjs";
import { advanceUntil } from "./frames.mjs";
import { openCluster } from "./open.mjs";
import { SIZES, outOfSight } from "./layout.mjs";
import { card } from "./tasks.mjs";

/** @typedef {import("playwright-core").Page} Page */

const CARD_BUTTONS = ".stage-card :is(button, summary)";

/** @param {Page} page */
const scrollPosition = (page) => page.evaluate(() => scrollY);

/**
 * Opens a challenge on a phone, and returns its page once it waits for the reader.
 * @param {import("node:test").TestContext} t
 * @param {string} name
 */
export async function openChallenge(t, name) {
  const context = { viewport: SIZES[0], hasTouch: true };
  const { page, cluster } = await openCluster(t, { query: `?challenge=${name}&speed=10`, context, respondInstead: withTestFonts });
  await advanceUntil(card(page).locator(".goals"));
  await cluster.until(({ playing }) => !playing, "the challenge to wait for the reader");
  await settled(page);
  return page;
}

/**
 * Taps the middle of the first matching element. Unlike Playwright's own tap, this never scrolls.
 * @param {Page} page
 * @param {string} selector
 */
async function tap(page, selector) {
  const { x, y, width, height } = await page.locator(selector).first().boundingBox();
  await page.touchscreen.tap(x + width / 2, y + height / 2);
  await settled(page);
}

/**
 * Returns a fault for each matching server that is not wholly in the window.
 * @param {Page} page
 * @param {string} selector
 */
const hiddenServers = (page, selector) => page.locator(selector).evaluateAll((servers) => servers
  .filter((server) => server.getBoundingClientRect().top < -1 || server.getBoundingClientRect().bottom > innerHeight)
  .map((server) => `${server.dataset.server} is out of sight`));

/**
 * Returns what is out of sight when the challenge opens.
 * @param {Page} page
 */
export async function openingFaults(page) {
  return [...await hiddenServers(page, ".stage [data-server]"), ...await outOfSight(page, ".goals li, .deck .play")];
}

/**
 * Scrolls to the first hint's button, and takes all hints. Returns what is out of sight after each.
 * @param {Page} page
 */
export async function hintFaults(page) {
  const faults = [];
  await page.locator(".lesson-go").evaluate((buttons) => buttons.scrollIntoView({ block: "nearest" }));
  for (const next of ["Hint 2", "Hint 3", "Watch the solution"]) {
    await tap(page, ".lesson-go button");
    await card(page).getByRole("button", { name: next }).waitFor();
    const parts = await outOfSight(page, ".needed:last-child, .lesson-go button, .deck .play");
    faults.push(...parts.map((part) => `“${part}” is out of sight beside ${next}`));
  }
  return faults;
}

/**
 * Taps a control of the selection's card, and returns a fault if the page scrolls.
 * @param {Page} page
 * @param {string} selector
 */
async function pressFaults(page, selector) {
  const before = await scrollPosition(page);
  await tap(page, `.stage-card ${selector}`);
  const distance = await scrollPosition(page) - before;
  // The page scrolls to a result: the challenge is solved, or a puzzle can no longer be.
  const hasResult = await page.locator(".result-code, .lesson-says:has(.bad):not(:has(.hint))").count() > 0;
  return distance === 0 || hasResult ? [] : [`${selector} scrolls by ${distance} px`];
}

/**
 * Scrolls to the top, taps a server, presses its first action and undoes that. Returns the faults on the way.
 * @param {Page} page
 * @param {string} server such as `S3`
 */
export async function serverFaults(page, server) {
  const disc = `.stage [data-server="${server}"]`;
  await page.evaluate(() => scrollTo(0, 0));
  await tap(page, disc);
  await page.locator(".stage-card").getByRole("heading", { name: server }).waitFor();
  const faults = [...await hiddenServers(page, disc), ...await outOfSight(page, CARD_BUTTONS)];
  const [box, bar] = [await page.locator(".stage-card").boundingBox(), await page.locator(".deck").boundingBox()];
  const needless = Math.min(await scrollPosition(page), bar.y - box.y - box.height);
  if (needless > 2) faults.push(`the page scrolls ${needless} px further than the card needs`);
  faults.push(...await pressFaults(page, ".action-row button"));
  await card(page).getByText(/with 1 action|1 action so far/).waitFor();
  await page.keyboard.press("Control+z");
  await card(page).locator(".no-actions").waitFor({ state: "attached" });
  await settled(page);
  return faults.map((fault) => `${server}: ${fault}`);
}

/**
 * Opens the card of S1, then its other actions and its disk, and closes it. Returns the faults on the way.
 * @param {Page} page
 */
export async function cardFaults(page) {
  await page.keyboard.press("Escape");
  await page.locator(".stage-card").waitFor({ state: "detached" });
  await page.evaluate(() => scrollTo(0, 0));
  await tap(page, '.stage [data-server="S1"]');
  const faults = [];
  for (const control of ["summary", ".show-disk", "[aria-label=Close]"]) faults.push(...await pressFaults(page, control));
  await page.locator(".stage-card").waitFor({ state: "detached" });
  return faults;
}
