// Proof that a page has processed a late response. A test needs it before it asserts that the response had no effect.

import { rendered } from "./activity.mjs";
import { until } from "./soon.mjs";

/** Counts, in the page, the asynchronous operations that fetch, read or compile a file. */
function countLoads() {
  const loads = { started: 0, finished: 0 };
  globalThis.loads = loads;
  const operations = [
    [globalThis, ["fetch"]],
    [Response.prototype, ["text", "arrayBuffer"]],
    [Blob.prototype, ["text", "arrayBuffer"]],
    [WebAssembly, ["instantiate", "instantiateStreaming"]],
  ];
  for (const [owner, names] of operations) {
    for (const name of names) {
      const original = owner[name];
      owner[name] = function (...args) {
        loads.started += 1;
        return original.apply(this, args).finally(() => (loads.finished += 1));
      };
    }
  }
}

/**
 * Starts to track the loads of the current document. Returns a function that waits until at least one load has started,
 * all have finished, and the page has rendered the result.
 * @param {import("playwright-core").Page} page
 */
export async function trackLoads(page) {
  await page.evaluate(countLoads);
  const read = () => page.evaluate(() => globalThis.loads);
  // One load may start the next, so the count must stay the same while the page renders.
  const readTwice = async () => {
    const before = await read();
    await rendered(page);
    return [before, await read()];
  };
  return () => until(readTwice, ([before, after]) => before.finished > 0 && before.finished === after.started, "all loads to finish");
}
