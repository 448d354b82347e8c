// Figures in slides: those of reveal.js and Marp, or of any tool with the attribute `clicker`. The keys of a remote
// control go to the figures of the current slide first, and move the slides once none of them has a step left.
// src/page/embedding/slide_keys.rs is the iframe's side.

/** The slides that are recognized without the attribute. */
const KNOWN_SLIDES = ".reveal .slides, [data-marpit-svg]";

/** The keys that an iframe can send, with the legacy codes that reveal.js reads. */
const KEY_CODES = new Map([
  ["PageUp", 33], ["PageDown", 34], ["ArrowLeft", 37], ["ArrowUp", 38], ["ArrowRight", 39], ["ArrowDown", 40],
  ["Escape", 27], ["b", 66], [".", 190],
]);

/**
 * The figure that has returned a key because it had no use for it.
 * @type {WeakMap<Event, Element>}
 */
const returnedBy = new WeakMap();

/** @param {Element} host */
export function isInSlide(host) {
  return host.hasAttribute("clicker") || host.closest(KNOWN_SLIDES) !== null;
}

/**
 * Makes reveal.js centre a figure's slide again. After a jump, it has done so before the figure had its height.
 * @param {Element} host
 */
export function recentreSlide(host) {
  if (host.closest(".reveal.center .present")) dispatchEvent(new Event("resize"));
}

/**
 * Returns whether a figure with the attribute `clicker` is not on the current slide. Every tool hides slides in its own
 * way, so this tests whether a pointer could reach the figure. That also excludes covered slides.
 * @param {Element} host
 */
export function isOutOfReach(host) {
  if (!host.hasAttribute("clicker") || host.closest(KNOWN_SLIDES)) return false;
  // Slidev's preview of the next slide accepts a pointer.
  if (host.closest(".slidev-presenter .next")) return true;
  const { left, top, right, bottom } = host.getBoundingClientRect();
  const [x, y] = [Math.max(left, 0) + Math.min(right, innerWidth), Math.max(top, 0) + Math.min(bottom, innerHeight)];
  const root = /** @type {Document | ShadowRoot} */ (host.getRootNode());
  // Transparent slides may lie on top of the current one.
  const isSeen = (/** @type {Element} */ element) => element.checkVisibility?.({ checkOpacity: true }) ?? true;
  return root.elementsFromPoint(x / 2, y / 2).find(isSeen) !== host;
}

/**
 * Returns whether an element is on a slide or in a fragment that is not shown. Those are often only transparent.
 * @param {Element} host
 */
export function isOnHiddenSlide(host) {
  const isHidden = host.closest("[aria-hidden=true], .fragment:not(.visible)") && !host.closest(".overview, .pdf-page, .scroll-page");
  return isInSlide(host) && Boolean(isHidden);
}

/**
 * Returns the key if a `keydown` event should step through this figure, and otherwise null.
 * @param {Element} host
 * @param {KeyboardEvent} event
 */
export function stepKey(host, event) {
  if (!isInSlide(host) || isOnHiddenSlide(host) || host.closest(".overview, .paused, .pdf-page, .scroll-page")) return null;
  if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey && event.key !== " ") return null;
  const controls = `input, textarea, select, [contenteditable]${event.key === " " ? ", button" : ""}`;
  if (event.target instanceof Element && event.target.closest(controls)) return null;
  // Several figures on one slide take turns.
  const previous = returnedBy.get(event);
  if (previous && !(previous.compareDocumentPosition(host) & Node.DOCUMENT_POSITION_FOLLOWING)) return null;
  if (isOutOfReach(host)) return null;
  if (event.key === " ") return event.shiftKey ? "PageUp" : "PageDown";
  return /^(Page(Up|Down)|Arrow(Left|Right))$/.test(event.key) ? event.key : null;
}

/**
 * Presses a key in the page on behalf of a figure. If `isUnused`, the figure does not get it again.
 * @param {Element} host
 * @param {string} key
 * @param {boolean} isUnused
 */
export function pressKey(host, key, isUnused) {
  const keyCode = KEY_CODES.get(key);
  if (!keyCode || !isInSlide(host)) return;
  const code = { b: "KeyB", ".": "Period" }[key] ?? key;
  const init = { key, code, keyCode, bubbles: true, cancelable: true, composed: true };
  const event = new KeyboardEvent("keydown", init);
  if (isUnused) returnedBy.set(event, host);
  host.dispatchEvent(event);
  // Slidev repeats a key until it is released.
  host.dispatchEvent(new KeyboardEvent("keyup", init));
}
