// Tasks and figures on a phone with its browser's bars. phone_walk.test.mjs walks through all challenges.

import assert from "node:assert/strict";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { cardFaults, hintFaults, openChallenge, openingFaults, serverFaults } from "../harness/challenge-sight.mjs";
import { advanceUntil, browserFrames } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { SIZES, outOfSight } from "../harness/layout.mjs";
import { press, shows } from "../harness/tasks.mjs";
import { swipe } from "../harness/touch.mjs";

const PHONE = { viewport: SIZES[0], hasTouch: true };
const LONG = "This step has a long text. ".repeat(30);
const SCRIPT = `raftglass servers=5\nelect S1\n> First. ${LONG}\nwait 10ms\n> Second. ${LONG}\nwait 10ms\n> Short.\nwait 10ms\n> Last.`;

const figure = (attributes = "") => `<raft-glass speed="1" ${attributes} script="${SCRIPT}"></raft-glass><div class="far"></div>`;
const heightOf = (page) => page.locator("raft-glass").evaluate((element) => element.offsetHeight);
const hiddenHeight = (frame) => frame.evaluate(() => document.documentElement.scrollHeight - innerHeight);
const isInWindow = (locator) => locator.evaluate((element) => {
  const { top, bottom } = element.getBoundingClientRect();
  return top > -1 && bottom < innerHeight + 1;
});

test("a challenge opens with its ring and goals, and after its hints the tapped server stays in sight", async (t) => {
  const page = await openChallenge(t, "lost-tail");
  assert.deepEqual(await openingFaults(page), []);
  assert.deepEqual(await hintFaults(page), []);
  assert.deepEqual(await serverFaults(page, "S1"), []);
  assert.deepEqual(await cardFaults(page), []);
});

test("a pause brings the reason for a missed goal into sight, with the way back", async (t) => {
  const page = await openChallenge(t, "unknown-outcome");
  // The hints push the buttons below the window.
  assert.deepEqual(await hintFaults(page), []);
  await page.locator(".deck .play").tap();
  await shows(page, "The client already has its reply.");
  const parts = ".lesson-says .bad, .lesson-go button";
  assert.notDeepEqual(await outOfSight(page, parts), []);
  await page.locator(".deck .play").tap();
  await soon(() => outOfSight(page, parts), []);
});

test("a transition brings the ring into view, and then the verdict", async (t) => {
  const script = `raftglass\nelect S1\n? Who leads? ${LONG}\nanswer "S1" when S1 leader\nanswer "S2" when S2 leader\nwait 20ms\n> Done.`;
  const { page } = await openCluster(t, { query: `?script=${encodeURIComponent(script)}&speed=0.1`, context: { viewport: { width: 360, height: 420 } } });
  await press(page, "S2");
  await page.locator(".passing").waitFor();
  await soon(() => isInWindow(page.locator(".stage")), true);
  await shows(page, "Done.");
  await soon(() => isInWindow(page.locator(".feedback")), true);
});

for (const [width, base] of [[390, 700], [640, 580]]) {
  test(`a figure ${width} px wide grows after a press, keeps its layout, and does not shrink`, async (t) => {
    const { page, frameOf } = await openHost(t, { body: figure(), context: { viewport: { width, height: 1400 } } });
    const frame = await frameOf("raft-glass");
    await shows(frame, "First.");
    await settled(frame);
    assert.equal(await heightOf(page), base);
    const ring = await frame.locator(".stage").boundingBox();
    await press(frame, "Next");
    await shows(frame, "Second.");
    await soon(() => hiddenHeight(frame), 0);
    const grown = await heightOf(page);
    assert.ok(grown > base);
    assert.deepEqual(await frame.locator(".stage").boundingBox(), ring);
    await press(frame, "Next");
    await shows(frame, "Short.");
    await settled(frame);
    assert.deepEqual([await heightOf(page), await page.evaluate(() => scrollY)], [grown, 0]);
  });
}

test("a figure grows off screen, without moving what is on it", async (t) => {
  const { page, frameOf } = await openHost(t, { body: figure(), context: PHONE });
  await shows(await frameOf("raft-glass"), "First.");
  const top = await page.locator(".far").evaluate((text) => {
    document.documentElement.style.overflowAnchor = "none";
    scrollTo(0, 2000);
    return text.getBoundingClientRect().top;
  });
  await soon(async () => (await heightOf(page)) > 700, true);
  assert.equal((await page.locator(".far").boundingBox()).y, top);
});

test("a figure of fixed height scrolls as a whole, and then passes the swipe on", async (t) => {
  const { page, frameOf } = await openHost(t, { body: figure('height="620"'), context: PHONE });
  const frame = await frameOf("raft-glass");
  await shows(frame, "First.");
  await settled(frame);
  const swipeUp = () => swipe(page, [[200, 560], [200, 300]]);
  await swipeUp();
  await soon(() => frame.evaluate(() => scrollY > 100), true);
  assert.equal(await page.evaluate(() => scrollY), 0);
  await soon(() => page.evaluate(() => scrollY > 0), true, swipeUp);
  assert.ok(await isInWindow(frame.locator(".lesson-go .main")));
  assert.equal(await heightOf(page), 620);
});

test("a figure whose height is set by CSS does not move the page when it loads", async (t) => {
  const { page } = await openHost(t, { body: '<div id="place"></div><div class="far"></div>' });
  await advanceUntil(page.locator(".far"));
  await page.evaluate(() => {
    document.documentElement.style.overflowAnchor = "none";
    const element = document.createElement("raft-glass");
    const place = document.getElementById("place");
    for (const box of [element, place]) box.style.height = "500px";
    scrollTo(0, 2000);
    place.replaceWith(element);
  });
  await browserFrames(page, 2);
  assert.equal(await page.evaluate(() => scrollY), 2000);
});
