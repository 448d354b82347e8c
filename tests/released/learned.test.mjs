// What browsers have kept of people who learn: what they had reached is still there, and what was open goes on where it was.

import { test } from "node:test";
import { advanceUntil } from "../page/harness/frames.mjs";
import { openPage } from "../page/harness/open.mjs";
import { text } from "./harness/outcome.mjs";
import { PATIENCE } from "./harness/visit.mjs";

const LESSON = "run-s7cf64e91350bc3f";
const CHALLENGE = "run-sc0f4499e4d0d729";
const QUESTION = "run-sae182d7e497b792";

/** An ordinary visit of a browser that had this run open last. */
async function visit(t, run, query = "") {
  const { local } = JSON.parse(await text("learned.json"));
  const keep = (kept) => {
    if (!localStorage.length) for (const [key, value] of Object.entries(kept)) localStorage.setItem(key, value);
  };
  const { page } = await openPage(t, { query, before: (page) => page.addInitScript(keep, { ...local, "raftglass/last": run }) });
  page.setDefaultTimeout(PATIENCE);
  return { page, card: page.locator(".lesson-card:not(.passing)") };
}

test("a lesson goes on at its step with the answers that were given, on each visit", async (t) => {
  const { page, card } = await visit(t, LESSON);
  await advanceUntil(card.getByText("4 of 7", { exact: true }));
  await page.reload();
  await advanceUntil(card.getByText("4 of 7", { exact: true }));
  const next = card.getByRole("button", { name: "Next", exact: true });
  await next.click();
  await advanceUntil(card.getByText("5 of 7", { exact: true }));
  await card.getByRole("button", { name: "Yes, in a new term" }).click();
  await advanceUntil(card.getByText("6 of 7", { exact: true }));
  await next.click();
  await advanceUntil(card.getByText("1 of 2 questions answered correctly"));
});

test("a challenge goes on with the actions that were tried", async (t) => {
  const { card } = await visit(t, CHALLENGE);
  await advanceUntil(card.getByText("Solved with 2 actions. Best known: 1."));
});

test("a series of exam questions goes on with its question", async (t) => {
  const { card } = await visit(t, QUESTION);
  await advanceUntil(card.getByText("2 of 10"));
  await advanceUntil(card.getByRole("button", { name: "Answer", exact: true }));
});

test("lessons that were read, challenges that were solved and exam questions that were answered count", async (t) => {
  const { page } = await visit(t, LESSON, "?learn");
  const list = page.getByRole("dialog", { name: "Learn" });
  await list.getByText("1 of 26 done").waitFor();
  await list.getByRole("button", { name: "Continue at step 4" }).waitFor();
  await list.getByRole("button", { name: "Challenges" }).click();
  await list.getByText("solved with 2 actions").waitFor();
  await list.getByRole("button", { name: "Practice", exact: true }).click();
  await list.getByText(/of the last 1 right/).waitFor();
});

test("a progress link of release 0.2.0 counts in the course", async (t) => {
  const link = "first-election.split-vote.timing.elect-s3*2.figure-8@4-1.timing~2~110.longer-log~elected~1~3~3";
  const { page } = await openPage(t, { query: `?learn#learned=${link}` });
  const list = page.getByRole("dialog", { name: "Learn" });
  await list.locator("summary", { hasText: "Elections" }).getByText("✓ Done").waitFor();
  await list.getByRole("button", { name: /^Continue at step 4.*Figure 8/ }).waitFor();
});
