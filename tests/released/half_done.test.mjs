// The record of progress, its link, and the half-done tasks, as the release after 0.10.0 stored them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { openNewRun } from "../page/harness/branches.mjs";
import { storage } from "../page/harness/cluster.mjs";
import { openFromLearn } from "../page/harness/course.mjs";
import { openPage } from "../page/harness/open.mjs";
import { shows } from "../page/harness/tasks.mjs";
import { text } from "./harness/outcome.mjs";
import { openStored } from "./harness/stored.mjs";

const { local, link } = JSON.parse(await text("half_done.json"));

test("each half-done task continues, and the old keys stay as they are", async (t) => {
  const { page } = await openStored(t, local, "?learn&speed=10");
  for (const [row, place] of [["A split vote", "It votes for S5, too"], ["Questions: Elections", /^2 of 3/], ["Challenge: Elect S3", "1 action so far"]]) {
    await openFromLearn(page, row);
    await shows(page, place);
    await page.getByRole("button", { name: "Learn", exact: true }).click();
  }
  const stored = await storage(page);
  for (const key of ["lessons", "lesson-places", "practice", "practice-totals"].map((name) => `raftglass/preference/${name}`)) {
    assert.equal(stored[key], local[key]);
  }
});

test("the record and its link have every word, and a discarded place of an earlier release does not return", async (t) => {
  for (const { page } of [await openStored(t, local, "?learn"), await openPage(t, { query: `?learn${link}` })]) {
    const dialog = page.getByRole("dialog", { name: "Learn" });
    await dialog.getByText("Continue on another device").click();
    assert.equal(new URL(await dialog.getByRole("textbox").inputValue()).hash, link);
    assert.equal(await dialog.getByRole("alert").count(), 0);
  }
});

test("the attempts keep their numbers and marks", async (t) => {
  const { page } = await openStored(t, local, "?paused");
  const { rows } = await openNewRun(page);
  assert.deepEqual(await rows.filter({ hasText: "✓ solved" }).locator("b").allInnerTexts(), ["Challenge: Elect S3 (1)"]);
});

test("a copied attempt keeps its mark and its place, and a discarded quiz starts again", async (t) => {
  const copied = JSON.parse(await text("copied_attempt.json"));
  const { page } = await openStored(t, copied.local, "?paused&speed=10");
  const { rows } = await openNewRun(page);
  assert.deepEqual(await rows.locator("b", { hasText: "copy" }).allInnerTexts(), ["Challenge: Elect S3, copy"]);
  await page.keyboard.press("Escape");
  for (const [row, place] of [["Challenge: Elect S3", "2 actions so far"], ["Questions: Elections", /^1 of 3/]]) {
    await page.getByRole("button", { name: "Learn", exact: true }).click();
    await openFromLearn(page, row);
    await shows(page, place);
  }
});
