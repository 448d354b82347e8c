// Finds the labels and marks of the stage that cover something, or that leave their place.

/** Runs in the page. */
function find() {
  const TIMER_GAP = 6;
  const isVisible = (element) => element.checkVisibility({ visibilityProperty: true });
  const all = (selector) => [...document.querySelectorAll(`main :is(${selector})`)].filter(isVisible);
  const boxOf = (element) => element.getBoundingClientRect().toJSON();
  const circleOf = (element) => {
    const { left, top, width } = boxOf(element);
    return { element, x: left + width / 2, y: top + width / 2, radius: width / 2 };
  };
  const distance = (box, { x, y }) => Math.hypot(Math.max(box.left - x, 0, x - box.right), Math.max(box.top - y, 0, y - box.bottom));
  const overlap = (one, other) =>
    Math.min(one.right, other.right) - Math.max(one.left, other.left) > 1 && Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 1;
  const isInside = (box, around) => box.left >= around.left - 1 && box.right <= around.right + 1 && box.top >= around.top - 1 && box.bottom <= around.bottom + 1;
  for (const animation of document.getAnimations()) animation.finish();

  const labels = [];
  const walker = document.createTreeWalker(document.querySelector("main"), NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { parentElement: element, data } = walker.currentNode;
    if (!data.trim() || !isVisible(element) || element.closest(".flights, .unseen")) continue;
    const range = document.createRange();
    range.selectNodeContents(walker.currentNode);
    // Letters are lower than their line.
    const half = 0.4 * Number.parseFloat(getComputedStyle(element).fontSize);
    const clip = element.closest(".log-window, .disk-fault");
    for (const { left, right, top, height } of range.getClientRects()) {
      const box = { left, right, top: top + height / 2 - half, bottom: top + height / 2 + half };
      if (clip) Object.assign(box, { left: Math.max(left, boxOf(clip).left), right: Math.min(right, boxOf(clip).right) });
      if (box.right > box.left && clip?.clientHeight !== 0) labels.push({ element, name: `“${data}”`, box });
    }
  }

  const found = [];
  const servers = all(".server .disc").map(circleOf).map((disc) => ({ ...disc, radius: disc.radius + TIMER_GAP }));
  const cells = all(".log-row .entry rect").map((cell) => ({ entry: cell.parentElement, box: boxOf(cell) }));
  const badges = all(".client-token circle, .fault-badge circle, .logs .operand-badge circle").map(circleOf);
  const lines = all(".logs :is(.operand-line, .operand-frame)").flatMap((path) =>
    Array.from({ length: path.getTotalLength() / 4 }, (_, step) => path.getPointAtLength(4 * step).matrixTransform(path.getScreenCTM())));
  for (const [number, { element, name, box }] of labels.entries()) {
    for (const other of labels.slice(0, number)) if (overlap(box, other.box)) found.push(`${name} is over ${other.name}`);
    const touched = servers.filter((server) => distance(box, server) < server.radius).length;
    if (touched > (element.closest(".server, .stored, .client-token") ? 1 : 0)) found.push(`${name} is over a server`);
    if (cells.some((cell) => !cell.entry.contains(element) && overlap(box, cell.box))) found.push(`${name} is over a cell`);
    if (badges.some((badge) => !badge.element.parentElement.contains(element) && distance(box, badge) < badge.radius - 1)) found.push(`a badge is over ${name}`);
    if (element.closest(".log-window") && lines.some((point) => distance(box, point) === 0)) found.push(`a line is over ${name}`);
    const places = [element.closest(".sender")?.querySelector(".plate"), element.closest(".reason-words, .stage, .logs"), element.closest(".reason-slot")?.parentElement];
    if (places.some((place) => place && !isInside(box, boxOf(place)))) found.push(`${name} leaves its place`);
  }
  for (const token of badges.filter(({ element }) => element.matches(".client-disc"))) {
    const touched = [...servers, ...badges].filter((other) => other !== token && Math.hypot(token.x - other.x, token.y - other.y) < token.radius + other.radius - 1);
    if (touched.length !== 1) found.push(`a token touches ${touched.length} circles`);
  }
  return found;
}

export const collisions = (page) => page.evaluate(find);
