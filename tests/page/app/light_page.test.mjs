// A screen loads only its own tools, and a frame only moves layers. `./dev bench page` measures the effect.

import assert from "node:assert/strict";
import { test } from "node:test";
import { rendered, settled } from "../harness/activity.mjs";
import { branchOff } from "../harness/branches.mjs";
import { showsStep } from "../harness/course-pages.mjs";
import { advance } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { arcOffsets } from "../harness/timers.mjs";

async function openDefault(t, query, options = {}) {
  const requested = [];
  const before = (page) => page.on("request", (request) => requested.push(/split_(\w+)/.exec(request.url())?.[1]));
  const opened = await openCluster(t, { query, before, ...options });
  return { ...opened, chunks: () => requested.filter(Boolean).sort() };
}

test("the default screen loads the panels only when Inspect is pointed at", async (t) => {
  const { page, cluster, chunks } = await openDefault(t, "?seed=1&at=1000&paused");
  await cluster.button("Send a command").click();
  await page.locator("[data-server=S2]").click();
  await cluster.button("Crash S2").click();
  await cluster.until(({ servers }) => servers[1].role === "stopped", "the crash");
  assert.deepEqual(chunks(), ["stage"]);
  await cluster.button("Inspect").hover();
  await soon(chunks, ["dialogs", "lessons", "panels", "stage"]);
  await cluster.button("Inspect").click();
  await page.locator(".dock .details").waitFor();
  assert.equal(chunks().length, 4);
});

test("a lesson loads no panels, and keeps its step when they arrive", async (t) => {
  const { page, cluster, chunks } = await openDefault(t, "?lesson=figure-8&speed=10");
  await showsStep(page, /1 of 10/);
  await cluster.button("Next").click();
  await showsStep(page, /2 of 10/);
  assert.deepEqual(chunks(), ["lessons", "stage"]);
  await cluster.button("Inspect").click();
  await page.locator(".dock .details").waitFor();
  await cluster.button("Back").click();
  await showsStep(page, /1 of 10/);
});

test("only a script with the time view loads it, and the ring stands in if that fails", async (t) => {
  const { page, chunks } = await openDefault(t, "?lesson=terms", { troublesExpected: true });
  await page.locator(".time-view .dg-head").first().waitFor();
  assert.deepEqual(chunks(), ["lessons", "stage", "time"]);
  await page.route(/split_time/, (route) => route.fulfill({ status: 503 }));
  await page.reload();
  await page.locator(".ring [data-server=S1]").waitFor();
});

test("Learn and the branches load only their views, also after a failed download", async (t) => {
  const { page, cluster, chunks } = await openDefault(t, "?seed=1&at=1000&paused", { troublesExpected: true });
  await page.route(/split_dialogs/, (route) => route.fulfill({ status: 503 }));
  await branchOff(page, 0.3, 2);
  await page.locator(".tl-branches").click();
  await page.locator(".notice", { hasText: "could not be loaded" }).waitFor();
  await page.unroute(/split_dialogs/);
  await page.locator(".tl-branches").click();
  await page.locator(".tl-dialog").waitFor();
  await page.keyboard.press("Escape");
  assert.deepEqual([...new Set(chunks())], ["dialogs", "stage"]);
  await cluster.button("Learn").click();
  await page.locator("dialog .course-row").first().waitFor();
  assert.deepEqual([...new Set(chunks())], ["dialogs", "lessons", "stage"]);
});

test("a script line waits for the panels, also after a failed download", async (t) => {
  const { page, cluster } = await openDefault(t, "?seed=1&at=1000&paused", { troublesExpected: true });
  await page.route(/split_panels/, (route) => route.fulfill({ status: 503 }));
  await page.keyboard.press("/");
  await cluster.propose("crash S2");
  await page.locator(".notice", { hasText: "could not be loaded" }).waitFor();
  await page.unroute(/split_panels/);
  await cluster.propose("crash S3");
  const stopped = () => page.locator("[data-role=stopped]").evaluateAll((all) => all.map(({ dataset }) => dataset.server));
  await soon(stopped, ["S2", "S3"]);
});

test("moving messages, timers and the playhead cause no layout", async (t) => {
  const { page, context, cluster } = await openDefault(t, "?seed=1&at=1000&speed=0.005");
  await page.locator(".tl-strip").waitFor();
  await cluster.until(({ messages }) => messages.length === 0, "an empty network");
  await cluster.until(({ messages }) => messages.length === 4, "heartbeats");
  const session = await context.newCDPSession(page);
  await session.send("Performance.enable");
  const layouts = async () => (await session.send("Performance.getMetrics")).metrics.find(({ name }) => name === "LayoutCount").value;
  const left = async (selector) => (await page.locator(selector).first().boundingBox()).x;
  const places = async () => [await left("[data-message]"), await left(".tl-knob"), (await arcOffsets(page))[0]];
  await settled(page);
  const [before, count] = [await places(), await layouts()];
  for (let step = 0; step < 4; step += 1) {
    await advance(page);
    await rendered(page);
  }
  assert.deepEqual((await places()).map((place, index) => place !== before[index]), [true, true, true]);
  assert.equal(await layouts(), count);
});

test("no :has() rule makes a new element restyle the whole page", async (t) => {
  const { page, context } = await openDefault(t, "?seed=1&at=1000&paused&panels=details;diagram");
  await page.locator(".dg-lane").first().waitFor({ state: "attached" });
  await settled(page);
  const browser = context.browser();
  await browser.startTracing(page, { categories: ["disabled-by-default-devtools.timeline.invalidationTracking"] });
  await page.locator(".flights").evaluate((flights) => {
    flights.appendChild(document.createElement("div")).className = "marked";
    return flights.offsetWidth;
  });
  const causes = JSON.parse(await browser.stopTracing()).traceEvents.flatMap(({ args }) => args?.data ?? []);
  assert.ok(causes.some(({ changedPseudo }) => changedPseudo === "has"));
  const wholeSubtrees = causes.filter(({ reason }) => reason === "Invalidation set invalidates subtree");
  assert.deepEqual(wholeSubtrees.flatMap(({ selectors }) => selectors.map(({ selector }) => selector)), []);
});
