// The replay of a broken rule beside the panels.

import assert from "node:assert/strict";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openPage } from "../harness/open.mjs";
import { choosePaperLines } from "../harness/rules.mjs";
import { WRONG_LINE } from "../harness/tasks.mjs";

test("the playback controls stay in the window, and the end of the stage can be scrolled to", async (t) => {
  const { page } = await openPage(t, { query: "?rules&speed=10", panels: true, context: { viewport: { width: 1280, height: 720 } } });
  await choosePaperLines(page);
  await page.locator(".rules-line", { hasText: "Consistency check" }).click();
  for (const name of [WRONG_LINE, "Find a run that breaks", "Watch this run"]) await page.getByRole("button", { name }).click();
  await advanceUntil(page.locator(".run-stopped"));

  /** @type {(selector: string) => Promise<number>} */
  const bottomOf = (selector) => page.locator(selector).evaluate((element) => element.getBoundingClientRect().bottom);
  for (const [width, height] of [[1280, 720], [800, 580]]) {
    await page.setViewportSize({ width, height });
    await settled(page);
    assert.ok(await bottomOf(".deck") <= height, `the controls are below a window of ${width}×${height}`);
    await page.locator("main").evaluate((frame) => frame.scrollTo(0, frame.scrollHeight));
    assert.ok(await bottomOf(".scene") <= await bottomOf("main") + 1, "the stage is cut off");
  }
});
