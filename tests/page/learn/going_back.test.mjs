// Back and Page Up in a lesson. `crates/view/tests/reader/going_back.rs` has every step of every lesson.

import assert from "node:assert/strict";
import { test } from "node:test";
import { rendered } from "../harness/activity.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { card, press, shows } from "../harness/tasks.mjs";

/** Returns the card's text and the cluster beside it, without letting time pass. */
async function screen({ page, cluster }) {
  const { timeUs, servers } = await cluster.view();
  return { text: await card(page).locator(".lesson-place, .lesson-says").allInnerTexts(), timeUs, servers };
}

/** Returns the screen once the lesson waits at its next step. */
async function nextStep(opened) {
  await rendered(opened.page);
  await opened.cluster.until(({ playing }) => !playing, "the next step");
  return screen(opened);
}

for (const [lesson, mode] of [["figure-8", "&present"], ["first-election", ""]]) {
  test(`Page Down and Page Up alone give the lesson ${lesson}${mode && ", in presenter mode"}`, async (t) => {
    const opened = await openCluster(t, { query: `?lesson=${lesson}${mode}` });
    const { page } = opened;
    const turnTo = async (key, expected) => {
      await page.keyboard.press(key);
      await soon(() => screen(opened), expected);
    };
    await shows(page, /^1 of/);
    const seen = [await nextStep(opened)];
    while (!(await card(page).locator(".take-home").isVisible())) {
      assert.ok(seen.length < 20, "the lesson does not end");
      await page.keyboard.press("PageDown");
      seen.push(await nextStep(opened));
      await turnTo("PageUp", seen.at(-2));
      await turnTo("PageDown", seen.at(-1));
    }
    for (const expected of seen.toReversed().slice(1)) await turnTo("PageUp", expected);
    for (const expected of seen.slice(1)) await turnTo("PageDown", expected);
  });
}

test("Back tells apart steps with no event between them, and keeps the answer", async (t) => {
  const opened = await openCluster(t, { query: "?lesson=first-election" });
  const { page } = opened;
  await shows(page, /^1 of/);
  const seen = [await nextStep(opened)];
  for (const name of ["Next", /S1, because/, "Next", "Next"]) {
    await press(page, name);
    seen.push(await nextStep(opened));
  }
  assert.match(seen[2].text.join(), /3 of 8.*Not quite/s);
  for (const expected of seen.toReversed().slice(1)) {
    await press(page, "Back");
    await soon(() => screen(opened), expected);
  }
});
