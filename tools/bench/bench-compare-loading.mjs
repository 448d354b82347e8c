// Measures the bytes and the time that a first visit needs.

import { Cluster } from "../../tests/page/harness/cluster.mjs";
import { THROTTLED } from "./measure-load.mjs";

/** @import { Page } from "playwright-core" */
/** @import { Host } from "./bench-compare-host.mjs" */

const USE_MS = 10_000;
const SLOW_4G = { offline: false, latency: 150, downloadThroughput: 1_600_000 / 8, uploadThroughput: 750_000 / 8 };

/**
 * Returns a function that reads the kilobytes which the host has sent since this call.
 * @param {Host} host
 */
function byteCounter({ sent }) {
  const start = sent.length;
  return () => sent.slice(start).reduce((sum, { bytes }) => sum + bytes, 0) / 1000;
}

/**
 * Returns the kilobytes for ten seconds of use of the default screen, and the total once the offline copy is complete.
 * @param {Page} page
 * @param {Host} host
 */
export async function screenBytes(page, host) {
  const kilobytes = byteCounter(host);
  const cluster = new Cluster(page);
  await page.goto(`${host.url}?seed=1&speed=0.2`);
  await cluster.drawn();
  const use = async () => {
    await cluster.leader();
    await page.locator('[data-server="S1"]').click();
    await cluster.commit("set x 5");
  };
  await Promise.all([use(), page.waitForTimeout(USE_MS)]);
  const screen = kilobytes();
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  return { screen, offline: kilobytes() };
}

/**
 * Returns the kilobytes for a lesson in a figure, until three seconds after its first step appears.
 * @param {Page} page
 * @param {Host} host
 */
export async function lessonBytes(page, host) {
  const kilobytes = byteCounter(host);
  await page.goto(`${host.url}lesson.html`);
  await page.frameLocator("iframe").locator(".lesson-card").waitFor();
  await page.waitForTimeout(3_000);
  return kilobytes();
}

/**
 * Runs in each document: sets a performance mark in the top document when the awaited content is there.
 * @param {"cluster" | "lesson" | "button"} what
 */
function markStart(what) {
  const selectors = { lesson: ".lesson-card", button: ".verbs button" };
  /** @type {string | null | undefined} */
  let firstTime;
  const observer = new MutationObserver(() => {
    const time = document.querySelector("[data-time-us]")?.getAttribute("data-time-us");
    firstTime ??= time;
    if (what === "cluster" ? time === firstTime : !document.querySelector(selectors[what])) return;
    observer.disconnect();
    top?.performance.mark("started");
  });
  observer.observe(document, { subtree: true, childList: true, attributeFilter: ["data-time-us"] });
}

/**
 * Returns the seconds until the cluster moves or a figure shows a lesson's first step or a button, on a slow network and CPU.
 * @param {Page} page
 * @param {string} url
 * @param {"cluster" | "lesson" | "button"} what
 */
export async function startTime(page, url, what) {
  await page.addInitScript(markStart, what);
  const session = await page.context().newCDPSession(page);
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", SLOW_4G);
  await session.send("Emulation.setCPUThrottlingRate", { rate: THROTTLED });
  await page.goto(what === "lesson" ? `${url}lesson.html` : url);
  const time = await page.waitForFunction(() => performance.getEntriesByName("started")[0]?.startTime, null, { polling: 250 });
  return (await time.jsonValue()) / 1000;
}

/**
 * Returns the seconds until the article shows its text and its first figure's buttons, and the number of requests until then.
 * They are NaN for a release without that figure.
 * @param {Page} page
 * @param {Host} host
 */
export async function articleStart(page, { url, sent }, file = "index.html") {
  const article = `${url}learn/raft/${file}`;
  const html = await (await fetch(article)).text();
  if (!html.includes('id="first-cluster"')) return { text: NaN, button: NaN, requests: NaN };
  const earlier = sent.length;
  const button = await startTime(page, article, "button");
  const text = await page.evaluate(() => performance.getEntriesByName("first-contentful-paint")[0].startTime / 1000);
  return { text, button, requests: sent.length - earlier };
}
