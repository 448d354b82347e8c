// Learn marks a chapter with mostly wrong answers for another look.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { openCluster } from "../harness/open.mjs";

/** @typedef {import("playwright-core").Page} Page */

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true };
const LOW_SCORES = "score-first-election-0-2 score-split-vote-2-2 score-timing-0-2 score-questions-timing-0-3 stale-vote*4";

/** @param {Page} page */
const chapter = (page) => page.locator(".course-chapter").first();
/** @param {Page} page */
const summary = (page) => chapter(page).locator("summary.course-row");

/**
 * Opens Learn on a phone, with chapter 1 finished.
 * @param {import("node:test").TestContext} t
 * @param {string} scores
 */
async function openFinished(t, scores) {
  /** @param {Page} page */
  const before = (page) => page.addInitScript((words) => {
    localStorage.setItem("raftglass/preference/lessons", `${words} first-election split-vote timing elect-s3*2`);
    localStorage.setItem("raftglass/preference/practice", "timing~1~000");
  }, scores);
  return (await openCluster(t, { query: "?learn", context: PHONE, before })).page;
}

/**
 * Returns the winner of an election. Each server votes for the first candidate that it hears of, itself included.
 * @param {string} text
 * @param {string[][]} rows the table of delays, if they differ
 */
function winner(text, rows) {
  const timers = [...text.matchAll(/(S\d)'s election timer is set to run out after (\d+)/g)];
  const size = Number(text.match(/There are (\d) servers/)?.[1]);
  const running = Array.from({ length: size }, (_, at) => `S${at + 1}`).filter((id) => !text.includes(`The leader, ${id},`));
  const everyDelay = text.match(/Every message takes (\d+)/)?.[1];
  /** @type {(timer: string[], id: string) => number} */
  const reaches = ([, from, at], id) =>
    Number(at) + (from === id ? 0 : Number(everyDelay ?? rows[running.indexOf(from) + 1][running.indexOf(id) + 1]));
  const candidates = timers.filter((own) => timers.every((other) => reaches(other, own[1]) >= reaches(own, own[1])));
  const votes = running.map((id) => candidates.toSorted((one, other) => reaches(one, id) - reaches(other, id))[0][1]);
  return running.find((id) => 2 * votes.filter((vote) => vote === id).length > size) ?? "No server";
}

/**
 * Returns the reply to a RequestVote in a cluster without logs.
 * @param {string[]} request the match of the question, with the receiver and the term
 * @param {string[][]} rows the table of servers
 */
function reply([, receiver, term], rows) {
  const [, current, vote] = rows.find(([id]) => id === receiver) ?? [];
  return current === term && vote !== "none" ? `It refuses. currentTerm: ${term}, votedFor: ${vote}` : "It grants its vote.";
}

/**
 * Answers a question of the first chapter's quiz.
 * @param {import("playwright-core").Locator} card
 */
async function answerRight(card) {
  const text = (await card.textContent()) ?? "";
  const rows = await card.locator("tr").evaluateAll((all) => all.map((row) => [...row.children].map((cell) => cell.textContent ?? "")));
  const request = text.match(/(S\d) receives a RequestVote from S\d with term (\d+)/);
  await card.getByRole("button", { name: request ? reply(request, rows) : winner(text, rows) }).tap();
  await card.locator("button.main").tap();
  await card.locator(".verdict .good").waitFor();
}

test("Learn names the steps to repeat, and right answers clear the mark", async (t) => {
  const page = await openFinished(t, LOW_SCORES);
  await summary(page).getByText("Most answers were wrong. Repeat 1.1, 1.3, 1.4.").waitFor();
  await summary(page).getByText("Take another look").tap();
  assert.deepEqual(await chapter(page).locator("> ul small").allTextContents(), [
    "Repeat: 0 of 2 right", "✓ Done", "Repeat: 0 of 2 right", "Repeat: 0 of 3 right", "✓ Done",
  ]);
  assert.deepEqual(await violations(page), []);

  await chapter(page).getByRole("button", { name: "Questions: Elections" }).tap();
  const card = page.locator(".lesson-card");
  for (const number of [1, 2, 3]) {
    await card.locator(".lesson-place", { hasText: `${number} of 3` }).waitFor();
    await answerRight(card);
    await card.locator("button.main").tap();
  }
  await page.getByRole("button", { name: "Learn", exact: true }).tap();
  await summary(page).getByText("✓ Done").waitFor();
  assert.equal(await page.locator(".to-repeat").count(), 0);
});

test("a progress link carries the mark", async (t) => {
  const page = await openFinished(t, LOW_SCORES);
  await page.getByText("Continue on another device").tap();
  const { hash } = new URL(await page.getByRole("dialog").getByRole("textbox").inputValue());
  const other = await openCluster(t, { query: `?learn${hash}` });
  await summary(other.page).getByText("Take another look").waitFor();
});

test("a chapter of an earlier release stays done", async (t) => {
  await summary(await openFinished(t, "")).getByText("✓ Done").waitFor();
});
