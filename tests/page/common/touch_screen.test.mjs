// iOS zooms the page when a field with a font below 16 px gets the focus, and its `vh` includes the area under its toolbars.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { openPage } from "../harness/open.mjs";
import { DIST, builtPath } from "../harness/server.mjs";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true };
const FIELDS = "input:not([type=range], [type=checkbox], [type=radio]), select, textarea, [contenteditable]";

async function assertLargeFields(page) {
  await settled(page);
  const sizes = await page.locator(FIELDS).evaluateAll((fields) => fields.map((field) => parseFloat(getComputedStyle(field).fontSize)));
  assert.ok(sizes.length > 0);
  assert.deepEqual(sizes.filter((size) => size < 16), []);
}

test("the fields of panels and dialogs are large, and the dialogs fit", async (t) => {
  const { page } = await openPage(t, { query: "?seed=5&paused", context: PHONE, panels: true });
  for (const panel of ["events", "network", "promises", "script"]) {
    await page.locator(`button[data-panel="${panel}"]`).click();
    await assertLargeFields(page);
  }
  await page.locator(".script .views button").nth(1).click();
  await assertLargeFields(page);
  const fonts = await page.locator(".paper textarea, .paper .marks").evaluateAll((parts) => parts.map((part) => getComputedStyle(part).fontSize));
  assert.deepEqual(fonts, ["16px", "16px"], "the marks of mistakes lie under their words");

  for (const key of ["n", "Control+k"]) {
    await page.keyboard.press(key);
    const dialog = page.locator("dialog");
    await dialog.waitFor();
    await assertLargeFields(page);
    const { y, height } = await dialog.boundingBox();
    assert.ok(y >= 0 && y + height <= PHONE.viewport.height, `${y} + ${height}`);
    assert.equal(await dialog.evaluate((element) => element.scrollWidth - element.clientWidth), 0);
    await page.keyboard.press("Escape");
    await dialog.waitFor({ state: "detached" });
  }
});

for (const [query, field] of [["?write", ".cm-content"], ["learn/raft/index.html", "#typed"]]) {
  test(`the fields of ${query} are large`, async (t) => {
    const { page } = await openPage(t, { query, context: PHONE, ready: null, policy: { "frame-src": "'self'" } });
    await page.locator(field).waitFor({ state: "attached" });
    await assertLargeFields(page);
  });
}

test("no dialog takes its height from `vh`", () => {
  const sheets = [readFileSync("www/styles/common/dialog.css"), readFileSync(DIST + builtPath("dialogs.css"))];
  assert.equal(sheets.join().match(/\d+vh/g), null);
});
