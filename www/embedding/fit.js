// The size of a figure: its height in a column, and its scale in a slide or a box of fixed height.

import { withAncestors } from "./host-page.js";
import { isInSlide } from "./slides.js";

/** A height that no box can hold, in pixels. */
const PROBE_HEIGHT = 20_000;
/** A box with less room than this, in pixels, was not made for the figure. */
const MIN_ROOM = 120;
/** The smallest width and height of each layout of the web app, in pixels. */
const LAYOUTS = [[600, 480], [860, 400], [320, 600]];
const PLAYABLE_LAYOUTS = [[280, 320]];

/**
 * Returns the height of a figure in a column, in pixels. Must match src/page/embedding/host/height.rs.
 * @param {number} width
 * @param {boolean} isPlayable
 */
export function columnHeight(width, isPlayable) {
  return width > 0 && width < 590 && !isPlayable ? 700 : Math.round(Math.min(Math.max(width * 0.46, 580), 1200));
}

/**
 * Returns the factor by which a figure has to shrink to fit.
 * @param {number} width
 * @param {number} height
 * @param {boolean} isPlayable
 */
export function scaleToFit(width, height, isPlayable) {
  const layouts = isPlayable ? PLAYABLE_LAYOUTS : LAYOUTS;
  return Math.min(1, Math.max(...layouts.map(([minWidth, minHeight]) => Math.min(width / minWidth, height / minHeight)))) || 1;
}

/** @param {Element} element @returns {element is HTMLElement} */
function isInFlow(element) {
  return element instanceof HTMLElement && element.offsetHeight > 0 && !/absolute|fixed/.test(getComputedStyle(element).position);
}

/**
 * Returns the height that `container` has left, which is negative if it overflows. Offsets are used because slides
 * are transformed.
 * @param {Element} container
 * @param {HTMLElement} child the child that holds the figure
 */
function unusedHeight(container, child) {
  /** @param {Element} element @param {string} property */
  const pixels = (element, property) => Number.parseFloat(getComputedStyle(element).getPropertyValue(property)) || 0;
  const content = isInFlow(child) ? [child, ...container.children].filter(isInFlow) : [child];
  const top = Math.min(...content.map((element) => element.offsetTop - pixels(element, "margin-top")));
  const bottom = Math.max(...content.map((element) => element.offsetTop + element.offsetHeight + pixels(element, "margin-bottom")));
  return container.clientHeight - pixels(container, "padding-top") - pixels(container, "padding-bottom") - (bottom - top);
}

/**
 * Returns the height that a sheet of the PDF export of reveal.js has left, or null elsewhere. reveal.js gives the body
 * the size of one sheet, then measures the slides, and only then creates their sheets.
 * @param {Element | undefined} host
 */
function unusedSheetHeight(host) {
  const slide = host?.closest(".print-pdf .slides section");
  if (!(slide instanceof HTMLElement)) return null;
  const sheet = Number.parseFloat(document.body.style.height);
  const margin = sheet * 0.02;
  return sheet - Math.max(Number.parseFloat(slide.style.top) || 0, margin) - slide.scrollHeight - margin;
}

/**
 * Calls `measure` while the figure is enlarged. Scroll anchoring is off until the layout is restored, because the
 * browser would follow the content that the figure pushes down, and not always follow it back.
 * @template T
 * @param {HTMLElement} figure
 * @param {() => T} measure
 */
function whileEnlarged(figure, measure) {
  const ancestors = /** @type {HTMLElement[]} */ (withAncestors(figure));
  // Reading `scrollTop` also lets the browser anchor any earlier change.
  const scrolled = ancestors.filter((element) => element.scrollTop !== 0);
  const scrollers = scrolled.length && document.body ? [...new Set([...scrolled, document.body, document.documentElement])] : [];
  const before = scrollers.map((element) => ({ element, value: element.style.overflowAnchor, hasStyle: element.hasAttribute("style") }));
  for (const element of scrollers) element.style.overflowAnchor = "none";
  const { height } = figure.style;
  figure.style.height = `${PROBE_HEIGHT}px`;
  const result = measure();
  figure.style.height = height;
  figure.getBoundingClientRect();
  for (const { element, value, hasStyle } of before) {
    element.style.overflowAnchor = value ?? "";
    if (!hasStyle && !element.getAttribute("style")) element.removeAttribute("style");
  }
  return result;
}

/**
 * Sets a figure's height. If the figure is above the visible part of its page, that part stays in place, also in a
 * browser without scroll anchoring.
 * @param {HTMLElement} figure
 * @param {string} height a CSS length
 */
export function setHeight(figure, height) {
  if (figure.style.height === height) return;
  const scroller = withAncestors(figure).find((element) => element.scrollTop > 0);
  const visibleTop = !scroller || scroller === document.scrollingElement ? 0 : scroller.getBoundingClientRect().top;
  // If CSS sets the height of the element, a change inside it moves nothing.
  const { host } = /** @type {ShadowRoot} */ (figure.getRootNode());
  const { bottom } = host.getBoundingClientRect();
  figure.style.height = height;
  const shift = host.getBoundingClientRect().bottom - bottom;
  if (bottom <= visibleTop && Math.abs(shift) >= 1) scroller?.scrollBy({ top: shift, behavior: "instant" });
}

/**
 * Returns the innermost ancestor that stays smaller than the enlarged figure, and the height that it leaves for the
 * figure.
 * @param {HTMLElement} figure
 */
function fixedContainer(figure) {
  const path = withAncestors(figure).filter((element) => element.clientHeight > 0 && !element.matches("html, body"));
  const index = path.findIndex((element) => element.clientHeight < PROBE_HEIGHT);
  const [host, child, container] = [path[1], /** @type {HTMLElement} */ (path[index - 1]), path[index]];
  const unused = unusedSheetHeight(host) ?? (index > 0 ? unusedHeight(container, child) : -PROBE_HEIGHT);
  return { host, container, room: Math.floor(PROBE_HEIGHT + unused) };
}

/**
 * Returns the height that a slide or a box of fixed height leaves for the figure, or null in a page that grows with
 * it. Styles do not say which height is fixed, so this enlarges the figure for a moment and sees which ancestor stays.
 * @param {HTMLElement} figure
 */
export function availableHeight(figure) {
  const { host, container, room } = whileEnlarged(figure, () => fixedContainer(figure));
  if (room < MIN_ROOM) return null;
  if (container === host || isInSlide(host)) return room;
  // A scrolling pane, or a wrapper as high as the window, is the page itself.
  const { overflowY } = getComputedStyle(container);
  const isPage = /auto|scroll/.test(overflowY) || overflowY === "visible" && container.clientHeight === innerHeight;
  return isPage ? null : Math.min(room, Math.max(700, figure.clientWidth));
}
