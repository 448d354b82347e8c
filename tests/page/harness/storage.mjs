// The browser's storage: filling it, listing its runs, and the offline copy of the page.

/** @typedef {import("playwright-core").Page} Page */

/**
 * Fills localStorage with another application's data, to the last character.
 * @param {Page} page
 */
export function fillStorage(page) {
  return page.evaluate(() => {
    let filler = "";
    for (let size = 1 << 23; size > 0; size >>= 1) {
      try {
        localStorage.setItem("filler", filler + "x".repeat(size));
        filler += "x".repeat(size);
      } catch {
        // Try half as much.
      }
    }
  });
}

/** @param {Page} page */
export function removeFiller(page) {
  return page.evaluate(() => localStorage.removeItem("filler"));
}

/**
 * Returns the sorted names of the runs in localStorage.
 * @param {Page} page
 * @returns {Promise<string[]>}
 */
export function storedRuns(page) {
  return page.evaluate(() => [...new Set(Object.keys(localStorage).flatMap((key) => key.match(/^raftglass\/1\/([^/]+)\//)?.[1] ?? []))].sort());
}

/**
 * Returns the banner of a run that is no longer saved.
 * @param {Page | import("playwright-core").Frame} page
 */
export const fullBanner = (page) => page.getByRole("alert").filter({ hasText: "this run is no longer saved" });

/**
 * Installs the offline copy now, which the page does after 15 seconds.
 * @param {Page} page
 */
export function installOfflineCopy(page) {
  return page.evaluate(async () => {
    await navigator.serviceWorker.register("./service-worker.js", { updateViaCache: "none" });
    await navigator.serviceWorker.ready;
  });
}
