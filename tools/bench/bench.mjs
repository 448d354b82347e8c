// `./dev bench page`: what the built page costs, measured in headless Chromium on the real page.

import { parseArgs } from "node:util";
import { Worker } from "node:worker_threads";
import { CASES } from "./bench-cases.mjs";
import { compare } from "./bench-compare.mjs";
import { startHost } from "./bench-compare-host.mjs";
import { articleStart } from "./bench-compare-loading.mjs";
import { launchChromium } from "../dev/chromium.mjs";
import { measure, prepareToMeasure } from "./measure.mjs";
import { THROTTLED, measureLoad } from "./measure-load.mjs";
import { measureTests } from "./measure-tests.mjs";
import { DIST, serve } from "../../tests/page/harness/server.mjs";

const HELP = `./dev bench page [--seconds N] [--only TEXT] [--url URL] [--json]
  --seconds N   measure each case for N seconds of real time (default 10)
  --only TEXT   only the cases whose name contains TEXT
  --url URL     measure the page at this address instead, as it is and while something else keeps a core busy
  --json        print the numbers as JSON, one case a line

./dev bench page --against FOLDER [--rounds N] [--seconds N]
  --against FOLDER  compare with the built site of another version, and print a Markdown table
  --rounds N        alternate between the two for N rounds (default 3)
  --seconds N       measure frames for N seconds in each round (default 2.5, one heartbeat interval)`;

const VIEWPORT = { width: 1280, height: 800 };
const WRITE_RAFT = "Write Raft";
const ARTICLE = "article";

const COLUMNS = [
  ["frames/s", (row) => row.framesPerSecond.toFixed(1)],
  ["99% within ms", (row) => row.interval99.toFixed(1)],
  ["main thread", (row) => `${(row.mainThread * 100).toFixed(0)} %`],
  ["script ms", (row) => row.script.toFixed(2)],
  ["style ms", (row) => row.style.toFixed(2)],
  ["layout ms", (row) => row.layout.toFixed(2)],
  ["CPU ms", (row) => row.processor.toFixed(1)],
  ["JS heap MB", (row) => (row.heap.script / 1e6).toFixed(1)],
  ["wasm MB", (row) => (row.heap.wasm / 1e6).toFixed(1)],
];

function printHead() {
  console.log("script, style and layout are milliseconds a frame; CPU is what all of the browser computes for one, painting too");
  console.log("the heap is after a collection");
  console.log(["case".padEnd(28), ...COLUMNS.map(([title]) => title.padStart(13))].join(" "));
}

function printLoad(load, json) {
  const { paint, drawn } = load;
  if (json) console.log(JSON.stringify({ case: "load", ...load }));
  else console.log(`on a processor ${THROTTLED} times slower: first paint after ${paint.toFixed(0)} ms, cluster drawn after ${drawn.toFixed(0)} ms\n`);
}

function printTests(runs, json) {
  const seconds = (milliseconds) => `${(milliseconds / 1000).toFixed(2)} s`;
  for (const run of runs) {
    const goal = run.goal ? ` (goal: ${seconds(run.goal)})` : "";
    if (json) console.log(JSON.stringify({ case: WRITE_RAFT, ...run }));
    else console.log(`${WRITE_RAFT}, ${run.name}: ${seconds(run.elapsed)}${goal}, CPU ${seconds(run.processor)}`);
  }
  if (!json) console.log();
}

/**
 * Measures one first visit to the article, on a slow network and CPU.
 * @param {import("playwright-core").Browser} browser
 * @param {boolean} json
 */
async function runArticle(browser, json) {
  const page = await browser.newPage({ viewport: VIEWPORT });
  const host = await startHost(DIST, {});
  const { text, button, requests } = await articleStart(page, host).finally(host.close);
  await page.close();
  if (json) console.log(JSON.stringify({ case: ARTICLE, text, button, requests }));
  else console.log(`${ARTICLE} on slow 4G: text after ${text.toFixed(2)} s, first button after ${button.toFixed(2)} s and ${requests} requests\n`);
}

