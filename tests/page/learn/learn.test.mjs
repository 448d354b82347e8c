// Lessons: from the list to the end of one, with a wrong and a right answer, back and on again.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { openFromLearn } from "../harness/course.mjs";
import { advance, advanceUntil, passing } from "../harness/frames.mjs";
import { bootState, openCluster, openPage, pastOpen, speak } from "../harness/open.mjs";
import { soon, until } from "../harness/soon.mjs";

const lesson = (page) => page.getByRole("region", { name: "Notes of the script" });
const press = (page, name) => lesson(page).getByRole("button", { name, exact: true }).click();
/** The step that is read, once it is the one that is meant and time stands still. */
const step = (page, number) => advanceUntil(lesson(page).locator(".lesson-card:not(.passing)").getByText(`${number} of 7`, { exact: true }));

test("a lesson is read from its card to its end", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?learn&speed=10" });
  const list = page.getByRole("dialog", { name: "Learn" });
  await list.getByText("0 of 26 done").waitFor();
  assert.deepEqual(await violations(page), []);
  await list.getByRole("button", { name: "A split vote" }).click();
  await step(page, 1);
  assert.equal((await cluster.view()).playing, false, "time passes while somebody reads");
  await press(page, "Next");
  await step(page, 2);
  await press(page, "Next");
  await step(page, 3);
  assert.deepEqual(await violations(page), []);
  await press(page, "It votes for S5, too");
  await step(page, 4);
  await advanceUntil(lesson(page).getByText("The answer is: It keeps its vote for S1"));
  await advanceUntil(lesson(page).getByText("If servers could vote twice, S1 and S5 could both get a majority"));
  await lesson(page).getByText("Why", { exact: true }).click();
  await advanceUntil(lesson(page).getByText("votedFor"));
  assert.deepEqual(await violations(page), []);

  // Back to the question and to the moment at which it was asked, and on again.
  const time = async () => (await cluster.view()).timeUs;
  const later = await time();
  await press(page, "Back");
  await step(page, 3);
  assert.ok(await time() < later, "the run is where it was");
  await press(page, "Back");
  await step(page, 2);
  await press(page, "Next");
  await step(page, 3);
  await press(page, "Next");
  await step(page, 4);
  assert.equal(await time(), later);

  await press(page, "Next");
  await step(page, 5);
  await press(page, "Yes, in a new term");
  await step(page, 6);
  await advanceUntil(lesson(page).getByText("Right."));
  await press(page, "Next");
  await advanceUntil(lesson(page).getByText("If nobody wins a term, a timeout starts the next."));
  await advanceUntil(lesson(page).getByRole("button", { name: "Exam questions" }));
  await press(page, "All lessons");
  await list.getByText("1 of 26 done").waitFor();
  await page.keyboard.press("Escape");
  await press(page, "Next lesson: Timeouts and latency");
  await advanceUntil(lesson(page).getByText("1 of 7", { exact: true }));
});

test("a lesson has a place in the tab's history, and leaving it returns to the run before", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?servers=4&seed=7&speed=10" });
  await cluster.leader();
  await page.locator(".head").getByRole("button", { name: "Learn", exact: true }).click();
  await openFromLearn(page, "The life of an entry");
  await advanceUntil(lesson(page).getByText("S1 leads a cluster of three servers."));
  assert.equal(new URL(page.url()).search, "?lesson=one-entry&speed=10");
  await press(page, "Leave");
  await cluster.until(({ servers }) => servers.length === 4, "the run before");
  assert.equal(new URL(page.url()).search, "?speed=10");
  await page.goBack();
  await advanceUntil(lesson(page).getByText("S1 leads a cluster of three servers."));
  await page.goBack();
  await cluster.until(({ servers }) => servers.length === 4, "the run before");
});

test("Enter leads to the next step while nothing else has the focus, and chooses no answer", async (t) => {
  const { page } = await openCluster(t, { query: "?lesson=split-vote&speed=10" });
  for (const number of [1, 2, 3]) {
    await step(page, number);
    await page.keyboard.press("Enter");
  }
  await press(page, "Back");
  await step(page, 2);
});

test("a lesson has an address, goes on where it was left, and is left", async (t) => {
  const { page } = await openCluster(t, { query: "?lesson=split-vote&speed=10" });
  await step(page, 1);
  await press(page, "Next");
  await step(page, 2);
  await press(page, "Leave");
  await page.getByText("2 of 7", { exact: true }).waitFor({ state: "detached" });
  await page.locator(".head").getByRole("button", { name: "Learn", exact: true }).click();
  await page.getByRole("button", { name: "Continue at step 2" }).click();
  await step(page, 2);
  await press(page, "Back");
  await step(page, 1);
});

