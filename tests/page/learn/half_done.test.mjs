// Every way back to a half-done lesson, quiz or challenge continues it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { Cluster } from "../harness/cluster.mjs";
import { openFromLearn } from "../harness/course.mjs";
import { advanceUntil, passing } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { bootState, openPage } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { TASKS, answer, card, press, reload, shows } from "../harness/tasks.mjs";

/** @typedef {import("playwright-core").Page} Page */

const OFFER = "This task was left half done in this browser.";

/** Each task's link and row, the card's text at its start and after `work`, and the button that continues it. */
const HALF_DONE = {
  lesson: { link: "?lesson=split-vote", row: "A split vote", start: "1 of 7", place: "4 of 7", resume: "Continue at step 4", work: TASKS.lesson.work },
  quiz: {
    link: "?practice=chapter-1", row: "Questions: Elections", start: /^1 of 3/, place: /^2 of 3/, resume: "Continue",
    /** @param {Page} page */
    async work(page) {
      await answer(page);
      await press(page, "Next question");
      await shows(page, /^2 of 3/);
    },
  },
  challenge: {
    link: "?challenge=elect-s3", row: "Challenge: Elect S3", start: "0 actions so far", place: "1 action so far", resume: "Continue",
    /** @param {Page} page */
    async work(page) {
      await new Cluster(page).until(({ playing }) => !playing, "the start of the challenge");
      await TASKS.challenge.work(page);
    },
  },
};

/** @type {(page: Page, query: string) => Promise<void>} Opens a URL as a new tab does. */
async function visit(page, query) {
  const url = new URL(`${query}&speed=10`, page.url()).href;
  await page.goto("about:blank");
  await page.goto(url);
  await bootState(page, "running");
}

/** @type {(t: import("node:test").TestContext, task: typeof HALF_DONE[keyof typeof HALF_DONE]) => ReturnType<typeof openPage>} */
async function leaveHalfDone(t, { link, start, work }) {
  const opened = await openPage(t, { query: `${link}&speed=10` });
  await shows(opened.page, start);
  await work(opened.page);
  return opened;
}

for (const [kind, task] of Object.entries(HALF_DONE)) {
  test(`the row of a half-done ${kind} continues it, also in a second tab, and only Start again discards it`, async (t) => {
    const { page, context } = await leaveHalfDone(t, task);
    const second = await context.newPage();
    await second.goto(new URL("?learn&speed=10", page.url()).href);
    await openFromLearn(second, task.row);
    await shows(second, task.place);
    await second.close();

    await visit(page, "?learn");
    const row = page.locator(".course li", { has: page.getByText(task.row, { exact: true }) });
    await row.getByText("Half done").waitFor({ state: "attached" });
    await openFromLearn(page, task.row);
    await shows(page, task.place);
    await page.getByRole("button", { name: "Learn", exact: true }).click();
    await row.locator("> button").last().dispatchEvent("click");
    await shows(page, task.start);
    await visit(page, task.link);
    await shows(page, task.start);
  });

  test(`the link of a half-done ${kind} offers to continue it, or to start again`, async (t) => {
    const { page } = await leaveHalfDone(t, task);
    await visit(page, task.link);
    await shows(page, OFFER);
    await reload(page);
    await shows(page, OFFER);
    assert.deepEqual(await card(page).locator(".lesson-go button").allInnerTexts(), ["Start again", task.resume]);
    assert.deepEqual(await violations(page), []);
    await card(page).getByRole("button", { name: task.resume }).press("Enter");
    await shows(page, task.place);
    await reload(page);
    await shows(page, task.place);

    await visit(page, task.link);
    await press(page, "Start again");
    await shows(page, task.start);
    await visit(page, task.link);
    await shows(page, task.start);
  });
}

test("Continue leads back into a quiz, and search into a lesson", async (t) => {
  const { page } = await leaveHalfDone(t, HALF_DONE.lesson);
  await visit(page, HALF_DONE.quiz.link);
  await HALF_DONE.quiz.work(page);
  await visit(page, "?learn");
  await page.getByRole("dialog", { name: "Learn" }).locator("button.main").click();
  await shows(page, HALF_DONE.quiz.place);
  await visit(page, "?paused");
  await page.locator("[data-server]").first().waitFor();
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Question or command" }).fill("A split vote");
  await page.getByRole("option", { name: /^Lesson: A split vote/ }).click();
  await shows(page, HALF_DONE.lesson.place);
});

test("presenter mode and a link with a time start at the beginning, and an answer there leaves a further place", async (t) => {
  const { page } = await leaveHalfDone(t, HALF_DONE.lesson);
  await press(page, "Next");
  await shows(page, "5 of 7");
  await visit(page, "?lesson=split-vote&at=0");
  await shows(page, "1 of 7");
  await visit(page, "?lesson=split-vote&present");
  await press(page, "Next");
  await shows(page, "2 of 7");
  await press(page, "Next");
  await press(page, "It keeps its vote for S1");
  await shows(page, "4 of 7");
  await visit(page, "?lesson=split-vote");
  await press(page, "Continue at step 5");
  await shows(page, "5 of 7");
  await press(page, "Back");
  await shows(page, "Your answer: It votes for S5, too");
});

test("a figure does not offer the place of the full page", async (t) => {
  const { page, frameOf } = await openHost(t, { body: `<raft-glass id="one" lesson="split-vote" speed="10" loading="eager"></raft-glass>` });
  await frameOf("#one");
  await page.evaluate(() => localStorage.setItem("raftglass/preference/progress-1", "place-split-vote@4-1-0"));
  await page.reload();
  await shows(await frameOf("#one"), "1 of 7");
});

test("going back to a question shows the chosen answer", async (t) => {
  const { page } = await leaveHalfDone(t, HALF_DONE.lesson);
  await press(page, "Back");
  await advanceUntil(card(page).getByRole("button", { name: "It keeps its vote for S1" }));
  await soon(() => card(page).locator("[aria-pressed=true]").allTextContents(), ["1It votes for S5, too"], passing(page));
});
