// The layout check: no text or control overlaps another, is cut off, or cannot be scrolled to, and the page does not
// scroll sideways. layout-exceptions.mjs lists what is intended, and layout-walk.mjs applies the check to every step of a task.

import { rendered } from "./activity.mjs";
import { browserFrames } from "./frames.mjs";
import { EXCEPTIONS } from "./layout-exceptions.mjs";
import { findFaults } from "./layout-faults.mjs";

/** @typedef {import("playwright-core").Page | import("playwright-core").Frame} Target */

/** A phone with its browser's bars, a small one, one held sideways, and a small laptop. */
export const SIZES = [[390, 664], [360, 560], [750, 340], [1366, 625]].map(([width, height]) => ({ width, height }));

/**
 * Returns the faults of the page's layout, once it is rendered. It skips to the end of all animations.
 * @param {Target} target
 */
export async function layoutFaults(target) {
  await rendered(target);
  await target.evaluate(() => {
    for (const animation of document.getAnimations()) {
      if (Number.isFinite(animation.effect.getComputedTiming().endTime)) animation.finish();
    }
  });
  return target.evaluate(findFaults, EXCEPTIONS);
}

/**
 * Returns the faults in each of `SIZES`, and leaves the window at the first.
 * @param {import("playwright-core").Page} page
 */
export async function faultsInAllSizes(page) {
  const faults = [];
  for (const size of SIZES.toReversed()) {
    await page.setViewportSize(size);
    faults.push(...(await layoutFaults(page)).map((fault) => `${size.width}×${size.height}: ${fault}`));
  }
  return faults;
}

/**
 * Runs in the page. Returns the texts of the matching elements that are outside the window, clipped or covered.
 * @param {string} selector
 */
export function findOutOfSight(selector) {
  const isInSight = (/** @type {Element} */ element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const corners = [left + 4, right - 4].flatMap((x) => [[x, top + 4], [x, bottom - 4]]);
    return corners.every(([x, y]) => element.contains(document.elementFromPoint(x, y)));
  };
  const parts = [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility());
  return parts.filter((element) => !isInSight(element)).map((element) => element.textContent || element.ariaLabel);
}

/**
 * Returns the texts of the matching elements that the reader cannot see without scrolling.
 * @param {Target} target
 * @param {string} selector
 */
export async function outOfSight(target, selector) {
  await browserFrames(target, 2);
  return target.evaluate(findOutOfSight, selector);
}
