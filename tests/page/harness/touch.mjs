// Fingers on the page, as a touch screen tells the browser of them: it decides itself what scrolls, and what the page gets.

import { rendered } from "./activity.mjs";

/** What a page is opened with to have a phone's touch screen. */
export const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

/** How many steps a finger takes from one place to the next. */
const STEPS = 10;

/** Time for which the fingers rest before they are lifted, in seconds. Without it the browser starts a fling, which swallows the next tap. */
const REST_SECONDS = 0.2;

/**
 * Moves fingers along their ways, all at the same time, and lifts them. Each way is a list of places [x, y].
 * @param {import("playwright-core").Page} page
 * @param {...[number, number][]} ways
 */
export async function swipe(page, ...ways) {
  const screen = await page.context().newCDPSession(page);
  const tell = (type, touchPoints, timestamp) => screen.send("Input.dispatchTouchEvent", { type, touchPoints, timestamp });
  const at = (places) => places.map(([x, y], id) => ({ x, y, id }));
  await tell("touchStart", at(ways.map(([first]) => first)));
  for (let place = 1; place < ways[0].length; place += 1) {
    for (let step = 1; step <= STEPS; step += 1) {
      const between = (way, axis) => way[place - 1][axis] + ((way[place][axis] - way[place - 1][axis]) * step) / STEPS;
      await tell("touchMove", at(ways.map((way) => [between(way, 0), between(way, 1)])));
    }
  }
  await tell("touchEnd", [], Date.now() / 1000 + REST_SECONDS);
  await screen.detach();
}

/** Installs `tapClock` in a document. It sets the time and the count of each click that a tap causes. */
function installTapClock() {
  globalThis.tapClock = { intervalMs: 1_000 };
  let now = 0;
  addEventListener("click", (event) => {
    now += globalThis.tapClock.intervalMs;
    // Not all browsers count taps.
    if (event.pointerType === "touch") Object.defineProperty(event, "detail", { value: 1 });
    Object.defineProperty(event, "timeStamp", { value: now });
  }, { capture: true });
}

/**
 * Makes taps a second apart, as the page sees them. A test taps so fast that any two could be a double tap.
 * @param {import("playwright-core").BrowserContext} context
 */
export function separateTaps(context) {
  return context.addInitScript(installTapClock);
}

/**
 * Taps twice at the centre of a control, 150 ms apart as the page sees it, and lets the page render after each tap.
 * @param {import("playwright-core").Locator} control
 */
export async function doubleTap(control) {
  const page = control.page();
  await control.scrollIntoViewIfNeeded();
  const { x, y, width, height } = await control.boundingBox();
  for (const nextIntervalMs of [150, 1_000]) {
    await page.touchscreen.tap(x + width / 2, y + height / 2);
    await rendered(page);
    await page.evaluate((intervalMs) => (globalThis.tapClock.intervalMs = intervalMs), nextIntervalMs);
  }
}
