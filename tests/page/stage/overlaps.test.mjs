// Labels of the stage and the timeline that another part of the picture could cover or cross.

import assert from "node:assert/strict";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openCluster, pastOpen } from "../harness/open.mjs";
import { LED, after } from "../harness/scenes.mjs";
import { openStage } from "../harness/stage.mjs";

const PHONE = { viewport: { width: 390, height: 664 } };

test("an entry in flight is in front of a heartbeat at the same place", async (t) => {
  const lines = 'elect S1\nwait 99ms\npropose S1 "set x 1"\nwait 1ms\ntimer S1 1ms\nwait 9ms';
  const { page } = await openStage(t, after(`raftglass servers=3 latency=20..20ms\n${lines}`));
  await page.locator(".flights .cargo").first().waitFor();
  const stacks = await page.locator(".flights .glyph .cargo").evaluateAll((entries) =>
    entries.map((entry) => {
      const { x, y, width, height } = entry.getBoundingClientRect();
      const messages = document.elementsFromPoint(x + width / 2, y + height / 2).flatMap((part) => part.closest(".glyph") ?? []);
      return [...new Set(messages.map((message) => (message.querySelector(".cargo") ? "entry" : "heartbeat")))];
    }),
  );
  assert.deepEqual(stacks, [["entry", "heartbeat"], ["entry", "heartbeat"]]);
});

test("the invitation to reload is hidden during a partition", async (t) => {
  const { page, cluster } = await openStage(t, LED, PHONE);
  const hint = page.getByText("Try reloading");
  await cluster.commit("set x 4");
  await advanceUntil(hint);
  await cluster.button("Partition the network").click();
  await advanceUntil(hint, { state: "detached" });
  await cluster.button("Heal the network").click();
  await advanceUntil(hint);
});

test("the timeline's labels are clear of the hatching and of the window's edge", async (t) => {
  const { page } = await openStage(t, after("raftglass servers=3\nelect S1\nwait 50ms\ncrash S1\ncrash S2\nwait 9s"), PHONE);
  const label = await page.locator(".tl-where").boundingBox();
  assert.ok(label && label.y + label.height <= PHONE.viewport.height - 3, JSON.stringify(label));
  await page.setViewportSize({ width: 1366, height: 768 });
  const word = page.locator(".tl-band text", { hasText: "unavailable" });
  await advanceUntil(word);
  const [outline, background] = await word.evaluate((text) => [getComputedStyle(text).stroke, getComputedStyle(text.closest(".page") ?? text).backgroundColor]);
  assert.equal(outline, background);
});

test("on a phone, a card's cells and the time in the past keep their distance", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=5&at=900", context: PHONE });
  await page.keyboard.press("2");
  const gap = await page.locator(".stage-card .comparison tbody td:not(:last-child)").first().evaluate((cell) => parseFloat(getComputedStyle(cell).paddingRight));
  assert.ok(gap >= 8, `${gap} px between memory and disk`);
  await pastOpen(page);
  await page.keyboard.press(",");
  await page.locator(".past .tl-where").waitFor();
  await settled(page);
  const [time, knob] = [await page.locator(".tl-where").boundingBox(), await page.locator(".tl-knob").boundingBox()];
  assert.ok(time.y >= knob.y + knob.height + 2, `the time is at ${time.y}, and the playhead ends at ${knob.y + knob.height}`);
});
