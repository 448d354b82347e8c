// `./dev bench page --against FOLDER`: compares two built sites. docs/reference/speed.md describes the method.

import { frameCost, idleFrames } from "./bench-compare-frames.mjs";
import { startHost } from "./bench-compare-host.mjs";
import { articleStart, lessonBytes, screenBytes, startTime } from "./bench-compare-loading.mjs";
import { launchChromium } from "../dev/chromium.mjs";
import { BUDGETS } from "../site/budgets.mjs";
import { median } from "./measure-load.mjs";

/** @import { Browser, Page } from "playwright-core" */
/** @import { Host } from "./bench-compare-host.mjs" */
/** @typedef {(page: Page, host: Host, seconds: number) => Promise<Record<string, number>>} Measurement */
/** @typedef {{ host: Host, samples: Record<string, number[]> }} Site */

const PAGES = {
  "lesson.html": `<raft-glass lesson="figure-8"></raft-glass>`,
  "cluster.html": `<raft-glass seed="1" speed="1"></raft-glass><div style="height: 5000px"></div>`,
};

/** @type {Measurement[]} Repeated in each round, for one site at a time. */
const TIMINGS = [
  (page, { url }, seconds) => frameCost(page, url, { seconds }),
  async (page, { url }, seconds) => ({ entries: (await frameCost(page, url, { seconds, entries: 200 })).main }),
  async (page, { url }, seconds) => ({ nine: (await frameCost(page, url, { seconds, servers: 9 })).main }),
  async (page, { url }) => ({ moves: await startTime(page, url, "cluster") }),
  async (page, { url }) => ({ step: await startTime(page, url, "lesson") }),
  (page, host) => articleStart(page, host),
  async (page, host) => ({ chinese: (await articleStart(page, host, "zh.html")).button }),
];

/** @type {Measurement[]} Taken once, for both sites at the same time. */
const COUNTS = [
  screenBytes,
  async (page, host) => ({ lesson: await lessonBytes(page, host) }),
  async (page, { url }) => ({ paused: await idleFrames(page, url, "paused") }),
  async (page, { url }) => ({ hidden: await idleFrames(page, url, "hidden") }),
  async (page, { url }) => ({ scrolled: await idleFrames(page, url, "scrolled") }),
];

/** With `ofFirstRow`, the ratio compares with this build's first row instead of with the other build. */
const ROWS = [
  { key: "main", title: "main thread per frame, 5 servers, ms", digits: 2, maxRatio: BUDGETS.frameRatio },
  { key: "all", title: "all processes per frame, 5 servers, ms", digits: 2, maxRatio: BUDGETS.frameRatio },
  { key: "layouts", title: "layouts per frame, 5 servers", digits: 2 },
  { key: "entries", title: "main thread per frame, 200 entries, ms", digits: 2, maxRatio: BUDGETS.largeFrameRatio, ofFirstRow: true },
  { key: "nine", title: "main thread per frame, 9 servers, ms", digits: 2, maxRatio: BUDGETS.largeFrameRatio, ofFirstRow: true },
  { key: "screen", title: "default screen, ten seconds of use, kB", max: BUDGETS.tenSecondsKb },
  { key: "offline", title: "default screen with the offline copy, kB" },
  { key: "lesson", title: "lesson in a figure, kB" },
  { key: "moves", title: "until the cluster moves, s", digits: 2 },
  { key: "step", title: "until a lesson's first step, s", digits: 2 },
  { key: "text", title: "until the article's text, s", digits: 2 },
  { key: "button", title: "until the article's first button, s", digits: 2 },
  { key: "chinese", title: "until the article's first button in Chinese, s", digits: 2 },
  { key: "requests", title: "requests until the article's first button" },
  { key: "paused", title: "frames per second, paused", max: BUDGETS.idleFrames },
  { key: "hidden", title: "frames per second, hidden (simulated)", max: BUDGETS.idleFrames },
  { key: "scrolled", title: "frames per second, scrolled away", max: BUDGETS.idleFrames },
];

/** @param {Site[]} sites the other build, then this one */
function printTable(sites) {
  console.log("| measurement | other | this | ratio |\n|---|---:|---:|---:|");
  /** @type {string[]} */
  const overBudget = [];
  for (const { key, title, digits = 0, max = Infinity, maxRatio = Infinity, ofFirstRow } of ROWS) {
    const [other, own] = sites.map(({ samples }) => median(samples[key]));
    const base = ofFirstRow ? median(sites[1].samples.main) : other;
    const ratio = base > 0 ? `${(own / base).toFixed(2)}${ofFirstRow ? " of row 1" : ""}` : "";
    console.log(`| ${title} | ${other.toFixed(digits)} | ${own.toFixed(digits)} | ${ratio} |`);
    if (own > max || own / base > maxRatio) overBudget.push(title);
  }
  console.log(overBudget.length === 0 ? "\nNo row is over its budget." : `\nOver budget: ${overBudget.join("; ")}.`);
}

/**
 * Takes one measurement in a new browser context, and adds its results to the site's samples.
 * @param {Browser} browser
 * @param {Site} site
 * @param {Measurement} measurement
 * @param {number} seconds
 */
async function sample(browser, { host, samples }, measurement, seconds) {
  // Storing the offline copy would add to the CPU time of the frames.
  const serviceWorkers = TIMINGS.includes(measurement) ? "block" : "allow";
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, serviceWorkers });
  page.setDefaultTimeout(60_000);
  for (const [key, value] of Object.entries(await measurement(page, host, seconds))) (samples[key] ??= []).push(value);
  await page.close();
}

/**
 * Measures two built sites, and prints a Markdown table.
 * @param {string} otherFolder
 * @param {string} ownFolder
 * @param {{ rounds: number, seconds: number }} options
 */
export async function compare(otherFolder, ownFolder, { rounds, seconds }) {
  /** @type {Site[]} */
  const sites = [];
  const browser = await launchChromium();
  try {
    for (const folder of [otherFolder, ownFolder]) sites.push({ host: await startHost(folder, PAGES), samples: {} });
    for (const count of COUNTS) await Promise.all(sites.map((site) => sample(browser, site, count, seconds)));
    for (let round = 1; round <= rounds; round += 1) {
      console.error(`Round ${round} of ${rounds}`);
      for (const timing of TIMINGS) {
        for (const site of round % 2 ? sites : sites.toReversed()) await sample(browser, site, timing, seconds);
      }
    }
    console.log(`Rounds: ${rounds}, with ${seconds} s of frames each. Chromium ${browser.version()}.\n`);
    printTable(sites);
  } finally {
    await browser.close();
    for (const { host } of sites) host.close();
  }
}
