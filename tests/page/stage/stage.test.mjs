// The default screen: one sentence, the ring, the logs and one bar, operated by touching the cluster.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { leaderOf } from "../harness/cluster.mjs";
import { advance, advanceUntil, passing } from "../harness/frames.mjs";
import { DIVERGED, LED } from "../harness/scenes.mjs";
import { soon } from "../harness/soon.mjs";
import { card, centre, counts, openStage, sentence } from "../harness/stage.mjs";

test("the screen has few controls and words, large text and a large ring, also after a fault", async (t) => {
  for (const query of [`${LED}&paused`, DIVERGED]) {
    const { page } = await openStage(t, query);
    const found = await counts(page);
    t.diagnostic(JSON.stringify(found));
    assert.ok(found.controls <= 18, `${found.controls} controls`);
    assert.ok(found.words <= 130, `${found.words} words`);
    assert.ok(found.ringShare >= 0.25, `the ring has ${found.ringShare} of the window`);
    assert.ok(found.smallestText >= 14, `text of ${found.smallestText} px`);
    assert.ok(found.sentence >= 18, `a sentence of ${found.sentence} px`);
    assert.deepEqual(await violations(page), []);
  }
});

test("the bar sends a command, crashes the leader and restarts it, at the automatic pace", async (t) => {
  // With this seed, the election after the crash has one candidate.
  const { page, cluster } = await openStage(t, "?servers=5&seed=5&at=600");
  const old = await cluster.leader();
  await cluster.button("Send a command").click();
  await soon(() => page.locator(".sender text").allTextContents(), ["c1", "set x 1", `waiting for ${old.id}`], passing(page));
  await advanceUntil(page.locator(`.glyph.term-${old.term} .cargo`, { hasText: "x=1" }).first());
  await advanceUntil(page.locator(".sender.done"));
  await cluster.untilStates(Array(5).fill("x=1"));

  const now = () => page.evaluate(() => frameClock.now());
  await cluster.button("Crash the leader").click();
  await soon(() => sentence(page), /crashes\. It keeps its disk, but forgets what is committed/);
  assert.equal(await cluster.button("Crash the leader").getAttribute("aria-disabled"), "true");
  const crashed = await now();
  await cluster.until(({ servers }) => servers.some(({ role }) => role === "candidate"), "a candidate");
  const campaigned = await now();
  const elected = await cluster.until(leaderOf, "a leader");
  const election = (await now()) - campaigned;
  assert.ok(campaigned - crashed <= 3000, `the first candidate came after ${campaigned - crashed} ms`);
  assert.ok(election >= 3000 && election <= 6000, `the election took ${election} ms`);
  assert.equal(elected.speed, 0.02, "the nominal speed is reported");
  await advance(page, 6000);
  assert.match(await sentence(page), /is leader of term 2: a majority voted for it/);

  await cluster.button(`Restart ${old.id}`).click();
  await cluster.button(`Restart ${old.id}`).waitFor({ state: "detached" });
  assert.equal(cluster.server(await cluster.view(), old.id).role, "follower");
});

test("a server's card has Crash first, and shows that memory is lost while the disk stays", async (t) => {
  const { page, cluster } = await openStage(t, `${LED}&paused`);
  const marks = page.locator('[data-log="S2"] .commit-mark');
  assert.equal(await marks.evaluate((mark) => mark.checkVisibility()), false);
  await page.locator('[data-server="S2"]').click();
  const term = () => card(page).getByRole("row", { name: /currentTerm/ }).getByRole("cell").allInnerTexts();
  await soon(term, ["1", "1"]);
  assert.equal(await marks.evaluate((mark) => mark.checkVisibility()), true);
  assert.deepEqual(await violations(page), []);
  const first = card(page).locator(".action-row button").first();
  assert.equal(await first.innerText(), "Crash");
  await first.click();
  await soon(async () => (await term()).map((cell) => /\d/.test(cell)), [false, true]);
  assert.equal(await first.innerText(), "Restart");
  await page.locator("main .stage").click({ position: { x: 4, y: 4 } });
  await card(page).waitFor({ state: "detached" });
  assert.equal(cluster.server(await cluster.view(), "S2").role, "stopped");
});

test("a line across the ring partitions it, with no mode; the bar heals and partitions", async (t) => {
  const { page, cluster } = await openStage(t, `${LED}&paused`);
  const cut = () => page.locator(".connection:has(.link.cut)").evaluateAll((links) => links.map(({ dataset }) => dataset.link));
  const [top, left, right] = await Promise.all(["S1", "S5", "S2"].map((id) => centre(page.locator(`[data-server="${id}"]`))));
  const y = (top.y + left.y) / 2;
  await page.mouse.move(left.x, y);
  await page.mouse.down();
  await page.mouse.move(right.x, y, { steps: 8 });
  await page.mouse.up();
  await soon(cut, ["S1-S2", "S1-S3", "S1-S4", "S1-S5"]);
  assert.equal(await card(page).count(), 0, "the drag has selected nothing");
  await cluster.button("Heal the network").click();
  await soon(cut, []);
  await cluster.button("Partition the network").click();
  await soon(async () => (await cut()).length, 6);
});

test("Inspect opens the panels and is remembered, as is a fixed speed until Auto is chosen again", async (t) => {
  const { page, cluster } = await openStage(t, `${LED}&paused`);
  const [tabs, slider] = [page.locator("button[data-panel]"), page.getByRole("slider", { name: "Speed" })];
  assert.deepEqual([await tabs.count(), await slider.getAttribute("aria-valuetext")], [0, "Auto"]);
  await cluster.button("Inspect").click();
  await slider.press("ArrowRight");
  await soon(() => slider.getAttribute("aria-valuetext"), "1/40×");
  await page.reload();
  await soon(() => tabs.count(), 8);
  await page.getByRole("button", { name: "1/40×: Automatic pace" }).click();
  await cluster.button("Inspect").click();
  await soon(() => tabs.count(), 0);
  await page.reload();
  await cluster.button("Send a command").waitFor();
  assert.deepEqual([await tabs.count(), await slider.getAttribute("aria-valuetext")], [0, "Auto"]);
});
