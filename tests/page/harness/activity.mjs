// Tells when a page has finished loading, rendering and laying out. The page reports its loading in `data-busy`. The rest
// is observed at its sources: the timers that split a long render into slices, and the events that follow a layout.

import { until } from "./soon.mjs";

/** @typedef {import("playwright-core").Page | import("playwright-core").Frame} Target */

/** Installs `pageActivity` in a document, before any of its scripts run. */
export function installActivity() {
  const { requestAnimationFrame, setTimeout, clearTimeout, ResizeObserver } = globalThis;
  /** Pending timers without a delay, and messages in a channel. The page uses them to split long work into slices. */
  const slices = new Set();
  /** Counts the occasions on which the page may have changed the document in response to its own work. */
  let occasions = 0;
  const count = () => (occasions += 1);

  globalThis.setTimeout = (callback, delay, ...args) => {
    if (delay > 0) return setTimeout(callback, delay, ...args);
    const id = setTimeout(() => {
      slices.delete(id);
      count();
      callback(...args);
    });
    slices.add(id);
    return id;
  };
  globalThis.clearTimeout = (id) => {
    slices.delete(id);
    clearTimeout(id);
  };
  globalThis.MessageChannel = class extends MessageChannel {
    constructor() {
      super();
      const post = this.port2.postMessage.bind(this.port2);
      this.port2.postMessage = (...args) => {
        slices.add(this);
        post(...args);
      };
      this.port1.addEventListener("message", () => {
        slices.delete(this);
        count();
      });
    }
  };
  globalThis.ResizeObserver = class extends ResizeObserver {
    constructor(callback) {
      super((...args) => {
        count();
        callback(...args);
      });
    }
  };
  for (const type of ["resize", "scroll"]) addEventListener(type, count, { capture: true });

  const nextTask = () => new Promise((resolve) => setTimeout(resolve));

  /** Waits for at most `limit` pending slices, since a background job may never end. Returns whether none is left. */
  async function runSlices(limit = 50) {
    for (let tasks = 0; slices.size > 0 && tasks < limit; tasks += 1) await nextTask();
    return slices.size === 0;
  }

  /** Returns what the page is loading, or which animation is still moving; null if there is none. */
  function unfinished() {
    const { busy, boot } = document.documentElement.dataset;
    if (boot === "loading" || (busy !== undefined && boot !== "panicked")) return "the page is busy";
    if (document.fonts.status === "loading") return "a font is loading";
    const ends = ({ playState, timeline, effect }) =>
      playState === "running" && timeline === document.timeline && Number.isFinite(effect.getComputedTiming().endTime);
    const moving = document.getAnimations().find(ends);
    return moving ? `${moving.effect.target.getAttribute("class")} is animated` : null;
  }

  /**
   * Lets the browser lay out and paint one frame. Returns null if the page had no work before it and got none from it, so
   * that the next frame would be the same. Otherwise, returns the reason. `completely` includes loads and animations.
   */
  async function pendingWork(completely) {
    if (!(await runSlices())) return "a job is running";
    const [before, reason] = [occasions, completely ? unfinished() : null];
    await new Promise(requestAnimationFrame);
    await nextTask();
    if (occasions !== before || slices.size > 0) return "the layout is changing";
    return completely ? (reason ?? unfinished()) : null;
  }

  globalThis.pageActivity = { runSlices, pendingWork };
}

/**
 * Observes all pages of a context and their iframes, which `rendered` and `settled` require.
 * @param {import("playwright-core").BrowserContext} context
 */
export function observeActivity(context) {
  return context.addInitScript(installActivity);
}

/** @type {(target: Target, completely: boolean, what: string) => Promise<unknown>} */
function finished(target, completely, what) {
  const pendingWork = () => target.evaluate((completely) => globalThis.pageActivity.pendingWork(completely), completely);
  return until(pendingWork, (work) => work === null, what);
}

/**
 * Waits until the page has rendered, laid out and painted the effects of all input so far. The cluster does not move.
 * @param {Target} target
 */
export async function rendered(target) {
  await finished(target, false, "the page to finish rendering");
}

/**
 * Like `rendered`, but also waits for the code and the run that the page is loading, and for the end of its animations.
 * @param {Target} target
 */
export async function settled(target) {
  await finished(target, true, "the page to finish loading and moving");
}
