// When nothing moves, nothing runs.

import assert from "node:assert/strict";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { openCluster, openPage } from "../harness/open.mjs";
import { soon, until } from "../harness/soon.mjs";

/** Runs in the page before its scripts: counts the frames that are asked for, and lets a test hide the page. */
function instrument() {
  globalThis.framesAsked = 0;
  const ask = globalThis.requestAnimationFrame.bind(globalThis);
  globalThis.requestAnimationFrame = (callback) => {
    globalThis.framesAsked += 1;
    return ask(callback);
  };
  globalThis.uncountedFrame = () => new Promise(ask);
  let hidden = false;
  Object.defineProperty(Document.prototype, "hidden", { get: () => hidden });
  Object.defineProperty(Document.prototype, "visibilityState", { get: () => (hidden ? "hidden" : "visible") });
  globalThis.hidePage = (now) => {
    hidden = now;
    document.dispatchEvent(new Event("visibilitychange"));
  };
}

async function openCounting(t, query) {
  const opened = await openCluster(t, { query, realTime: true, before: (page) => page.addInitScript(instrument) });
  const asked = () => opened.page.evaluate(() => globalThis.framesAsked);
  /** How many frames the page asks for while the browser paints 30, which is half a second. */
  const frames = async () => {
    const before = await asked();
    await opened.page.evaluate(async () => {
      for (let frame = 0; frame < 30; frame += 1) await globalThis.uncountedFrame();
    });
    return (await asked()) - before;
  };
  /** Waits for some frames more. */
  const goesOn = async () => {
    const before = await asked();
    await until(asked, (now) => now > before + 2, "frames");
  };
  return { ...opened, frames, goesOn };
}

test("a page that plays asks for one frame at a time, a paused one for none", async (t) => {
  const { cluster, frames, goesOn } = await openCounting(t, "?seed=71");
  await goesOn();
  const rate = await frames();
  assert.ok(rate <= 40, `${rate} frames in half a second`);
  await cluster.stop();
  // What was under way may still come.
  await soon(frames, 0);
  await cluster.step();
  await soon(frames, 0);
  await cluster.play();
  await goesOn();
});

test("a hidden page stops, and goes on where it was", async (t) => {
  const { page, cluster, frames } = await openCounting(t, "?speed=10&seed=72");
  await cluster.leader();
  await page.evaluate(() => globalThis.hidePage(true));
  await soon(frames, 0);
  const { timeUs } = await cluster.view();
  assert.equal(await frames(), 0);
  assert.equal((await cluster.view()).timeUs, timeUs);
  const leapt = await page.evaluate(async () => {
    const time = () => Number(document.querySelector("[data-time-us]").dataset.timeUs);
    const before = time();
    globalThis.hidePage(false);
    while (time() === before) await new Promise(requestAnimationFrame);
    return time() - before;
  });
  // The half second of being hidden would be five seconds of virtual time.
  assert.ok(leapt < 4_000_000, `it leapt by ${leapt} µs`);
});

test("a tick of the clock touches only what moves", async (t) => {
  const { page, cluster } = await openCounting(t, "?speed=1/1000&seed=73");
  // The rest of the page comes by itself, and is drawn then.
  await page.locator(".tl-strip").waitFor();
  await settled(page);
  await cluster.until(({ timeUs }) => timeUs > 0, "time to pass");
  const touched = await page.evaluate(async () => {
    const touched = new Set();
    const observer = new MutationObserver((changes) => changes.forEach(({ target, type, attributeName }) => {
      const element = target.nodeType === Node.TEXT_NODE ? target.parentElement : target;
      // The clock beside the buttons says each millisecond.
      if (!element.matches("[data-clock]")) touched.add(`${element.getAttribute("class") ?? element.localName} ${attributeName ?? type}`);
    }));
    observer.observe(document.body, { subtree: true, attributes: true, childList: true, characterData: true });
    // A millisecond of virtual time holds hardly an event, and some hundred frames' worth of moving.
    for (let frame = 0; frame < 20; frame += 1) await new Promise(requestAnimationFrame);
    observer.disconnect();
    return [...touched];
  });
  assert.ok(touched.length > 0 && touched.length <= 6, touched.join(", "));
});

test("no digest of the world is worked out for people: it costs as much as the world is large", async (t) => {
  const before = (page) => page.addInitScript(() => Object.defineProperty(Navigator.prototype, "webdriver", { get: () => false }));
  const { page } = await openPage(t, { query: "?paused&seed=74", before });
  await page.locator(".tl-strip").waitFor();
  await page.keyboard.press(".");
  await page.waitForFunction(() => document.querySelector("[data-time-us]").dataset.timeUs > 0);
  assert.equal(await page.locator("[data-digest]").count(), 0);
});