test("answers that were given before the page was loaded again, or the lesson was left, count", async (t) => {
  const { page } = await openCluster(t, { query: "?lesson=split-vote&speed=10" });
  await step(page, 1);
  await press(page, "Next");
  await step(page, 2);
  await press(page, "Next");
  await step(page, 3);
  await press(page, "It keeps its vote for S1");
  await step(page, 4);
  await page.reload();
  await bootState(page, "running");
  await step(page, 4);
  await press(page, "Leave");
  await page.locator(".head").getByRole("button", { name: "Learn", exact: true }).click();
  await page.getByRole("button", { name: "Continue at step 4" }).click();
  await step(page, 4);
  await press(page, "Next");
  await step(page, 5);
  await press(page, "Yes, in a new term");
  await step(page, 6);
  await press(page, "Next");
  await advanceUntil(lesson(page).getByText("2 of 2 questions answered correctly"));
});

test("a lesson goes on in the language that is chosen", async (t) => {
  const { page } = await openCluster(t, { query: "?lesson=split-vote&speed=10" });
  await step(page, 1);
  await press(page, "Next");
  await step(page, 2);
  await speak(page, "zh-Hans");
  const card = page.locator(".lesson-card:not(.passing)");
  await advanceUntil(card.getByText("S1 和 S5 的定时器同时到期"));
  await advanceUntil(card.getByText("2/7", { exact: true }));
});

test("a lesson is read in Chinese", async (t) => {
  const { page } = await openCluster(t, { query: "?lesson=first-election&lang=zh" });
  await advanceUntil(page.locator(".lesson").getByText("时间分为任期"));
});

test("a reader may try anything in a lesson, which goes on where it was", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?lesson=crashes&speed=10" });
  const says = (text) => advanceUntil(lesson(page).locator(".lesson-card:not(.passing)").getByText(text));
  const roles = (expected) => cluster.until(({ servers }) => servers.map(({ role }) => role[0]).join("") === expected, expected);
  await says("1 of 8");
  await pastOpen(page);
  // The leader crashes, and time passes.
  await page.keyboard.press("1");
  await page.keyboard.press("c");
  await roles("sffff");
  await says("A moment ago");
  const { timeUs } = await cluster.play();
  await cluster.until((view) => view.timeUs > timeUs, "time to pass");
  await press(page, "Return to this step");
  await roles("lffff");
  assert.equal((await cluster.view()).playing, false);
  await press(page, "Next");
  await says("2 of 8");
  await roles("lffss");
  // What the lesson has done itself is taken back.
  await page.keyboard.press("Control+z");
  await roles("lffsf");
  await press(page, "Yes, three of five servers can store it");
  await says("S1, S2 and S3 have the entry on disk.");
  await roles("lffss");
});

test("a lesson still waits after its past was played again", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?lesson=split-vote&speed=10", panels: true });
  await step(page, 1);
  await press(page, "Next");
  await step(page, 2);
  const time = async () => (await cluster.view()).timeUs;
  const there = await time();
  await page.keyboard.press(",");
  await page.keyboard.press(",");
  await soon(async () => await time() < there, true);
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await soon(async () => (await cluster.view()).playing, false, passing(page));
  assert.equal(await time(), there, "it has gone on without its reader");
  await step(page, 2);
  await press(page, "Next");
  await step(page, 3);
});

test("by keyboard, the focus goes on with the text of each step", async (t) => {
  const { page } = await openPage(t, { query: "?lesson=one-entry&speed=10" });
  const card = page.locator(".lesson-card");
  const answers = card.getByRole("list", { name: "Answers" }).getByRole("button");
  const next = card.getByRole("button", { name: "Next", exact: true });
  await advanceUntil(next);
  await next.focus();
  while (!(await answers.count())) {
    await page.keyboard.press("Enter");
    await advance(page);
    await advanceUntil(card.locator(".lesson-go .main, ul button").first());
  }
  await until(() => page.evaluate(() => document.activeElement.className), (name) => name === "lesson-says", "the focus");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await advanceUntil(card.locator(".verdict"));
  assert.notEqual(await page.evaluate(() => document.activeElement.tagName), "BODY");
});
