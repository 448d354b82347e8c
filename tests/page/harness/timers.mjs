// The timers' arcs on the ring.

/** Returns the missing part of each arc in `scope`, in thousandths of the circle. */
export function arcOffsets(scope, selector = "[data-timer]") {
  return scope.locator(selector).evaluateAll((arcs) => arcs.map((arc) => {
    const turns = [...arc.children].map((clip) => Number(/[\d.]+/.exec(clip.firstChild.style.transform)?.[0]));
    return 1000 - Math.round(1000 * (turns[0] + turns[1]));
  }));
}
