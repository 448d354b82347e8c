// The places in several lessons, the totals of answers and the editor's script, also after release 0.9.1 has written to the
// same storage, as a page that it saved does.

import assert from "node:assert/strict";
import { test } from "node:test";
import { openPage } from "../page/harness/open.mjs";
import { soon } from "../page/harness/soon.mjs";
import { shows } from "../page/harness/tasks.mjs";
import { text } from "./harness/outcome.mjs";
import { openStored } from "./harness/stored.mjs";

const { local, link, written, opened } = JSON.parse(await text("places.json"));

/** Returns the task that *Continue* opens, and the places and totals that the page's own link carries. */
async function status(page) {
  const dialog = page.getByRole("dialog", { name: "Learn" });
  await dialog.getByText("Continue on another device").click();
  const words = new URL(await dialog.getByRole("textbox").inputValue()).hash.split(/[=.]/);
  const next = (await dialog.locator("button.main").innerText()).replace(/\s+/g, " ");
  const totals = words.map((word) => word.split("~")).filter(({ length }) => length === 4).map(([kind, , , total]) => `answered-${kind}-${total}`);
  return [next, ...words.filter((word) => /^(again|place)-/.test(word)), ...totals];
}

const AS_STORED = [
  "Continue at step 4 1.2 A split vote",
  "again-first-election@2-0-0", "place-no-op@2-0-0", "place-one-entry@2-0-0", "place-split-vote@4-1-0", "answered-committed-6",
];

test("each lesson has its place, in storage and in a link", async (t) => {
  for (const { page } of [await openStored(t, local, "?learn"), await openPage(t, { query: `?learn${link}` })]) {
    assert.deepEqual(await status(page), AS_STORED);
    await page.getByRole("button", { name: "Continue at step 4" }).click();
    await shows(page, "It votes for S5, too");
  }
});

test("the work in release 0.9.1 counts, and the other places stay", async (t) => {
  const { page } = await openStored(t, { ...local, ...written }, "?learn");
  assert.deepEqual(await status(page), [
    "Continue at step 2 1.3 Timeouts and latency",
    "again-first-election@2-0-0", "place-no-op@2-0-0", "place-split-vote@4-1-0", "place-timing@2-0-0", "answered-committed-6",
  ]);
  assert.match(await page.getByRole("dialog", { name: "Learn" }).getByRole("textbox").inputValue(), /\.committed~1~11100~/);
});

test("a lesson that release 0.9.1 has only opened does not move Continue", async (t) => {
  const { page } = await openStored(t, { ...local, ...written, ...opened }, "?learn");
  assert.equal((await status(page))[0], AS_STORED[0]);
});

test("a new tab has the editor's script", async (t) => {
  const { page } = await openStored(t, { ...local, ...written }, "?panels=script&paused");
  await page.locator(".views").getByRole("button", { name: "Script", exact: true }).click();
  await soon(() => page.getByRole("textbox", { name: "Script" }).inputValue(), "elect S2\ncrash S2");
});
