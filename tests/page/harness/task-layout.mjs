// Walks through tasks with wrong answers, and finds the parts of a card that are clipped or covered.

import { settled } from "./activity.mjs";
import { advance, advanceUntil, browserFrames, passing } from "./frames.mjs";
import { PATIENCE, until } from "./soon.mjs";

/** A phone with its browser's bars, a small one, one held sideways, and a small laptop. */
export const SIZES = [[390, 664], [360, 560], [750, 340], [1366, 625]].map(([width, height]) => ({ width, height }));
export const LANGUAGES = ["en", "zh-Hans"];

const CARD = ":is(.introduction, .lesson-card:not(.passing))";

/** Runs in the page. It scrolls only the page, so a part that needs a box to scroll is reported. */
function inspect(cardSelector) {
  const card = document.querySelector(cardSelector);
  const all = (root, selector) => [...root.querySelectorAll(selector)].filter((element) => element.checkVisibility());
  const isInSight = (element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const corners = [left + 4, (left + right) / 2, right - 4].flatMap((x) => [[x, top + 4], [x, bottom - 4]]);
    return corners.every(([x, y]) => element.contains(document.elementFromPoint(x, y)));
  };
  const isVerdictInSight = all(card, ".feedback .verdict").every(isInSight);
  const position = scrollY;
  scrollTo(0, 0);
  const areAnswersInSight = all(card, ".choices button").every(isInSight);
  const faults = [];
  for (const part of [...all(card, ".says, .lesson-says :is(p, li, summary, input, textarea), button"), ...all(document, ".deck .play")]) {
    const { top, height } = part.getBoundingClientRect();
    scrollBy(0, top + height / 2 - innerHeight / 2);
    if (height > 0 && !isInSight(part)) faults.push(`“${part.textContent.slice(0, 40) || part.ariaLabel}” is clipped or covered`);
  }
  if (document.documentElement.scrollWidth > innerWidth) faults.push("the page scrolls sideways");
  const tops = new Set(all(card, ".lesson-go :is(.back, .main)").map((button) => Math.round(button.offsetTop + button.offsetHeight / 2)));
  if (innerWidth < 1000 && Math.max(...tops) - Math.min(...tops) > 2) faults.push("the navigation has two rows");
  scrollTo(0, position);
  return { faults, isVerdictInSight, areAnswersInSight, ring: document.querySelector(".stage").clientHeight };
}

/**
 * Returns the texts of the elements with this selector that are outside the window, clipped or covered.
 * @param {import("playwright-core").Page} page
 * @param {string} selector
 */
export async function outOfSight(page, selector) {
  await browserFrames(page, 2);
  return page.evaluate((selector) => {
    const isInSight = (/** @type {Element} */ element) => {
      const { left, right, top, bottom } = element.getBoundingClientRect();
      const corners = [left + 4, right - 4].flatMap((x) => [[x, top + 4], [x, bottom - 4]]);
      return corners.every(([x, y]) => element.contains(document.elementFromPoint(x, y)));
    };
    const parts = [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility());
    return parts.filter((element) => !isInSight(element)).map((element) => element.textContent || element.ariaLabel);
  }, selector);
}

/** Inspects the card in each size, and returns the results in the order of `SIZES`. */
export async function inspectCard(page) {
  const results = [];
  for (const size of SIZES) {
    await page.setViewportSize(size);
    await browserFrames(page, 2);
    const result = await page.evaluate(inspect, CARD);
    results.push({ ...result, faults: result.faults.map((fault) => `${size.width}×${size.height}: ${fault}`) });
  }
  await page.setViewportSize(SIZES[0]);
  await browserFrames(page, 2);
  return results;
}

/** Returns the position of a wrong answer for each question of a script. Only wrong answers have a `because` line. */
export function wrongAnswers(script) {
  const questions = script.split(/^\? /m).slice(1).map((question) => question.split(/^answer /m).slice(1));
  return questions.filter((answers) => answers.length).map((answers) => answers.findIndex((answer) => /^because /m.test(answer)));
}

/**
 * Plays the open lesson or the introduction to its end, choosing `answers` in turn. Returns the faults in all sizes, and
 * for the first size the number of questions that need no scrolling.
 */
export async function walk(page, answers = []) {
  const card = page.locator(CARD);
  const text = () => card.allTextContents().then(String);
  const found = { faults: [], questions: 0, questionsInSight: 0 };
  const rings = new Set();
  await advanceUntil(card);
  await settled(page);
  for (;;) {
    const shown = await text();
    const isIntroduction = await page.locator(".introduction").isVisible();
    const isLast = isIntroduction ? /11\D+11/.test(shown) : await card.locator(".take-home").isVisible();
    const results = await inspectCard(page);
    const [phone] = results;
    const faults = results.flatMap((result) => result.faults);
    if (!phone.isVerdictInSight) faults.push("the verdict is out of sight");
    if (await card.locator(".feedback .good").count()) faults.push("the answer was meant to be wrong");
    if (isLast) faults.push(...(await resultCodeFaults(page)));
    found.faults.push(...faults.map((fault) => `${shown.slice(0, 50)}: ${fault}`));
    // The introduction begins with a larger ring and no logs.
    if (!isIntroduction) rings.add(phone.ring);
    if (isLast) break;
    if (await card.locator(".choices").count()) {
      await card.locator(".choices button").nth(answers[found.questions]).click();
      found.questions += 1;
      found.questionsInSight += Number(phone.areAnswersInSight);
    } else if (isIntroduction) {
      // A new step ignores its buttons at first. The alternative to the reload only simulates it.
      await advance(page, 720);
      const alternative = card.locator(".alternative");
      if (shown === await text()) await ((await alternative.count()) ? alternative : card.locator(".main").first()).click();
    } else {
      await card.locator(".lesson-go .main").click();
    }
    await until(text, (next) => next && next !== shown, "the next step", PATIENCE, passing(page));
  }
  if (rings.size > 1) found.faults.push(`the ring has the heights ${[...rings]}`);
  return found;
}

/** Opens the card's result code if it is closed, and returns the card's faults then. */
export async function resultCodeFaults(page) {
  const summary = page.locator(".result-code:not([open]) summary");
  if (!(await summary.count())) return [];
  await summary.click();
  return (await inspectCard(page)).flatMap(({ faults }) => faults);
}
