// The clock of the page under test. The page measures time by the timestamps of its animation frames. Here its animation
// loop receives frames only when a test requests them, so the cluster does not move between two lines of a test.

import { setTimeout as pause } from "node:timers/promises";
import { observeActivity } from "./activity.mjs";
import { PATIENCE, until } from "./soon.mjs";

/** @typedef {import("playwright-core").Page | import("playwright-core").Frame} Target */

/**
 * Default length of one advance, in milliseconds of page time. A running page refreshes its panels at this interval
 * (`PANELS_EVERY`), so they are up to date after each advance.
 */
export const STEP_MS = 120;

/** Default length of one frame, in milliseconds of page time. */
const FRAME_MS = 40;

/** Installs `frameClock` in a document, before any of its scripts run. */
function installFrameClock() {
  const { requestAnimationFrame, cancelAnimationFrame } = globalThis;
  const { runSlices } = globalThis.pageActivity;
  /** Pending requests of the animation loop. Their ids are negative, so they differ from those of the browser. */
  const requests = new Map();
  let lastId = 0;
  let now = 0;

  // Only the loop passes a closure from WebAssembly. Promise resolvers, the loader and Playwright get the browser's frames.
  const isLoop = (callback) => !String(callback).includes("[native code]") && new Error().stack.includes("wasm-function");

  globalThis.requestAnimationFrame = (callback) => {
    if (!isLoop(callback)) return requestAnimationFrame(callback);
    lastId -= 1;
    requests.set(lastId, callback);
    return lastId;
  };
  globalThis.cancelAnimationFrame = (id) => {
    if (!requests.delete(id)) cancelAnimationFrame(id);
  };

  /** Runs one frame. It yields to microtasks only, so no timer or network response can come between two frames. */
  async function runFrame(lengthMs) {
    now += lengthMs;
    const callbacks = [...requests.values()];
    requests.clear();
    for (const callback of callbacks) queueMicrotask(() => callback(now));
    // The first microtask runs the loop, and the second renders the result.
    await Promise.resolve();
    await Promise.resolve();
  }

  /** Advances by `ms`, or until the loop stops. Returns whether the loop was running. */
  async function advance(ms, frameMs = ms) {
    await runSlices();
    if (requests.size === 0) return false;
    // The loop counts no time for its first frame after a pause.
    await runFrame(0);
    for (let left = ms; left > 0 && requests.size > 0; left -= frameMs) await runFrame(Math.min(left, frameMs));
    await runSlices();
    return true;
  }

  globalThis.frameClock = { advance, now: () => now };
}

/**
 * Puts all pages of a context, and their iframes, under the control of the test's clock.
 * @param {import("playwright-core").BrowserContext} context
 */
export async function framesOnDemand(context) {
  await observeActivity(context);
  await context.addInitScript(installFrameClock);
}

/**
 * Returns an iframe, or a page and its iframes. One that has not started to load is omitted, since it would block `evaluate`.
 * @param {Target} target
 */
function documentsOf(target) {
  return "frames" in target ? target.frames().filter((frame) => /^(http|file)/.test(frame.url())) : [target];
}

/**
 * Advances the clock of an iframe, or of a page and all its iframes, and waits until the result is rendered.
 * Returns whether any animation loop was running. A page that runs in real time is not affected.
 * @param {Target} target
 * @param {number} ms page time; the cluster's virtual time advances by this times its speed
 * @param {number} frameMs length of each frame; the page counts at most 100 ms for one
 */
export async function advance(target, ms = STEP_MS, frameMs = FRAME_MS) {
  // A document that is being replaced has no clock to advance.
  const advanceOne = (frame) => frame.evaluate(([ms, frameMs]) => globalThis.frameClock?.advance(ms, frameMs), [ms, frameMs]).catch(() => false);
  return (await Promise.all(documentsOf(target).map(advanceOne))).some(Boolean);
}

/**
 * Returns a `meanwhile` function for `until` and `soon` that advances the clock by one step between two polls.
 * Its first call only finishes a pending render. The first poll may have come too early to see the effect of an input,
 * which one step could undo.
 * @param {Target} target
 */
export function passing(target) {
  let isRendered = false;
  return async () => {
    if (!isRendered) {
      isRendered = true;
      await Promise.allSettled(documentsOf(target).map((frame) => frame.evaluate(() => globalThis.pageActivity?.runSlices())));
    } else if (!(await advance(target))) {
      await pause(20);
    }
  };
}

/**
 * Like `locator.waitFor`, but advances the clock of the locator's page while it waits.
 * @param {import("playwright-core").Locator} locator
 * @param {{ state?: "visible" | "attached" | "detached" }} options
 */
export async function advanceUntil(locator, { state = "visible" } = {}) {
  const isPresent = async () => (state === "visible" ? locator.isVisible() : (await locator.count()) > 0);
  const expected = state !== "detached";
  await until(isPresent, (present) => present === expected, `${locator} to be ${state}`, PATIENCE, passing(locator.page()));
}

/**
 * Advances the clock until `promise` settles, and returns its result. For calls of a host page that take virtual time.
 * @template T
 * @param {Target} target
 * @param {Promise<T>} promise
 */
export async function advanceDuring(target, promise) {
  let settled = false;
  Promise.allSettled([promise]).then(() => (settled = true));
  await until(() => settled, Boolean, "a promise to settle", PATIENCE, passing(target));
  return promise;
}

/**
 * Waits until the browser has painted `count` frames. The cluster does not move.
 * @param {Target} target
 * @param {number} count
 */
export function browserFrames(target, count) {
  return target.evaluate(async (count) => {
    for (let frame = 0; frame < count; frame += 1) await new Promise(requestAnimationFrame);
  }, count);
}
