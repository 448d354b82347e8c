// The course: one Continue button in Learn, and a button at the end of each task that opens the next one.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { openFromLearn } from "../harness/course.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { bootState, openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { Student } from "../harness/student.mjs";

/** @typedef {import("playwright-core").Page} Page */

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true };
const ELECTION_LESSONS = "first-election.split-vote.timing";

/** @param {Page} page */
const learn = (page) => page.getByRole("dialog", { name: "Learn" });
/** @param {Page} page */
const continueButton = (page) => learn(page).locator("button.main");
/** @param {Page} page */
const openLearn = (page) => page.locator(".head").getByRole("button", { name: "Learn", exact: true }).click();

/**
 * Waits until *Continue* has this text.
 * @param {Page} page
 * @param {string} expected
 */
const continues = (page, expected) => soon(async () => (await continueButton(page).innerText()).replace(/\s+/g, " "), expected);

test("the primary buttons lead from the first visit through chapter 1", async (t) => {
  const { page } = await openCluster(t, {});
  assert.deepEqual(await new Student(page).follow(6), [
    "Start lesson 1",
    "Next lesson: A split vote",
    "Next lesson: Timeouts and latency",
    "Next: 3 questions",
    "Break this Raft: a late vote",
    "Next chapter: Log replication",
  ]);
  await openLearn(page);
  await continues(page, "Continue 2.1 The life of an entry");
  await learn(page).getByText("5 of 30 done").waitFor();
});

test("after a skipped introduction, Learn leads to lesson 1", async (t) => {
  const { page } = await openCluster(t, { context: PHONE });
  await page.getByRole("button", { name: "Skip", exact: true }).tap();
  await page.getByRole("button", { name: "Learn", exact: true }).tap();
  await learn(page).getByRole("button", { name: /1\.1 The first election/ }).first().tap();
  await advanceUntil(page.locator(".lesson-card").getByText("Time is divided into terms."));
});

test("Learn opens with the focus on Continue, and shows Write Raft on a phone without scrolling", async (t) => {
  const { page } = await openCluster(t, { query: "?learn&speed=10", context: PHONE });
  await continues(page, "Start the course 1.1 The first election");
  await learn(page).getByText(/^About \d+ min left/).waitFor();
  const { y, height } = await learn(page).getByRole("button", { name: /^Write Raft/ }).boundingBox();
  assert.ok(y + height <= PHONE.viewport.height - 16, `Write Raft is at ${y} px`);
  assert.deepEqual(await violations(page), []);
  await page.keyboard.press("Enter");
  const student = new Student(page, { input: "touch" });
  await student.press(student.card.getByRole("button", { name: "Next", exact: true }));
  const { place } = await student.waitForCard(({ kind }) => kind === "question", "the first question");

  await page.goto(new URL("?seed=5&learn&speed=10", page.url()).href);
  await continues(page, "Continue at step 2 1.1 The first election");
  await continueButton(page).tap();
  await student.waitForCard((card) => card.place === place, "the step at which the lesson was left");
});

test("Continue passes a step that was skipped or left out", async (t) => {
  const { page } = await openCluster(t, { query: `?learn&speed=10#learned=${ELECTION_LESSONS}` });
  await continues(page, "Continue 1.4 Questions: Elections");
  await learn(page).getByRole("button", { name: "Skip these questions" }).click();
  await continues(page, "Continue 1.5 Break this Raft: a late vote");
  await page.reload();
  await bootState(page, "running");
  await continues(page, "Continue 1.5 Break this Raft: a late vote");
  await learn(page).getByRole("button", { name: "Skip this challenge" }).waitFor();

  await openFromLearn(page, "A leader in a minority");
  await new Student(page).finishTask();
  await openLearn(page);
  await continues(page, "Continue 2.4 Questions: Log replication");
});

test("Continue returns to the open task without restarting it", async (t) => {
  const { page } = await openCluster(t, { query: `?learn#learned=${ELECTION_LESSONS}.elect-s3*1` });
  await continueButton(page).click();
  const student = new Student(page);
  await student.waitForCard(({ kind }) => kind === "question", "the first question");
  await student.answer();
  await openLearn(page);
  await continueButton(page).click();
  await learn(page).waitFor({ state: "detached" });
  await student.press(student.card.locator(".lesson-go .main"));
  await student.waitForCard(({ place }) => place.includes("2 of 3"), "the second question");
});

test("a link of release 0.2.0 counts, and a new one also carries the position and the rules", async (t) => {
  const { page } = await openCluster(t, { query: `?learn#learned=${ELECTION_LESSONS}.elect-s3*2.figure-8@4-1.timing~2~110` });
  await learn(page).getByText("4 of 30 done").waitFor();
  await continues(page, "Continue at step 4 3.2 Figure 8: a majority is not enough");
  await learn(page).getByRole("button", { name: "Skip this lesson" }).click();
  await learn(page).getByText("Continue on another device").click();
  const { hash } = new URL(await learn(page).getByRole("textbox").inputValue());

  const other = await openCluster(t, { query: `?learn${hash.replace(/end$/, "wrote-rules.end")}` });
  await learn(other.page).getByText("5 of 30 done").waitFor();
  await continues(other.page, "Continue 3.3 Figure 8 (e): safe after all");
});
