// On a phone, the way on is in sight without scrolling, in every lesson with every answer.

import assert from "node:assert/strict";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { builtInNames } from "../harness/built-in.mjs";
import { withTestFonts } from "../harness/fonts.mjs";
import { advanceUntil, passing } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { PATIENCE, until } from "../harness/soon.mjs";
import { SIZES, outOfSight } from "../harness/layout.mjs";
import { card } from "../harness/tasks.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("node:test").TestContext} TestContext */

const PHONE = { viewport: SIZES[0], hasTouch: true };
const LESSON_PARTS = ".lesson-go button, .question, .choices button, .feedback .verdict, .prompt";

/**
 * @param {TestContext} t
 * @param {string} query
 */
async function open(t, query) {
  const opened = await openCluster(t, { query: `?${query}&speed=10`, context: PHONE, respondInstead: withTestFonts });
  await advanceUntil(card(opened.page));
  await opened.cluster.until(({ playing }) => !playing, "the task to wait for the reader");
  await settled(opened.page);
  return opened.page;
}

/**
 * Clicks an element. Unlike Playwright's own click, this never scrolls.
 * @param {Page} page
 * @param {string} selector
 * @param {number} position among the matching elements
 */
const click = (page, selector, position = 0) => page.evaluate(([selector, position]) => {
  document.querySelectorAll(selector)[position].dispatchEvent(new MouseEvent("click", { bubbles: true }));
}, /** @type {const} */ ([selector, position]));

/** Runs in the page. Returns the step that waits for the reader, if there is one. */
function readStep() {
  const card = document.querySelector(".lesson-card:not(.passing)");
  if (!card?.querySelector(".choices, .lesson-go .main")) return null;
  return { text: card.textContent, answers: card.querySelectorAll(".choices button").length, isLast: !!card.querySelector(".take-home") };
}

/**
 * Plays the open lesson with the answer at `position`, or the last one of a question that has fewer. Returns what was
 * out of sight, and the largest number of answers to one question.
 * @param {Page} page
 * @param {number} position
 */
async function walk(page, position) {
  const found = { faults: /** @type {string[]} */ ([]), answers: 0 };
  for (let step = null; !step?.isLast;) {
    const before = step?.text;
    step = await until(() => page.evaluate(readStep), (next) => next && next.text !== before, "the next step", PATIENCE, passing(page));
    for (const part of await outOfSight(page, LESSON_PARTS)) found.faults.push(`“${part}” at “${step.text.slice(0, 90)}”`);
    found.answers = Math.max(found.answers, step.answers);
    if (step.answers) await click(page, ".choices button", Math.min(position, step.answers - 1));
    else if (!step.isLast) await click(page, ".lesson-go .main");
  }
  return found;
}

for (const lesson of builtInNames("lessons")) {
  test(`the lesson ${lesson}, with every answer`, async (t) => {
    let answers = 1;
    for (let position = 0; position < answers; position += 1) {
      await t.test(`answer ${position + 1}`, async (t) => {
        const found = await walk(await open(t, `lesson=${lesson}`), position);
        answers = found.answers;
        assert.deepEqual(found.faults, []);
      });
    }
  });
}
