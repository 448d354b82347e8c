// The size of a figure: its height in a column, and its scale in a slide or a box of fixed height.

import { withAncestors } from "./host-page.js";
import { isInSlide } from "./slides.js";

/** A height that no box can hold, in pixels. */
const PROBE_HEIGHT = 20_000;
/** A box with less room than this, in pixels, was not made for the figure. */
const MIN_ROOM = 120;
/** The smallest width and height of each layout of the web app, in pixels. */
const LAYOUTS = [[600, 480], [860, 400], [320, 600]];

/**
 * Returns the height of a figure in a column, in pixels. Must match src/page/embedding/host/height.rs.
 * @param {number} width
 */
export function columnHeight(width) {
  return width > 0 && width < 590 ? 700 : Math.round(Math.min(Math.max(width * 0.46, 580), 1200));
}

/**
 * Returns the factor by which a figure has to shrink to fit.
 * @param {number} width
 * @param {number} height
 */
export function scaleToFit(width, height) {
  return Math.min(1, Math.max(...LAYOUTS.map(([minWidth, minHeight]) => Math.min(width / minWidth, height / minHeight)))) || 1;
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
 * Returns the height that a slide or a box of fixed height leaves for the figure, or null in a page that grows with
 * it. Styles do not say which height is fixed, so this enlarges the figure for a moment and sees which ancestor stays.
 * @param {HTMLElement} figure
 */
export function availableHeight(figure) {
  const { height } = figure.style;
  figure.style.height = `${PROBE_HEIGHT}px`;
  const path = withAncestors(figure).filter((element) => element.clientHeight > 0 && !element.matches("html, body"));
  const index = path.findIndex((element) => element.clientHeight < PROBE_HEIGHT);
  const [host, child, container] = [path[1], /** @type {HTMLElement} */ (path[index - 1]), path[index]];
  const unused = unusedSheetHeight(host) ?? (index > 0 ? unusedHeight(container, child) : -PROBE_HEIGHT);
  const room = Math.floor(PROBE_HEIGHT + unused);
  figure.style.height = height;
  if (room < MIN_ROOM) return null;
  if (container === host || isInSlide(host)) return room;
  // A scrolling pane, or a wrapper as high as the window, is the page itself.
  const { overflowY } = getComputedStyle(container);
  const isPage = /auto|scroll/.test(overflowY) || overflowY === "visible" && container.clientHeight === innerHeight;
  return isPage ? null : Math.min(room, Math.max(700, figure.clientWidth));
}
