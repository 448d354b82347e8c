// What an element adopts from its page: the theme, the language and the course.

/**
 * Returns an element and its ancestors, across shadow roots.
 * @param {Element} element
 * @returns {Element[]}
 */
export function withAncestors(element) {
  const parent = element.parentNode instanceof ShadowRoot ? element.parentNode.host : element.parentElement;
  return parent ? [element, ...withAncestors(parent)] : [element];
}

/**
 * Returns `dark` if the page's text is light. Every site has its own switch, but all of them change this colour.
 * @param {Element} probe an element that inherits the colour, converted to sRGB
 */
export function pageTheme(probe) {
  const { color } = getComputedStyle(probe);
  const [red = 0, green = 0, blue = 0] = color.match(/[\d.]+(e-\d+)?/g)?.map(Number) ?? [];
  return 0.3 * red + 0.59 * green + 0.11 * blue > (color.startsWith("rgb") ? 140 : 0.55) ? "dark" : "light";
}

/**
 * Returns the language tag that applies to an element, or an empty string. There is no translation into traditional
 * Chinese, so on such a page the browser's languages decide.
 * @param {Element} host
 */
export function pageLanguage(host) {
  const tag = withAncestors(host).find((element) => element.hasAttribute("lang"))?.getAttribute("lang") ?? "";
  return /^zh[-_](hant|tw|hk|mo)/i.test(tag) ? "" : tag.replace("_", "-");
}

/**
 * Returns the FNV-1a hash of a text, in at most seven letters and digits.
 * @param {string} text
 */
export function hash(text) {
  return (new TextEncoder().encode(text).reduce((sum, byte) => Math.imul(sum ^ byte, 0x1000193), 0x811c9dc5) >>> 0).toString(36);
}

/**
 * Returns the hash of an element's course: its `course` attribute, or the page's folder. `week6`, `week6/` and
 * `week6/index.html` are the same folder. Saved runs are named after this value, so it must not change.
 * @param {Element} host
 */
export function course(host) {
  return hash(host.getAttribute("course") ?? location.hostname + location.pathname.replace(/\/([^/]*\.[a-z]+)?$/i, ""));
}

/**
 * Calls `update` when the theme, language, slide or size around an element may have changed, until `signal` aborts.
 * @param {Element} host
 * @param {Element} probe an element with a transition on its inherited colour
 * @param {() => void} update
 * @param {AbortSignal} signal
 */
export function observePage(host, probe, update, signal) {
  let timer = 0;
  // A change of size inside a ResizeObserver's callback would be reported as an error.
  const sizes = new ResizeObserver(() => {
    clearTimeout(timer);
    timer = setTimeout(() => signal.aborted || update());
  });
  const attributes = new MutationObserver(update);
  for (const element of withAncestors(host)) {
    sizes.observe(element);
    attributes.observe(element, { attributeFilter: ["class", "lang", "aria-hidden"] });
  }
  probe.addEventListener("transitionend", update, { signal });
  signal.addEventListener("abort", () => {
    sizes.disconnect();
    attributes.disconnect();
  });
}

/**
 * Scrolls the page around an element by most of its visible height, as Space does.
 * @param {Element} host
 * @param {1 | -1} direction
 */
export function scrollPage(host, direction) {
  /** @param {Element} element */
  const scrolls = (element) => element.scrollHeight > element.clientHeight && /auto|scroll/.test(getComputedStyle(element).overflowY);
  for (const box of [...withAncestors(host).filter(scrolls), document.scrollingElement ?? document.body]) {
    const before = box.scrollTop;
    box.scrollBy({ top: direction * Math.round(0.875 * box.clientHeight), behavior: "instant" });
    if (box.scrollTop !== before) return;
  }
}
