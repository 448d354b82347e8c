// The default screen, as a reader without any stored preference sees it.

import { settled } from "./activity.mjs";
import { openCluster } from "./open.mjs";

export const card = (page) => page.getByRole("region", { name: "Selection" });

export const sentence = (page) => page.locator(".narration > div").innerText();

export async function centre(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/** Opens the default screen, at 1366×768 unless `context` has another size, and waits until its ring stands still. */
export async function openStage(t, query, context = {}, more = {}) {
  const opened = await openCluster(t, { query, context: { viewport: { width: 1366, height: 768 }, ...context }, ...more });
  const { page } = opened;
  await page.locator(".tl-strip").waitFor();
  await settled(page);
  return opened;
}

/**
 * Counts what is visible: controls outside the ring and the logs, and words, which have at least one letter and are not
 * a value such as `x = 5` or `x=5`. Also measures
 * the smallest text, the sentence, and the share of the window that the servers' bounding box has.
 */
export function counts(page) {
  return page.evaluate(() => {
    const isClipped = (element) => element && (getComputedStyle(element).clipPath === "inset(50%)" || isClipped(element.parentElement));
    const isVisible = (element) => element.getClientRects().length > 0 && element.checkVisibility({ visibilityProperty: true }) && !isClipped(element);
    const size = (element) => Number.parseFloat(getComputedStyle(element).fontSize);
    const controls = [...document.querySelectorAll("#app :is(button, a, input, select, summary, [role=slider])")];
    const texts = [];
    const walker = document.createTreeWalker(document.getElementById("app"), NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const { parentElement, data } = walker.currentNode;
      if (data.trim() && isVisible(parentElement) && !parentElement.closest("select")) texts.push({ parentElement, tokens: data.trim().replaceAll(" = ", "=").split(/\s+/) });
    }
    const tokens = texts.flatMap((text) => text.tokens);
    const discs = [...document.querySelectorAll("main .timer-track")].filter(isVisible).map((disc) => disc.getBoundingClientRect());
    const extent = (from, to) => Math.max(...discs.map((disc) => disc[to])) - Math.min(...discs.map((disc) => disc[from]));
    // The labels inside the timeline and on messages are part of a drawing.
    const body = texts.filter(({ parentElement }) => !parentElement.closest(".tl-strip, .flights"));
    return {
      controls: controls.filter((control) => isVisible(control) && !control.closest(".stage, .logs")).length,
      words: tokens.filter((token) => /\p{L}/u.test(token) && !token.includes("=")).length,
      withNumbers: tokens.length,
      ringShare: Math.round((extent("left", "right") * extent("top", "bottom") * 1000) / (innerWidth * innerHeight)) / 1000,
      smallestText: Math.min(...body.map(({ parentElement }) => size(parentElement))),
      sentence: size(document.querySelector(".narration > div, .lesson-says")),
    };
  });
}
