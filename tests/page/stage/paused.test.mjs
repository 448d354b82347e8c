// A paused run does not look frozen after an action.

import assert from "node:assert/strict";
import { test } from "node:test";
import { advanceUntil } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true };

function isInSight(element) {
  const { x, width, top, bottom } = element.getClientRects()[0];
  return [top + 4, bottom - 4].every((y) => element.contains(document.elementFromPoint(x + width / 2, y)));
}

async function assertInvitesPlay(page, cluster) {
  const words = page.getByText("Time stands still");
  await words.waitFor();
  await page.evaluate(() => scrollTo(0, 0));
  assert.ok(await words.evaluate(isInSight));
  assert.ok(await cluster.button("Play").evaluate(isInSight));
  await cluster.button("Play").click();
  await advanceUntil(words, { state: "detached" });
}

for (const puzzle of ["stale-vote", "missed-entry", "unchecked-log", "early-commit", "stale-read"]) {
  test(`Play is in sight after an action in the puzzle ${puzzle}`, async (t) => {
    const { page, cluster } = await openCluster(t, { query: `?challenge=${puzzle}`, context: PHONE });
    await advanceUntil(page.locator('[data-playing="false"] .goals'));
    await page.locator("[data-server]:not(.stopped)").last().click();
    await page.locator(".stage-card").getByRole("button", { name: /^Time out/ }).click();
    await assertInvitesPlay(page, cluster);
  });
}

test("an action after rewinding says that time stands still", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?servers=5&seed=2&at=2000", context: PHONE });
  await advanceUntil(page.locator(".tl-band.led"));
  await page.locator(".tl-strip").click();
  await page.locator(".tl-now").waitFor();
  const label = await page.locator(".tl-where").boundingBox();
  const now = await page.locator(".tl-now").boundingBox();
  assert.ok(now.x + now.width <= label.x);
  await cluster.button("Send a command").click();
  await assertInvitesPlay(page, cluster);
});

test("Pause is in sight during an experiment in a lesson", async (t) => {
  const context = { viewport: { width: 1366, height: 625 } };
  const { page, cluster } = await openCluster(t, { query: "?lesson=follower-returns&step=2", context });
  await advanceUntil(page.locator(".lesson-card:not(.passing)"));
  await page.locator('[data-server="S1"]').click();
  await page.locator(".stage-card").getByRole("button", { name: /^Crash/ }).click();
  await advanceUntil(page.locator(".narrated"));
  await page.evaluate(() => scrollTo(0, 0));
  assert.ok(await cluster.button("Pause").evaluate(isInSight));
});