function print(name, row, json) {
  if (json) console.log(JSON.stringify({ case: name, ...row }));
  else console.log([name.padEnd(28), ...COLUMNS.map(([, show]) => show(row).padStart(13))].join(" "));
}

/** What the browser's storage holds before the page is opened, as Playwright takes it. */
async function stored(address, storage) {
  const localStorage = Object.entries(await storage()).map(([name, value]) => ({ name, value }));
  return { cookies: [], origins: [{ origin: new URL(address).origin, localStorage }] };
}

/** The browser passes on from page to page what is written into its storage: waits until all of it has come. */
async function filled(page, address, count) {
  const empty = new URL("empty", address).href;
  await page.route(empty, (route) => route.fulfill({ contentType: "text/html", body: "" }));
  await page.goto(empty);
  await page.waitForFunction((count) => localStorage.length === count, count);
}

/** Does `work` while something else keeps a core busy. */
async function besideBusyCore(work) {
  const busy = new Worker("for (;;);", { eval: true });
  try {
    return await work();
  } finally {
    await busy.terminate();
  }
}

/** Opens one case in a browser context of its own and measures it. */
async function runCase(browser, { address, storage, prepare, busy }, seconds) {
  const storageState = storage && (await stored(address, storage));
  const context = await browser.newContext({ viewport: VIEWPORT, storageState });
  try {
    const page = await context.newPage();
    if (storageState) await filled(page, address, storageState.origins[0].localStorage.length);
    const session = await prepareToMeasure(page);
    await page.goto(address);
    await prepare?.(page);
    const measured = () => measure(page, session, seconds);
    return await (busy ? besideBusyCore(measured) : measured());
  } finally {
    await context.close();
  }
}

async function run({ seconds, only, url, json }) {
  const server = await serve();
  const browser = await launchChromium();
  try {
    const cases = url
      ? [{ name: "the page at --url", address: url }, { name: "the same, a core busy", address: url, busy: true }]
      : CASES.filter(({ name }) => name.includes(only)).map((one) => ({ ...one, address: new URL(one.query, server.url).href }));
    const withTests = !url && WRITE_RAFT.includes(only);
    const withArticle = !url && ARTICLE.includes(only);
    if (cases.length === 0 && !withTests && !withArticle) throw new Error(`no case has "${only}" in its name`);
    if (!only) printLoad(await measureLoad(browser, url ?? server.url, VIEWPORT), json);
    if (withArticle) await runArticle(browser, json);
    if (withTests) printTests(await measureTests(browser, server.url, VIEWPORT), json);
    if (!json && cases.length > 0) printHead();
    for (const one of cases) print(one.name, await runCase(browser, one, seconds), json);
  } finally {
    await browser.close();
    await server.close();
  }
}

/** The options, or what is wrong with them. */
function options() {
  const { values } = parseArgs({
    options: {
      seconds: { type: "string" },
      against: { type: "string" },
      rounds: { type: "string" },
      only: { type: "string", default: "" },
      url: { type: "string" },
      json: { type: "boolean", default: false },
      help: { type: "boolean", default: false },
    },
  });
  if (values.against && (values.only || values.url || values.json)) throw new Error("--against takes only --rounds and --seconds");
  if (values.rounds && !values.against) throw new Error("--rounds needs --against");
  values.rounds ??= "3";
  values.seconds ??= values.against ? "2.5" : "10";
  if (!/^[1-9]\d*$/.test(values.rounds)) throw new Error(`--rounds takes a whole number above 0, not "${values.rounds}"`);
  if (!(Number(values.seconds) > 0)) throw new Error(`--seconds takes a number above 0, not "${values.seconds}"`);
  return { ...values, seconds: Number(values.seconds), rounds: Number(values.rounds) };
}

try {
  const chosen = options();
  if (chosen.help) console.log(HELP);
  else if (chosen.against) await compare(chosen.against, DIST, chosen);
  else await run(chosen);
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}
