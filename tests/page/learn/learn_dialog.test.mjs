// The links and buttons of the Learn dialog that lead elsewhere than the course's next step.

import assert from "node:assert/strict";
import { test } from "node:test";
import { openFromLearn } from "../harness/course.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { TASKS, query, shows } from "../harness/tasks.mjs";

/**
 * Opens the dialog for a student with this progress.
 * @param {import("node:test").TestContext} t
 * @param {string} progress as in a progress link
 * @param {import("playwright-core").BrowserContextOptions} context
 */
async function openLearn(t, progress = "", context = {}) {
  const opened = await openCluster(t, { query: `?learn&speed=10${progress && `#learned=${progress}`}`, context });
  return { ...opened, dialog: opened.page.getByRole("dialog", { name: "Learn" }) };
}

/**
 * Returns the heading of the page that the article's link leads to.
 * @param {import("playwright-core").Page} page
 */
async function articleTitle(page) {
  const url = await page.getByRole("link", { name: "Raft in ten minutes" }).evaluate((link) => link.href);
  return (await (await page.request.get(url)).text()).match(/<h1[^>]*>([^<]*)/)?.[1];
}

test("the article's link leads to the article, and a short answer opens its lesson", async (t) => {
  const { page, dialog } = await openLearn(t);
  assert.equal(await articleTitle(page), "Raft in ten minutes");
  await dialog.getByText("Short answers").click();
  await dialog.locator(".answers").getByRole("button", { name: "A split vote" }).first().click();
  await shows(page, "1 of 7");
  assert.equal(query(page), "?lesson=split-vote&speed=10");
});

test("the course's rows open an optional challenge and Write Raft, and a student still has the article", async (t) => {
  const { page } = await openLearn(t, "first-election");
  assert.equal(await articleTitle(page), "Raft in ten minutes");
  await openFromLearn(page, "Challenge: Elect S3");
  await shows(page, "Make S3 the leader.");
  await TASKS.write.start(page);
  assert.equal(query(page), "?write&speed=10");
});

test("a lesson that is not the next step continues from its row", async (t) => {
  const { page, dialog } = await openLearn(t, "split-vote@2");
  await dialog.getByRole("button", { name: "Skip this lesson" }).click();
  await dialog.getByRole("listitem").getByRole("button", { name: /^A split vote.*Half done/ }).click();
  await shows(page, "2 of 7");
  assert.equal(query(page), "?lesson=split-vote&speed=10");
});

test("Practice opens the lesson for the weakest kind of question, and the user study's quiz", async (t) => {
  const { page, dialog } = await openLearn(t, "timing~1~000");
  await dialog.getByRole("button", { name: "Practice", exact: true }).click();
  await dialog.getByRole("button", { name: "Lesson: A split vote" }).click();
  await shows(page, "1 of 7");
  assert.equal(query(page), "?lesson=split-vote&speed=10");
  await TASKS.quiz.start(page);
  await shows(page, "Diego Ongaro and John Ousterhout");
});

test("the progress link is copied, and carries the progress", async (t) => {
  const { page, dialog } = await openLearn(t, "first-election.split-vote", { permissions: ["clipboard-read", "clipboard-write"] });
  await dialog.getByText("Continue on another device").click();
  await dialog.getByRole("button", { name: "Copy link" }).click();
  await dialog.getByText("Link copied.").waitFor();
  const { search, hash } = new URL(await page.evaluate(() => navigator.clipboard.readText()));
  const other = await openCluster(t, { query: search + hash });
  await soon(() => other.page.locator(".course-progress").innerText(), /^2 of 30 done/);
});
