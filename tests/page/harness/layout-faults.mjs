// The part of the layout check that runs in the page. It measures, and neither scrolls nor waits.

/**
 * Returns a sentence for each text or control that overlaps another, is cut off, or cannot be scrolled to.
 * @param {typeof import("./layout-exceptions.mjs").EXCEPTIONS} exceptions
 */
export function findFaults({ overlaps, backgrounds, onServers, cropping, scrolling }) {
  const CONTROLS = "button, input, select, textarea, summary, [role=slider]";
  /** The least width of a timeline on which a finger can choose a moment. */
  const MIN_TIMELINE_PX = 96;
  /** The distance from a server's disc to the outer edge of its timer. */
  const TIMER_GAP_PX = 6;
  const faults = new Set();
  const root = document.documentElement;

  // Geometry. Rounding accounts for one pixel.

  const boxOf = (element) => element.getBoundingClientRect().toJSON();
  const intersection = (one, other) => ({
    left: Math.max(one.left, other.left), right: Math.min(one.right, other.right),
    top: Math.max(one.top, other.top), bottom: Math.min(one.bottom, other.bottom),
  });
  const hasArea = (box) => box.right - box.left > 1 && box.bottom - box.top > 1;
  const overlap = (one, other) => hasArea(intersection(one, other));
  const isInside = (box, around) => box.left >= around.left - 1 && box.right <= around.right + 1 && box.top >= around.top - 1 && box.bottom <= around.bottom + 1;
  const distance = (box, { x, y }) => Math.hypot(Math.max(box.left - x, 0, x - box.right), Math.max(box.top - y, 0, y - box.bottom));

  // The parts of the page

  const styles = new Map();
  const styleOf = (element) => styles.get(element) ?? styles.set(element, getComputedStyle(element)).get(element);
  // `checkVisibility` misses a hidden group in a drawing, and a text that is only for screen readers.
  const isHidden = (element) => element !== null && (styleOf(element).display === "none" || styleOf(element).clipPath === "inset(50%)" || isHidden(element.parentElement));
  const isShown = (element) => element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && !isHidden(element);
  const all = (selector) => [...document.querySelectorAll(`#app :is(${selector})`)].filter(isShown);
  const quote = (text) => `“${text.trim().replace(/\s+/g, " ").slice(0, 40)}”`;
  const nameOf = (element) => `${element.localName}${[...element.classList].slice(0, 2).map((name) => `.${name}`).join("")}`;
  const isListed = (element, selectors) => element.matches(selectors.join());

  /** Returns one part for each line of each text. */
  function textLines() {
    const lines = [];
    const walker = document.createTreeWalker(document.getElementById("app"), NodeFilter.SHOW_TEXT);
    const range = new Range();
    while (walker.nextNode()) {
      const { parentElement: element, data } = walker.currentNode;
      if (!data.trim() || element.closest("select, textarea") || !isShown(element)) continue;
      range.selectNodeContents(walker.currentNode);
      for (const { left, right, top, bottom, height } of range.getClientRects()) {
        // Letters are lower than their line.
        lines.push({ element, node: walker.currentNode, name: quote(data), isText: true, box: { left, right, top: top + height / 6, bottom: bottom - height / 6 } });
      }
    }
    return lines;
  }

  /** Returns the area to which an element clips its contents, or null. */
  function clipOf(element) {
    const { overflowX, overflowY, contain, display } = styleOf(element);
    const [clipsX, clipsY] = [overflowX, overflowY].map((overflow) => overflow !== "visible" || /strict|content|paint/.test(contain));
    if (!(clipsX || clipsY) || display === "contents") return null;
    const { left, right, top, bottom } = boxOf(element);
    return { ...(clipsX ? { left, right } : { left: -Infinity, right: Infinity }), ...(clipsY ? { top, bottom } : { top: -Infinity, bottom: Infinity }) };
  }

  /** Reduces a part to what its ancestors leave of it. Returns the first one that cuts it without being allowed to. */
  function clip(part) {
    let culprit;
    let { position } = part.isText ? {} : styleOf(part.element);
    for (let around = part.isText ? part.element : part.element.parentElement; around !== document.body && position !== "fixed"; around = around.parentElement) {
      if (position === "absolute" && styleOf(around).position === "static") continue;
      ({ position } = styleOf(around));
      const area = clipOf(around);
      if (!area || isInside(part.box, area)) continue;
      const scrolls = /auto|scroll/.test(styleOf(around).overflow) && isListed(around, scrolling);
      if (!scrolls && !isListed(around, cropping)) culprit ??= around;
      part.box = intersection(part.box, area);
      if (!hasArea(part.box)) break;
    }
    return culprit;
  }

  /** Returns the texts and controls as far as they are visible, and reports those that are not whole. */
  function wholeParts() {
    const controls = all(CONTROLS).map((element) => {
      return { element, name: `the ${element.localName} ${quote(element.ariaLabel ?? element.textContent)}`, box: boxOf(element) };
    });
    const canScroll = !/hidden|clip/.test(styleOf(root).overflowY);
    const page = { left: 0, right: root.clientWidth, top: -scrollY, bottom: canScroll ? root.scrollHeight - scrollY : innerHeight };
    const parts = [...textLines(), ...controls].filter(({ box }) => hasArea(box));
    for (const part of parts) {
      const culprit = clip(part);
      if (culprit) faults.add(`${part.name} is cut off by ${nameOf(culprit)}`);
      else if (hasArea(part.box) && !isInside(part.box, page)) faults.add(`${part.name} is outside the page`);
    }
    return parts.filter(({ box }) => hasArea(box));
  }

  // The rules

  const isIntended = (one, other) => overlaps.some(([first, second]) => (one.closest(first) && other.closest(second)) || (one.closest(second) && other.closest(first)));

  /** Reports the parts that overlap each other, or a filled box that they do not belong to. */
  function checkOverlaps(parts) {
    const isFilled = (element) => element instanceof HTMLElement && styleOf(element).backgroundColor.startsWith("rgb(");
    const filled = all("div, p, section").filter(isFilled).map((element) => ({ element, name: nameOf(element), box: boxOf(element) }));
    filled.forEach(clip);
    // A text with an ellipsis has two boxes.
    const holds = (part, inner) => (part.isText ? part.node === inner.node : part.element.contains(inner.element));
    const isBackground = (box, part) => !box.isText && backgrounds.some(([above, below]) => box.element.matches(below) && part.element.closest(above));
    for (const [number, part] of parts.entries()) {
      for (const other of [...parts.slice(0, number), ...filled]) {
        if (!overlap(part.box, other.box) || isIntended(part.element, other.element)) continue;
        if (holds(part, other) || holds(other, part) || isBackground(part, other) || isBackground(other, part)) continue;
        faults.add(`${part.name} overlaps ${other.name}`);
      }
    }
  }

  /** Reports the texts that stick out of their button, plate or panel. */
  function checkPlaces(texts) {
    for (const { element, name, box } of texts) {
      if (element.closest(".flights")) continue;
      const places = [element.closest(".sender")?.querySelector(".plate"), element.closest("button, .reason-words, .logs:not(.board *)"), element.closest(".reason-slot")?.parentElement];
      const place = places.find((around) => around && styleOf(around).display !== "contents" && !isInside(box, boxOf(around)));
      if (place) faults.add(`${name} sticks out of ${nameOf(place)}`);
    }
  }

  /** Reports the controls that are too narrow for their purpose. */
  function checkWidths() {
    const ruler = new OffscreenCanvas(1, 1).getContext("2d");
    for (const field of all("input:is([type=text], :not([type]))").filter((element) => !isListed(element, cropping))) {
      const { fontSize, fontFamily, letterSpacing, paddingLeft, paddingRight } = styleOf(field);
      const text = field.value || field.placeholder;
      ruler.font = `${fontSize} ${fontFamily}`;
      ruler.letterSpacing = `${Number.parseFloat(letterSpacing) || 0}px`;
      const room = field.clientWidth - Number.parseFloat(paddingLeft) - Number.parseFloat(paddingRight);
      if (ruler.measureText(text).width > room + 1) faults.add(`${quote(text)} is cut off by its field`);
    }
    // These labels are generated by the style sheet, so they have no text node.
    for (const button of all("button[data-short]")) {
      if (button.scrollWidth > button.clientWidth + 1) faults.add(`${quote(button.dataset.short)} sticks out of its button`);
    }
    for (const { clientWidth } of all(".tl-strip")) {
      if (clientWidth < MIN_TIMELINE_PX) faults.add(`the timeline is only ${clientWidth} px wide`);
    }
  }

  /** Reports the texts that touch a shape of the stage: a server, a cell, a badge, a line or a message. */
  function checkShapes(texts) {
    const circleOf = (element, gap = 0) => {
      const { left, top, width } = boxOf(element);
      return { element, x: left + width / 2, y: top + width / 2, radius: width / 2 + gap };
    };
    const pointsOf = (path) => {
      const matrix = path.getScreenCTM();
      return Array.from({ length: path.getTotalLength() / 4 }, (_, step) => path.getPointAtLength(4 * step).matrixTransform(matrix));
    };
    const servers = all(".server .disc").map((disc) => circleOf(disc, disc.closest(".row-head") ? -1 : TIMER_GAP_PX));
    const badges = all(".client-token circle, .fault-badge circle, .logs .operand-badge circle").map((badge) => circleOf(badge));
    const cells = all(".log-row .entry rect").map((element) => ({ element, box: boxOf(element) }));
    cells.forEach(clip);
    const messages = all(".flights :is(.outline, .cargo rect, .arrowhead)").map((element) => ({ element, box: boxOf(element) }));
    // In the log view, a line ends at the opaque plate of a text.
    const plates = all(".label-plate").map(boxOf);
    const lines = all(".logs :is(.operand-line, .operand-frame), .backdrop :is(.named, .boundary)").flatMap(pointsOf)
      .filter((point) => plates.every((plate) => distance(plate, point) > 0));
    for (const { element, name, box } of texts.filter((text) => !text.element.closest(".flights"))) {
      const isForeign = (shape) => !shape.element.parentElement.contains(element);
      const touched = servers.filter((server) => distance(box, server) < server.radius).length;
      if (touched > (element.closest(onServers.join()) ? 1 : 0)) faults.add(`${name} overlaps a server`);
      if (cells.some((cell) => isForeign(cell) && overlap(box, cell.box))) faults.add(`${name} overlaps a cell`);
      if (badges.some((badge) => isForeign(badge) && distance(box, badge) < badge.radius - 1)) faults.add(`${name} overlaps a badge`);
      if (messages.some((message) => overlap(box, message.box) && !isIntended(element, message.element) && element.closest(".stage"))) faults.add(`${name} overlaps a message`);
      if (element.closest(".log-window, .board") && lines.some((point) => distance(box, point) === 0)) faults.add(`${name} overlaps a line`);
    }
    for (const token of badges.filter(({ element }) => element.matches(".client-disc"))) {
      const touches = (other) => other !== token && Math.hypot(token.x - other.x, token.y - other.y) < token.radius + other.radius - 1;
      // The one that it may touch is its own timer.
      const count = [...servers, ...badges].filter(touches).length;
      if (count !== 1) faults.add(`a client's token touches ${count} circles`);
    }
  }

  const parts = wholeParts();
  const texts = parts.filter(({ isText }) => isText);
  checkOverlaps(parts);
  checkPlaces(texts);
  checkWidths();
  checkShapes(texts);
  if (root.scrollWidth > root.clientWidth) faults.add("the page scrolls sideways");
  return [...faults];
}
