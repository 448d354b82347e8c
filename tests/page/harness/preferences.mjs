// A test starts from what a new user sees. One that tests the panels stands for a reader who left Inspect open.

/** Answers for the preference until the page stores its own. Nothing is written, so tests see only the page's keys. */
function assumePanels() {
  const { getItem } = Storage.prototype;
  Storage.prototype.getItem = function (key) {
    return getItem.call(this, key) ?? (key === "raftglass/preference/inspect" ? "true" : null);
  };
}

/**
 * Makes all pages of a context open with the panels.
 * @param {import("playwright-core").BrowserContext} context
 */
export function withPanels(context) {
  return context.addInitScript(assumePanels);
}
