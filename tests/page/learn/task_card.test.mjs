// The card of a task: its room on the page, its keys and its focus.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { advance, advanceUntil, passing } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { openPage } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";

/** @typedef {import("playwright-core").Page | import("playwright-core").Frame} Target */

/** The parts of the page that belong to the cluster. */
const CLUSTER_PARTS = ":is(.stage, .dock, .strip, .deck, .narration):visible";

/** @type {(page: Target, name: string | RegExp) => import("playwright-core").Locator} */
const button = (page, name) => page.locator(".lesson-card").getByRole("button", { name, exact: true });

/**
 * Returns whether the first element that matches `selector` is inside the window, neither clipped nor covered.
 * @param {Target} page
 * @param {string} selector
 */
function isInSight(page, selector) {
  return page.locator(selector).first().evaluate((element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint((left + right) / 2, y)));
  });
}

/** @param {Target} page */
const cardHasFocus = (page) => page.evaluate(() => Boolean(document.activeElement?.closest(".lesson-card")));

for (const [width, height, embed] of [[800, 580, ""], [390, 844, ""], [351, 626, "&embed"]]) {
  test(`a question fills ${width}×${height}, shows its right answer, and has the cluster only for Watch`, async (t) => {
    const { page } = await openPage(t, { query: `?practice=study-1-2${embed}`, context: { viewport: { width, height } } });
    await advanceUntil(button(page, "Answer"));
    assert.equal(await page.locator(CLUSTER_PARTS).count(), 0);
    assert.ok((await page.locator(".lesson-card").boundingBox()).width > 0.9 * width);
    assert.ok(await isInSight(page, ".lesson-go .main"));
    await page.keyboard.press("1");
    await page.keyboard.press("Enter");
    await advanceUntil(button(page, "Next question"));
    await soon(() => isInSight(page, "[data-taken=missed] button"), true);
    assert.ok(await isInSight(page, ".verdict"));
    assert.ok(await isInSight(page, ".lesson-go .main"));

    await page.goto(page.url().replace("study-1-2", "elected-2-71"));
    await page.locator(".choices button").first().click();
    await button(page, "Answer").click();
    await button(page, "Watch").click();
    await advanceUntil(page.locator(".stage"));
    await advanceUntil(page.locator(".deck"));
  });

  test(`the rules fill ${width}×${height}, and the search is always in sight`, async (t) => {
    const { page } = await openPage(t, { query: `?rules${embed}`, context: { viewport: { width, height } } });
    await advanceUntil(page.locator(".rules-list .choices"));
    assert.equal(await page.locator(CLUSTER_PARTS).count(), 0);
    for (let chosen = 1; chosen < 13; chosen += 1) {
      await page.keyboard.press("1");
      await page.getByText(`${chosen} of 13`).waitFor();
      await soon(() => isInSight(page, ".choices > li:last-child"), true);
      assert.ok(await isInSight(page, ".lesson-go .main"));
    }
  });
}

test("logs in a question, its answers and their reasons are drawn as entries, with a text for screen readers", async (t) => {
  const { page } = await openPage(t, { query: "?practice=study-1-2" });
  await advanceUntil(button(page, "Answer"));
  const terms = (selector) => page.locator(`${selector} .drawn-entry`).allTextContents();
  assert.deepEqual(await terms(".state"), ["1", "1", "3", "3", "3", "5"]);
  const colours = await page.locator(".state .drawn-entry").evaluateAll((entries) => entries.map((entry) => getComputedStyle(entry).borderColor));
  assert.equal(new Set(colours).size, 3);
  await button(page, "entries with terms 1, 1, 3, 3, 2, 2").click();
  await button(page, "Answer").click();
  await page.locator("[data-taken=wrong]").waitFor();
  assert.deepEqual(await terms("[data-taken=wrong] .option-reason"), ["1", "1", "3", "3", "2", "2"]);
  assert.deepEqual(await violations(page), []);
});

test("a lesson has the focus, is played with digits and Enter, and does not narrate how it is staged", async (t) => {
  const { page } = await openPage(t, { query: "?learn&speed=10", panels: true });
  await page.getByRole("dialog", { name: "Learn" }).getByRole("button", { name: /The first election/ }).last().click();
  const step = (number) => advanceUntil(page.locator(".lesson-card:not(.passing)").getByText(`${number} of 8`, { exact: true }));
  await step(1);
  await soon(() => cardHasFocus(page), true, passing(page));
  // Only the tooltip of the timeline's mark names those actions.
  assert.deepEqual(await page.getByText(/timer is set/).evaluateAll((all) => all.map(({ localName }) => localName)), ["title"]);
  await page.keyboard.press("Enter");
  await step(2);
  await page.reload();
  await step(2);
  await soon(() => cardHasFocus(page), true, passing(page));
  await page.keyboard.press("1");
  await step(3);
  assert.match(await page.locator(".feedback.wrong").innerText(), /The answer is: S3/);
  assert.equal(await page.locator(".log-name.selected, .inspector .badge").count(), 0, "the digit has selected a server");
  assert.match(await page.locator(".narration").innerText(), /^S3/);
  await page.keyboard.press("?");
  await page.getByRole("row", { name: /choose an answer/ }).waitFor();
});

test("the end of a lesson lists no settings, and Enter opens the next task", async (t) => {
  const { page } = await openPage(t, { query: "?lesson=one-entry&speed=10", panels: true });
  await advanceUntil(page.locator(".lesson-card"));
  while (!(await page.locator(".take-home").count())) {
    await page.keyboard.press((await page.locator(".choices").count()) ? "1" : "Enter");
    await advance(page);
  }
  assert.doesNotMatch(await page.locator(".narration").allTextContents().then(String), /dial|is now|timer is set/);
  await page.keyboard.press("Enter");
  await soon(() => page.url().includes("one-entry"), false, passing(page));
});

test("a challenge has the focus, and can be skipped", async (t) => {
  const { page } = await openPage(t, { query: "?challenge=elect-s3" });
  await soon(() => cardHasFocus(page), true, passing(page));
  await button(page, "Skip this challenge").click();
  await soon(() => page.url().includes("elect-s3"), false, passing(page));
});

test("an embedded card leaves the focus to its host, and with hide=exits nothing leads away from it", async (t) => {
  const { page, frameOf } = await openHost(t, {
    body: `<input id="field" aria-label="Name" autofocus>
      <raft-glass id="exam" practice="elected-1*2" hide="exits" loading="eager"></raft-glass>
      <raft-glass id="challenge" challenge="elect-s3" hide="exits" loading="eager"></raft-glass>`,
  });
  const [exam, challenge] = [await frameOf("#exam"), await frameOf("#challenge")];
  const buttons = (frame) => frame.locator(".lesson-card button").evaluateAll((all) => all.map((button) => button.ariaLabel));
  await advanceUntil(challenge.locator(".goals"));
  await advanceUntil(button(exam, "Answer"));
  assert.equal(await page.evaluate(() => document.activeElement.id), "field");
  assert.match(String(await buttons(challenge)), /^Hint[^,]*$/);
  for (const next of ["Next question", "Show the result"]) {
    await advanceUntil(button(exam, "Answer"));
    await exam.locator(".choices button").first().click();
    await button(exam, "Answer").click();
    await button(exam, next).click();
  }
  await exam.locator(".result").waitFor();
  assert.deepEqual(await buttons(exam), ["More questions"]);
});
