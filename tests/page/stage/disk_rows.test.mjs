// A circle is a server's memory, a row is its disk, and the controls keep their places.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { LED, after } from "../harness/scenes.mjs";
import { soon } from "../harness/soon.mjs";
import { openStage } from "../harness/stage.mjs";

const PHONE = { viewport: { width: 390, height: 844 } };
const STORED = 'raftglass\nelect S1\npropose S1 "set x 1"\nwait 100ms\n';
const texts = (locator) => () => locator.filter({ visible: true }).allTextContents();
const row = (page, number) => page.locator(".log-name").nth(number - 1);
const circle = (page, number) => texts(page.locator(".ring .server").nth(number - 1).locator("text"));
const visibleShare = (locator) => locator.evaluate((element) => new Promise((resolve) => {
  new IntersectionObserver(([entry]) => resolve(Math.round(entry.intersectionRatio * 100))).observe(element);
}));

test("what is not saved is dashed, and a crash drops it together with the role and the commit marks", async (t) => {
  const { page, cluster } = await openStage(t, after(`${STORED}disk S2 fake-fsync\nelect S2\nwait 100ms`));
  const log = page.locator('[data-log="S2"]');
  await soon(texts(row(page, 2).locator(".unsaved")), ["2", "S2"]);
  assert.deepEqual(await texts(log.locator(".committed.unsaved .entry-command"))(), ["no-op"]);
  assert.deepEqual(await circle(page, 2)(), ["S2", "leader", "term 2"]);
  await cluster.button("Crash the leader").click();
  await soon(texts(row(page, 2).locator("span:not(.unsaved)")), ["1", "S1", "loses writes"]);
  assert.deepEqual(await Promise.all([".entry", ".committed", ".dropped-entry"].map((part) => log.locator(part).count())), [2, 0, 1]);
  assert.deepEqual(await circle(page, 2)(), ["S2", "crashed"]);
});

test("a disk's fault is at its row, and a circle shows two states together", async (t) => {
  const faults = 'pause S1\nelect S2\nwait 50ms\ndisk S3 slow 5..9ms\ndisk S4 fill\ncrash S5\ndisk S5 set "log/1" "nonsense"';
  const { page } = await openStage(t, after(STORED + faults));
  await soon(texts(page.locator(".disk-fault")), ["slow disk", "disk full", "damaged"]);
  assert.deepEqual(await circle(page, 1)(), ["S1", "outdated", "suspended"]);
  assert.deepEqual(await violations(page), []);
});

test("ten entries fit at 1440×900, under one band for each term", async (t) => {
  const script = `${STORED}elect S2\n${'propose S2 "incr x"\n'.repeat(7)}wait 200ms`;
  const { page } = await openStage(t, after(script), { viewport: { width: 1440, height: 900 } });
  await soon(texts(page.locator('[data-log="S1"] .entry-command')), ["no-op", "x=1", "no-op", ...Array(7).fill("x+1")]);
  assert.deepEqual(await texts(page.locator('[data-log="S1"] .entry-term'))(), ["term 1", "term 2"]);
});

test("only a saved run promises to survive a reload", async (t) => {
  for (const [query, promise] of [[LED, "crashes and reloads"], [`${LED}&embed`, "crashes"], ["?lesson=one-entry", "crashes"]]) {
    const { page } = await openCluster(t, { query });
    await soon(texts(page.locator(".logs .heading > *:not(svg)")), ["On disk", `term, vote and log survive ${promise}`]);
  }
});

test("an open question has no conclusions, unless its author shows them", async (t) => {
  const start = `${STORED}partition S1 S2\nelect S3\npropose S3 "set x 2"\nwait 100ms\n`;
  for (const [show, counts] of [["values", [0, 0, 0, 0, 0]], ["values votes conclusions", [2, 2, 1, 2, 6]]]) {
    const script = `${start}show ${show}\n? Can S1 commit?\nanswer "Yes" when S1 commit 3\nanswer "No" when S1 commit 2\nwait 50ms`;
    const { page } = await openCluster(t, { query: `?speed=1&script=${encodeURIComponent(script)}` });
    await advanceUntil(page.getByText("Can S1 commit?"));
    const parts = [".side-count", ".side-tint", ".outdated", ".stored.old", ".disk-vote"];
    await soon(() => Promise.all(parts.map((part) => page.locator(`${part}:visible`).count())), counts);
    assert.equal(/outdated|majority/.test(await page.locator(".stage").ariaSnapshot()), counts[0] > 0);
  }
});

test("the bar's buttons keep their places and meanings, and the legend is one press away", async (t) => {
  for (const context of [{}, { viewport: { width: 800, height: 580 } }, PHONE]) {
    const { page, cluster } = await openStage(t, `${LED}&paused`, context);
    const buttons = page.locator(".action-bar button");
    const places = () => buttons.evaluateAll((all) => all.map((button) => [button.offsetLeft, button.offsetTop]));
    const before = await places();
    for (const [number, name] of [[4, /^Heal/], [2, /^Crash/], [3, /^Restart$/], [4, /^Partition/]]) {
      await buttons.nth(number).click();
      await soon(() => buttons.nth(number).getAttribute("aria-label"), name);
      assert.deepEqual(await places(), before);
    }
    await cluster.button("Legend").click();
    await page.getByRole("dialog").getByText("unsaved").waitFor();
  }
});

test("on a phone, Inspect brings its panel into view", async (t) => {
  const { page, cluster } = await openStage(t, `${LED}&paused`, PHONE);
  await cluster.button("Inspect").click();
  await soon(() => visibleShare(page.locator(".side")), 100);
});

test("on a phone, a challenge shows the logs together with a server's actions", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?challenge=majority-lost", context: PHONE });
  await advanceUntil(page.locator(".goals"));
  await cluster.inspect("S2");
  for (const part of [".logs", ".stage-card .action-row"]) await soon(() => visibleShare(page.locator(part).first()), 100);
});
