// The page's behaviour follows from its state, so that renaming a CSS class cannot change it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { rendered } from "../harness/activity.mjs";
import { openPage } from "../harness/open.mjs";

test("an exercise keeps the cluster's keys from the hidden cluster without its class", async (t) => {
  const { page } = await openPage(t, { query: "?rules" });
  await page.locator(".rules-list > .gap").first().waitFor();
  await page.locator(".lesson-card").evaluate((card) => card.classList.remove("exercise"));
  await page.keyboard.press("k");
  await rendered(page);
  assert.equal(await page.locator(".page").getAttribute("data-playing"), "false");
});
