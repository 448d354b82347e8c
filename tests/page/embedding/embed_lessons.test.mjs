// A lesson in a course page, on a phone and on paper.

import assert from "node:assert/strict";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { until } from "../harness/soon.mjs";

const LESSON = `<raft-glass id="one" lesson="figure-8" title="Figure 8" loading="eager"></raft-glass>`;

/** Whether what `selector` finds is in the frame as a whole. */
const isWhole = (frame, selector) => frame.locator(selector).first().evaluate((part) => {
  const { top, bottom, height } = part.getBoundingClientRect();
  return height > 0 && top >= 0 && bottom <= innerHeight + 1;
});

test("on a phone the text, the ring and the logs fit on one screen", async (t) => {
  const { page, frameOf } = await openHost(t, {
    body: LESSON,
    context: { viewport: { width: 390, height: 844 } },
  });
  const frame = await frameOf("#one");
  await advanceUntil(frame.locator(".lesson-card"));
  await until(() => isWhole(frame, ".logs"), Boolean, "the logs");
  assert.ok(await isWhole(frame, ".stage"));
  assert.ok((await frame.locator(".stage").boundingBox()).height >= 204);
  assert.ok(await isWhole(frame, ".lesson-card"));
  assert.equal((await page.locator("#one").boundingBox()).height, 700);
});

test("on paper there are its text, the ring and the logs, and nothing to press", async (t) => {
  const { page, frameOf } = await openHost(t, { body: LESSON, context: { viewport: { width: 900, height: 800 } } });
  const frame = await frameOf("#one");
  await advanceUntil(frame.getByRole("button", { name: "Next", exact: true }));
  // The width of A4 without its margins.
  await page.setViewportSize({ width: 700, height: 1000 });
  await page.emulateMedia({ media: "print" });
  for (const part of [".lesson-card", ".stage", ".logs"]) await until(() => isWhole(frame, part), Boolean, part);
  assert.equal(await frame.getByRole("button", { name: "Next", exact: true }).isVisible(), false);
});

/** Prints a lesson on narrow paper, and returns the centres of the elements that `selectors` find. */
async function centresOnPaper(t, lesson, selectors) {
  const { page, frameOf } = await openHost(t, { body: LESSON.replace("figure-8", lesson) });
  const frame = await frameOf("#one");
  await advanceUntil(frame.locator(selectors[0]));
  await page.emulateMedia({ media: "print" });
  await settled(frame);
  // Within one task, as in printing, so that the stage is not measured again.
  return frame.evaluate((selectors) => {
    document.querySelector(".stage").style.width = "250px";
    const boxes = selectors.map((selector) => document.querySelector(selector).getBoundingClientRect());
    return boxes.map(({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 }));
  }, selectors);
}

test("on paper of another width, the highlights stay on their servers", async (t) => {
  const [highlight, disc] = await centresOnPaper(t, "one-entry", ["[data-highlight=S1]", "[data-server=S1] .disc"]);
  assert.ok(Math.hypot(disc.x - highlight.x, disc.y - highlight.y) < 1, JSON.stringify([disc, highlight]));
});

test("on paper of another width, the servers of the log view stay beside their logs", async (t) => {
  const [entry, disc] = await centresOnPaper(t, "figure-7", [".board #entry-S7-1 rect", "[data-server=S7] .disc"]);
  assert.ok(Math.abs(disc.y - entry.y) <= 1.5 && disc.x < entry.x, JSON.stringify([disc, entry]));
});

test("in a frame of Moodle's sizes or of a phone, the logs and the buttons are in sight", async (t) => {
  const { page } = await openHost(t, { body: `<iframe title="Figure 8" src="index.html?embed&lesson=figure-8"></iframe>` });
  const frame = await (await page.waitForSelector("iframe")).contentFrame();
  await advanceUntil(frame.getByRole("button", { name: "Next", exact: true }));
  for (const [width, height] of [[698, 626], [351, 626], [358, 580], [800, 400]]) {
    await page.locator("iframe").evaluate((element, size) => Object.assign(element, size), { width, height });
    await frame.waitForFunction((size) => `${[innerWidth, innerHeight]}` === size, `${[width, height]}`);
    assert.ok(await frame.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${width}×${height} scrolls sideways`);
    await frame.evaluate(() => scrollTo({ top: 0, behavior: "instant" }));
    assert.ok(await isWhole(frame, ".stage"), `${width}×${height}: the cluster`);
    for (const part of [".logs", ".lesson-go"]) await until(() => isWhole(frame, part), Boolean, `${width}×${height}: ${part}`);
  }
});

test("in a challenge in a small frame, the cluster stays in sight with the buttons of the selected server", async (t) => {
  for (const width of [698, 351]) {
    const { page } = await openHost(t, { body: `<iframe title="Elect S3" width="${width}" height="626" src="index.html?embed&challenge=elect-s3"></iframe>` });
    const frame = await (await page.waitForSelector("iframe")).contentFrame();
    await advanceUntil(frame.locator(".goals"));
    await frame.locator(".stage [data-server]").nth(2).click();
    await frame.locator(".stage-card").waitFor();
    for (const part of [".stage-card button:has-text('Time out')", ".stage"]) await until(() => isWhole(frame, part), Boolean, `${width}: ${part}`);
  }
});
