// The log view, which a script chooses with `hide ring`.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { card, press, shows } from "../harness/tasks.mjs";

const fixture = (name) => readFileSync(new URL(`../fixtures/log_view/${name}.raft`, import.meta.url), "utf8");
const [FIGURE_7, BACKUP] = ["figure-7", "fast-backup"].map(fixture);

async function open(t, script, firstText, [width, height] = [1280, 720]) {
  const { page } = await openCluster(t, { query: `?speed=10&script=${encodeURIComponent(script)}`, context: { viewport: { width, height } } });
  await shows(page, firstText);
  await settled(page);
  return page;
}

const middle = async (page, selector) => {
  const { x, y, width, height } = await page.locator(selector).boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
};
const boxes = (page) => page.locator(".log-row .entry rect, .disc").evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())));

for (const size of [[1280, 720], [800, 580], [390, 664]]) {
  test(`at ${size.join("×")}, Figure 7 is whole, its servers head their rows, and nothing moves between steps`, async (t) => {
    const page = await open(t, FIGURE_7, "The top server is down.", size);
    assert.equal(await page.locator('[data-log="S5"] .entry-term').allTextContents().then((terms) => terms.join("")), "111445566677");
    for (const server of ["S1", "S7"]) {
      const [disc, cell] = [await middle(page, `[data-server="${server}"] .disc`), await middle(page, `#entry-${server}-1 rect`)];
      assert.ok(Math.abs(disc.y - cell.y) <= 1.5 && disc.x < cell.x, JSON.stringify([disc, cell]));
    }
    const before = await boxes(page);
    await press(page, "Next");
    await shows(page, "Three servers can win.");
    await settled(page);
    assert.equal(await page.locator(".row-labels .tick").count(), 3);
    assert.deepEqual(await boxes(page), before);
    assert.deepEqual(await violations(page), []);
  });
}

test("each refusal is on its sender's branch, and screen readers get its operands", async (t) => {
  const page = await open(t, BACKUP, "Each refusal");
  const labels = ["S2: no: term 5 from index 2", "S3: no: term 4 from index 1", "S4: no: log ends at index 1"];
  assert.deepEqual((await page.locator(".board li").allTextContents()).sort(), labels);
  const [message, disc] = [await middle(page, '[data-message][data-from="S3"] .outline'), await middle(page, '[data-server="S3"] .disc')];
  assert.ok(Math.abs(message.y - disc.y) <= 1 && message.x < disc.x);
});

test("the keyboard opens a server's card without moving the table, and Inspect restores the ring", async (t) => {
  const page = await open(t, FIGURE_7, "The top server is down.");
  const before = await boxes(page);
  await page.locator('[data-server="S5"]').press("Enter");
  await page.getByRole("button", { name: "Crash S5", exact: true }).waitFor();
  await settled(page);
  assert.deepEqual(await boxes(page), before);

  const inspect = page.getByRole("button", { name: "Inspect", exact: true });
  await inspect.click();
  await soon(() => page.locator(".board, .row-head").count(), 0);
  await page.locator(".column > .logs").waitFor();
  await inspect.click();
  await soon(() => page.locator(".row-head").count(), 7);
});

/** Returns whether a pointer at the middle of an element reaches it. */
const isReachable = (locator) => locator.evaluate((element) => {
  const { x, y, width, height } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
});

test("the notice about a resumed lesson leaves its buttons free", async (t) => {
  const { page } = await openCluster(t, { query: "?lesson=figure-8&speed=10", context: { viewport: { width: 1440, height: 900 } } });
  await press(page, "Next");
  await shows(page, "(b) S5 won term 3");
  await page.reload();
  await shows(page, "(b) S5 won term 3");
  await page.getByText("Lesson resumed.").waitFor();
  await settled(page);
  for (const button of await card(page).getByRole("button").all()) assert.ok(await isReachable(button), await button.ariaSnapshot());
});

test("on a phone, nine rows with markers are all there, and two digits fit into a cell", async (t) => {
  const script = `raftglass servers=9\nhide ring\ndisk S1 holds log${" 11".repeat(30)}\nelect S1\nshow next-index\n> Nine logs.\n> Next.\n? Who leads?\n+ S1\n- S2`;
  const page = await open(t, script, "Nine logs.", [390, 664]);
  const last = page.locator('[data-server="S9"]');
  assert.ok(await isReachable(last));
  const [cell, digits] = await Promise.all(["rect", "text"].map((part) => page.locator(`#entry-S1-30 ${part}`).boundingBox()));
  assert.ok(digits.width < cell.width, `${digits.width} px in ${cell.width} px`);
});

test("a selected server has no second highlight", async (t) => {
  const page = await open(t, "elect S1\n? Does S1 or S2 lead?\n+ S1\n- S2", "Does S1 or S2 lead?");
  await page.locator('[data-server="S1"]').click();
  await soon(() => page.locator("[data-highlight]").evaluateAll((all) => all.map(({ dataset }) => dataset.highlight)), ["S2"]);
});

const MANUAL = "noop=off election-timeout=60..60s heartbeat=60s latency=10..10ms disk=1..1ms\nhide ring";

test("of two replies on one branch, the labelled one is on top", async (t) => {
  for (const [first, last, label] of [["S1", "S3", "ok: up to index 0 · to S3"], ["S3", "S1", "no: my term is 2 · to S1"]]) {
    const script = `raftglass servers=3 ${MANUAL}\nelect S1\nwait 30ms\npartition S1 | S2 S3\nelect S3\nwait 30ms\nheal-all
timeout ${first}\ntimeout ${last}\nwait 15ms\nshow message AppendEntriesReply S2 any\n> Two replies.`;
    const page = await open(t, script, "Two replies.");
    assert.deepEqual(await page.locator(".board li").allTextContents(), [`S2: ${label} · +1 more`]);
    assert.ok(await isReachable(page.locator(`[data-message][data-from="S2"][data-to="${last}"] > [role=button]`)));
  }
});

test("on a phone, an arriving entry stays clear of its receiver's disc", async (t) => {
  const page = await open(t, `raftglass servers=2 ${MANUAL}\nelect S1\nwait 30ms\npropose S1 "set x 3"\nwait 9ms\n> Nearly there.`, "Nearly there.", [390, 664]);
  const [arrow, disc] = await Promise.all(['[data-message][data-to="S2"] .arrowhead', '[data-server="S2"] .disc'].map((part) => page.locator(part).boundingBox()));
  assert.ok(arrow.x + arrow.width <= disc.x + 1, JSON.stringify([arrow, disc]));
});

test("a figure with buttons shows the first entry after four writes", async (t) => {
  const script = "raftglass latency=10..10ms\nhide ring\nelect S1\nwait 50ms\n> S1 leads.\nbutton write";
  const { page } = await openCluster(t, { query: `?speed=10&script=${encodeURIComponent(script)}`, context: { viewport: { width: 800, height: 580 } } });
  for (const value of [1, 2, 3, 4]) {
    const button = page.getByRole("button", { name: `Write x = ${value}`, disabled: false });
    await advanceUntil(button);
    await button.click();
  }
  await advanceUntil(page.locator("#entry-S1-5"));
  assert.equal(await page.locator('[data-log="S1"] .entry').count(), 5);
});
