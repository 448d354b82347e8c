// The browser's storage: filling it, listing its runs, and the offline copy of the page.

/** @typedef {import("playwright-core").Page} Page */

/**
 * Fills localStorage with another application's data, to the last character.
 * @param {Page} page
 */
export function fillStorage(page) {
  return page.evaluate(() => {
    // The small sizes share a key, which is created first, so that no gap is left for lack of room for a key.
    localStorage.setItem("filler-1024", "");
    for (let size = 1 << 22; size > 0; size >>= 1) {
      const key = `filler-${Math.max(size, 1024)}`;
      try {
        localStorage.setItem(key, (localStorage.getItem(key) ?? "") + "x".repeat(size));
      } catch {
        // Try half as much.
      }
    }
  });
}

/** @param {Page} page */
export function removeFiller(page) {
  return page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith("filler-")).forEach((key) => localStorage.removeItem(key)));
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

/**
 * Removes the keys of localStorage that match `pattern`, as the developer tools do.
 * @param {Page} page
 * @param {RegExp} pattern
 */
export function removeKeys(page, pattern) {
  return page.evaluate((pattern) => Object.keys(localStorage).filter((key) => pattern.test(key)).forEach((key) => localStorage.removeItem(key)), pattern);
}

/**
 * Returns the banner of a run whose keys were all removed.
 * @param {Page | import("playwright-core").Frame} page
 */
export const clearedBanner = (page) => page.getByRole("alert").filter({ hasText: "were erased from this browser’s storage" });
