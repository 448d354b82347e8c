// Visits the web app in a browser whose localStorage a release has filled.

import { openPage } from "../../page/harness/open.mjs";

/**
 * Opens the page with the items of `local` in localStorage. A reload keeps what the page has written since.
 * @param {import("node:test").TestContext} t
 * @param {Record<string, string>} local
 * @param {string} query
 * @param {string | null} run the run that the tab's history entry names
 * @param {object} options further options of `openPage`, and in `session` the items of sessionStorage
 */
export function openStored(t, local, query, run = null, { session = {}, ...options } = {}) {
  const restore = ([items, sessionItems, state]) => {
    if (localStorage.length) return;
    for (const [key, value] of Object.entries(items)) localStorage.setItem(key, value);
    Object.assign(sessionStorage, sessionItems);
    history.replaceState(state, "");
  };
  return openPage(t, { ...options, query, before: (page) => page.addInitScript(restore, [local, session, run]) });
}
