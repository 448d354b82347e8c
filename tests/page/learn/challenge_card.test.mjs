// The texts of a challenge's card, and the parts of the page that a phone leaves out.

import assert from "node:assert/strict";
import { test } from "node:test";
import { advanceUntil, passing } from "../harness/frames.mjs";
import { openCluster, speak } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { SIZES } from "../harness/layout.mjs";
import { card, command, shows } from "../harness/tasks.mjs";

/** @typedef {import("playwright-core").Page} Page */

const PHONE = { viewport: SIZES[0], hasTouch: true };
const LAPTOP = { viewport: { width: 1440, height: 900 } };

/**
 * Returns the query of a teacher's challenge, in which S1 has committed an entry and S2 is to lead.
 * @param {string} task
 * @param {string} ending the lines after the solution
 */
const ownChallenge = (task, ending = "") =>
  `script=${encodeURIComponent(`elect S1\nwait 100ms\n> ${task}\ngoal "S2 leads" when S2 leader\ntimeout S2\n> Midway.\nwait until S2 leader\n${ending}`)}`;

/**
 * @param {import("node:test").TestContext} t
 * @param {string} query
 * @param {import("playwright-core").BrowserContextOptions} context
 */
async function open(t, query, context) {
  const opened = await openCluster(t, { query: `?${query}&speed=1`, context });
  await advanceUntil(opened.page.locator(".goals"));
  await opened.cluster.until(({ playing }) => !playing, "the start of the challenge");
  return opened;
}

/**
 * @param {Page} page
 * @param {string[]} lines
 */
async function solve(page, lines) {
  for (const line of lines) await command(page, line);
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await shows(page, "Solved with");
}

/** @param {Page} page */
const paragraphs = (page) => card(page).locator(".lesson-says > p:visible").allTextContents();

for (const [device, context] of Object.entries({ phone: PHONE, laptop: LAPTOP })) {
  test(`on a ${device}, the closing note replaces the task for as long as the challenge is solved`, async (t) => {
    const { page } = await open(t, "challenge=two-leaders", context);
    const task = await paragraphs(page);
    await solve(page, ["disconnect S1", "timeout S5"]);
    assert.match(String(await paragraphs(page)), /^One solution: S1 was cut off, .* so it cannot commit anything \(§5\.2\)\.$/);
    await speak(page, "zh-Hans");
    await soon(async () => String(await paragraphs(page)), /^一种解法： S1 被断开/, passing(page));
    await speak(page, "en");
    await card(page).locator(".lesson-says").focus();
    await page.keyboard.press("Control+z");
    await soon(() => paragraphs(page), task, passing(page));
  });
}

test("a teacher's solved challenge shows its closing note, or else no task", async (t) => {
  for (const [ending, expected] of Object.entries({ "> Terms\n> decide.": ["One solution: Terms decide."], "": [] })) {
    const { page } = await open(t, ownChallenge("Elect S2.", ending), LAPTOP);
    await solve(page, ["timeout S2"]);
    assert.deepEqual(await paragraphs(page), expected);
  }
});

test("a phone shows the count from the first action on, and the logs from the first entry on", async (t) => {
  const { page } = await open(t, "challenge=two-replies", PHONE);
  const visible = () => Promise.all([page.getByText(/actions? so far/).isVisible(), page.locator(".logs").isVisible()]);
  assert.deepEqual(await visible(), [false, false]);
  await page.setViewportSize(LAPTOP.viewport);
  assert.deepEqual(await visible(), [true, true]);
  await page.setViewportSize(PHONE.viewport);
  await command(page, "set x 1");
  await soon(visible, [true, true]);
});

test("a phone keeps the empty logs of a challenge about votes or disks", async (t) => {
  for (const query of ["challenge=split-vote", "challenge=wiped-disk&lang=zh-Hans"]) {
    const { page } = await open(t, query, PHONE);
    assert.ok(await page.locator(".logs").isVisible(), query);
  }
});

test("a phone shows a selected server's index marks only with the panels, or if the task names them", async (t) => {
  const hasMarks = (/** @type {Page} */ page) =>
    page.locator(".log-row :is(.commit-mark, .applied-mark, .marks)").evaluateAll((marks) => marks.some((mark) => getComputedStyle(mark).display !== "none"));
  const select = async (/** @type {string} */ task) => {
    const { page } = await open(t, ownChallenge(task), PHONE);
    await page.locator('[data-server="S1"]').tap();
    await page.locator(".stage-card").waitFor();
    return page;
  };
  assert.equal(await hasMarks(await select("Watch nextIndex.")), true);
  const page = await select("Elect S2.");
  assert.equal(await hasMarks(page), false);
  await page.getByRole("button", { name: "Inspect" }).tap();
  await soon(() => hasMarks(page), true);
});
