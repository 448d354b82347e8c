// Returns the reader to a lesson's step after *Back* or *Forward* in the browser, as it does for the scroll position.
// A reload or a new visit starts the lesson again, unless the element has `persist`.

import { hash } from "./host-page.js";
import { isInSlide } from "./slides.js";

const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));

/** The path of the page that the reader has last returned to. */
let returnedTo = navigation?.type === "back_forward" ? location.pathname : null;
/** @type {string | undefined} The target of the link that the reader is following. */
let followed;
addEventListener("click", (event) => {
  followed = event.composedPath().find((node) => node instanceof HTMLAnchorElement)?.href;
}, true);
addEventListener("popstate", ({ state }) => {
  // A link to an anchor also fires this event, for a new history entry without a state.
  if (state !== null || !location.href.includes("#")) returnedTo = location.pathname;
  else if (hashRoute()) returnedTo = followed === location.href ? null : location.pathname;
  followed = undefined;
});

/** Returns the page's route on a site with URLs such as `#/week-6`, or an empty string. */
function hashRoute() {
  return /^#!?\/[^?#]*/.exec(location.hash)?.[0] ?? "";
}

/**
 * Returns the storage key of an element on the current page.
 * @param {Element} host
 * @param {string} address
 */
export function positionKey(host, address) {
  const index = [...document.querySelectorAll("raft-glass")].findIndex((element) => element === host);
  // A deck keeps its figures while its route names one slide after another.
  const route = isInSlide(host) ? "" : hashRoute();
  return `raftglass/position/${hash(`${location.pathname}${route} ${index} ${address}`)}`;
}

/** @param {string} key @param {string} position */
export function savePosition(key, position) {
  try {
    sessionStorage.setItem(key, position);
  } catch {
    // Without storage, the lesson starts again.
  }
}

/** @param {string} key */
export function savedPosition(key) {
  try {
    return returnedTo === location.pathname ? sessionStorage.getItem(key) : null;
  } catch {
    return null;
  }
}
