// Parts of the picture that must not cover or cut each other: index marks, the cross of a stopped server, the phone's header.

import assert from "node:assert/strict";
import { test } from "node:test";
import { fontsAreThere, withTestFonts } from "../harness/fonts.mjs";
import { openCluster } from "../harness/open.mjs";
import { PHONE } from "../harness/touch.mjs";

/**
 * Opens a paused cluster with a leader, a committed command and a stopped server. Inspect adds the marks and the theme's button.
 * @param {import("node:test").TestContext} t
 * @param {string} settings the words of the script's header
 * @param {object} context Playwright's context options
 */
async function openWithCrash(t, settings, context) {
  const script = `raftglass seed=3 ${settings}\nelect S1\npropose S1 "set y 5"\nwait 100ms\ncrash S2\n`;
  const query = `?paused&at=end&script=${encodeURIComponent(script)}`;
  const { page } = await openCluster(t, { query, context, respondInstead: withTestFonts, panels: true });
  await fontsAreThere(page);
  return page;
}

for (const [servers, width, height] of [[5, 1440, 900], [5, 800, 580], [9, 800, 580]]) {
  test(`marks stay below the commands, and the cross above the name, with ${servers} servers at ${width} px`, async (t) => {
    const page = await openWithCrash(t, `servers=${servers}`, { viewport: { width, height } });
    const gaps = await page.evaluate(() => {
      const box = (/** @type {Element} */ element) => element.getBoundingClientRect();
      const marks = [...document.querySelectorAll(".log-row :is(.match-mark, .next-mark, .applied-mark)")];
      const name = document.querySelector(".ring .stopped .server-name");
      // The box of a text includes the space above its capitals, which are about three quarters of the font size high.
      const capitalsTop = name.getScreenCTM().f + name.y.baseVal[0].value - 0.75 * parseFloat(getComputedStyle(name).fontSize);
      const baseline = (/** @type {SVGTextElement} */ text) => text.getScreenCTM().f + text.y.baseVal[0].value;
      // A mark touches the edge of its entry. Where there is none, it is in the empty cell.
      const entriesAt = (/** @type {Element} */ mark) => [...mark.closest(".log-row").querySelectorAll(".entry")]
        .filter((entry) => box(entry).left < box(mark).right && box(mark).left < box(entry).right);
      return {
        marks: marks.flatMap((mark) => entriesAt(mark).map((entry) => box(mark).top - baseline(entry.querySelector(".entry-command")))),
        cross: capitalsTop - box(document.querySelector(".ring .halted")).bottom,
      };
    });
    assert.ok(gaps.marks.length > servers && Math.min(...gaps.marks) >= 1, `${gaps.marks}`);
    assert.ok(gaps.cross >= 0, `${gaps.cross}`);
  });
}

test("a phone's header has room for Not Raft, and no button for keyboard shortcuts", async (t) => {
  const page = await openWithCrash(t, "persist-vote=off", { ...PHONE, viewport: { width: 360, height: 740 } });
  await page.locator(".head .modified").waitFor();
  const fits = (/** @type {Element} */ head) => [...head.querySelectorAll(".modified, button")].every((part) => {
    const { left, right } = part.getBoundingClientRect();
    return left >= 0 && right <= innerWidth;
  });
  assert.ok(await page.locator(".head").evaluate(fits), "a part of the header is cut");
  assert.equal(await page.getByRole("button", { name: "Keys" }).count(), 0);
  assert.ok(await page.locator(".head .language + button").isVisible(), "the theme's button is hidden");
});
