// The harness controls the page's clock: a running cluster moves only when a test advances it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Cluster } from "../harness/cluster.mjs";
import { STEP_MS, advance, advanceUntil, browserFrames, passing } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";

/** Half a second at 60 Hz. In real time the cluster would elect a leader meanwhile. */
const IDLE_FRAMES = 30;

/**
 * Asserts that a cluster that plays at speed 1 stands still while the browser paints, and then moves by the exact time requested.
 * @param {import("playwright-core").Page} page
 * @param {Cluster} cluster
 */
async function assertControlled(page, cluster) {
  for (const ms of [STEP_MS, 10 * STEP_MS]) {
    const before = await cluster.drawn();
    assert.equal(before.playing, true);
    await browserFrames(page, IDLE_FRAMES);
    assert.deepEqual(await cluster.view(), before);
    assert.equal(await advance(page, ms), true);
    assert.equal((await cluster.view()).timeUs, before.timeUs + ms * 1_000);
  }
}

test("a running cluster stands still until the test advances the clock", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?speed=1&seed=5" });
  await assertControlled(page, cluster);
  const { timeUs } = await cluster.stop();
  await advance(page);
  assert.equal((await cluster.view()).timeUs, timeUs, "a paused cluster has moved");
  await cluster.play();
  await assertControlled(page, cluster);
});

test("a cluster in a host page stands still until the test advances the clock", async (t) => {
  const { page, frameOf } = await openHost(t, { body: '<raft-glass id="one" speed="1" seed="5" loading="eager"></raft-glass>' });
  await page.locator("#one").evaluate((glass) => glass.state());
  await assertControlled(page, new Cluster(await frameOf("#one")));
});

test("waiting for a state of the cluster ends at the same virtual time in every run", async (t) => {
  const electionTime = async () => {
    const { page, cluster } = await openCluster(t, { query: "?speed=1/10&seed=5" });
    await advanceUntil(page.locator('[data-role="leader"]'));
    return (await cluster.view()).timeUs;
  };
  assert.equal(await electionTime(), await electionTime());
});

test("a page that is opened in real time moves without the test", async (t) => {
  const { page } = await openCluster(t, { query: "?speed=1&seed=5", realTime: true });
  await page.locator('[data-role="leader"]').waitFor();
  assert.equal(await advance(page), false);
});

test("a wait lets the page finish a split render before any time passes", async (t) => {
  const { page, cluster } = await openCluster(t);
  const { timeUs } = await cluster.play();
  const look = () => page.evaluate(() => {
    // The first look comes between two slices of a render.
    globalThis.slice ??= setTimeout(() => (globalThis.isRendered = true));
    return globalThis.isRendered === true;
  });
  await soon(look, true, passing(page));
  assert.equal((await cluster.view()).timeUs, timeUs);
});
