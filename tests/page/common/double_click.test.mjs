// The second half of a double click or double tap does not press a button that the first half has revealed.

import assert from "node:assert/strict";
import { test } from "node:test";
import { rendered, settled } from "../harness/activity.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openCluster, pastOpen } from "../harness/open.mjs";
import { card, press, shows } from "../harness/tasks.mjs";
import { PHONE, doubleTap } from "../harness/touch.mjs";

/** Clicks twice at the centre of a control, and lets the page render in between, as it does for a real hand. */
async function doubleClick(control) {
  const page = control.page();
  await control.hover();
  for (const clickCount of [1, 2]) {
    await page.mouse.down({ clickCount });
    await page.mouse.up({ clickCount });
    await rendered(page);
  }
}

for (const [name, twice, context] of [["double click", doubleClick, {}], ["double tap", doubleTap, PHONE]]) {
  test(`a ${name} leaves the network partitioned, and repeats a button that stays`, async (t) => {
    const { page, cluster } = await openCluster(t, { query: "?seed=7&speed=1", context });
    await cluster.leader();
    await pastOpen(page);
    const [partition, heal] = [cluster.button("Partition the network"), cluster.button("Heal the network")];
    await twice(partition);
    assert.deepEqual([await partition.count(), await heal.count()], [0, 1]);
    await heal.click();
    await partition.waitFor();
    await twice(cluster.button("Send a command"));
    await advanceUntil(page.locator(".sender").nth(1));
  });

  test(`a ${name} on Play plays and pauses again`, async (t) => {
    const { page, cluster } = await openCluster(t, { query: "?seed=7&speed=1", context });
    await cluster.leader();
    await pastOpen(page);
    const control = page.locator("button.play");
    const before = await control.getAttribute("aria-label");
    await twice(control);
    assert.equal(await control.getAttribute("aria-label"), before);
  });

  test(`a ${name} on Answer stays at the verdict`, async (t) => {
    // In this size, Next question takes the place of Answer.
    const { page } = await openCluster(t, { query: "?practice=study-1-2", context: { ...context, viewport: { width: 390, height: 664 } } });
    await shows(page, /^Answer$/);
    await card(page).getByRole("listitem").getByRole("button").first().click();
    await twice(card(page).getByRole("button", { name: "Answer", exact: true }));
    await settled(page);
    assert.match(await card(page).locator(".verdict").innerText(), /Right|Not quite/);
    await press(page, "Next question");
    await shows(page, /^Answer$/);
  });
}

test("a double click repeats an action whose label has changed", async (t) => {
  const { page } = await openCluster(t, { query: "?paused", panels: true, context: { colorScheme: "light" } });
  await doubleClick(page.getByRole("button", { name: "Switch to dark colours" }));
  assert.equal(await page.locator("html").getAttribute("data-theme"), "light");
});

test("a double click reveals only one hint", async (t) => {
  const { page } = await openCluster(t, { query: "?challenge=behind", context: { viewport: { width: 1440, height: 800 } } });
  const hint = card(page).getByRole("button", { name: /^Hint \d of 3$/ });
  await advanceUntil(hint);
  await doubleClick(hint);
  assert.equal(await hint.innerText(), "Hint 2 of 3");
});
