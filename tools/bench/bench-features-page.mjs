// The web app's part of `./dev bench features`.
//
// Elements are found before a measurement, or else by CSS: a search by role would itself keep the main thread busy.

import { readFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import * as inputs from "./bench-features-inputs.mjs";

/** @import { Browser, Page } from "playwright-core" */
/** @import { Cost, Feature } from "./bench-features.mjs" */

/** @typedef {() => Promise<unknown>} Action The work to measure. It ends when its result is there. */
/** @typedef {(page: Page, url: string) => Promise<Action>} Scene Opens the web app, and returns the action. */
/** @typedef {{ name: string, pid: number, tid: number, tdur?: number, args: { name?: string } }} TraceEvent */

/** Time for the page to load the code that its screen needs, in milliseconds. */
const SETTLING_MS = 300;
/** A paused page whose panels are loaded. */
const EMPTY = "?paused&seed=1&panels=details";
const SHOWN = { run: ".notice.arrived", lesson: ".lesson-card", trace: "dialog.trace", grades: ".grades tbody" };

/** Runs in the page: makes its random seeds, and so an exam's questions, the same each time. */
function fixRandomness() {
  let state = 1;
  crypto.getRandomValues = (array) => {
    const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
    bytes.forEach((_, index) => (bytes[index] = state = (state * 48_271) % 2_147_483_647));
    return array;
  };
}

/** @type {(page: Page, url: string, selector?: string) => Promise<void>} */
async function open(page, url, selector = "[data-server]") {
  await page.goto(url);
  await page.waitForSelector(selector, { state: "attached" });
  await page.waitForSelector('html[data-boot="running"]:not([data-busy])', { state: "attached" });
}

/** @type {(page: Page, name: string) => import("playwright-core").Locator} */
const button = (page, name) => page.getByRole("button", { name, exact: true });

/** @type {(page: Page, name: string, result: Action) => Promise<Action>} */
async function pressing(page, name, result) {
  const element = await button(page, name).elementHandle();
  return () => Promise.all([result(), element?.click()]);
}

/** @type {(page: Page, name: string) => Promise<Action>} */
const saving = (page, name) => pressing(page, name, () => page.waitForEvent("download"));

/** @type {(page: Page, name: string, text: string, selector: string) => Promise<Action>} */
async function dropping(page, name, text, selector) {
  const file = await page.evaluateHandle(([name, text]) => new File([text], name), [name, text]);
  return async () => {
    await file.evaluate((file) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(file);
      const target = document.querySelector(".workbench") ?? document.body;
      target.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    });
    await page.waitForSelector(selector);
  };
}

/** @type {(page: Page, name: string) => Promise<void>} */
async function chooseInPalette(page, name) {
  await page.keyboard.press("Control+k");
  await page.locator("dialog [role=combobox]").fill(name);
  await page.getByRole("option", { name: new RegExp(`^${name}`) }).first().click();
}

/** @type {(page: Page, url: string, script: string, panels?: string) => Promise<void>} */
async function openRun(page, url, script, panels = "details") {
  await open(page, `${url}?paused&panels=${panels}`);
  await (await dropping(page, "run.raft", script, SHOWN.run))();
}

/** @type {(page: Page, url: string, steps: number) => Promise<void>} */
async function openLesson(page, url, steps) {
  await open(page, url + EMPTY);
  await (await dropping(page, "week.raft", inputs.lesson(steps), SHOWN.lesson))();
}

/** @type {(page: Page, url: string, seconds: number) => Promise<void>} */
async function shareRun(page, url, seconds) {
  await openRun(page, url, inputs.busyRun(seconds));
  await button(page, "Share").click();
  await page.waitForSelector(".share-link");
}

/** @type {(page: Page, name: string) => Promise<string>} */
async function savedText(page, name) {
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, name).click()]);
  await page.keyboard.press("Escape");
  return readFile(await download.path(), "utf8");
}

/** @type {(name: string, text: string, selector: string, query?: string) => Scene} */
const dropScene = (name, text, selector, query = EMPTY) => async (page, url) => {
  await open(page, url + query, query === EMPTY ? undefined : SHOWN.lesson);
  return dropping(page, name, text, selector);
};

/** @type {(name: string) => (seconds: number) => Scene} */
const shareScene = (name) => (seconds) => async (page, url) => {
  await shareRun(page, url, seconds);
  return saving(page, name);
};

/** @type {(name: string, fileName: string) => (seconds: number) => Scene} */
const reopenScene = (name, fileName) => (seconds) => async (page, url) => {
  await shareRun(page, url, seconds);
  const text = await savedText(page, name);
  await open(page, url + EMPTY);
  return dropping(page, fileName, text, SHOWN.run);
};

/** @type {(query: string, list: string) => Scene} */
const gradeScene = (query, list) => dropScene("list.csv", list, SHOWN.grades, `?paused&${query}`);

/** @type {(page: Page) => Promise<void>} */
async function chooseAnimation(page) {
  await page.locator("dialog").getByText("Animation", { exact: true }).click();
  await page.waitForFunction(() => document.querySelector("dialog img:not(.on-paper)")?.clientWidth, null, { polling: 50 });
}

/** @type {(page: Page, url: string, bytes: number) => Promise<Action>} */
async function openingProgram(page, url, bytes) {
  await open(page, `${url}?write`, ".workbench .cm-content");
  return dropping(page, "raft.js", "lines += 1;\n".repeat(bytes / 12), ".cm-content:has-text('lines += 1')");
}

const RUN_SECONDS = [60, 600];
const STUDENTS = [300, 3_000];
const CALLS = [4_000, 40_000];

/** @type {Feature<Scene>[]} */
export const PAGE_FEATURES = [
  {
    name: "save an exam, versions of 20 questions",
    sizes: [4, 26],
    prepare: (versions) => async (page, url) => {
      await open(page, url + EMPTY);
      await button(page, "Learn").click();
      await button(page, "Practice").click();
      await page.getByText("Print an exam").click();
      await page.getByRole("spinbutton", { name: "Questions" }).fill("20");
      await page.getByRole("spinbutton", { name: "Versions" }).fill(String(versions));
      return saving(page, "Save the exam");
    },
  },
  {
    name: "create a link and a run file, virtual seconds",
    sizes: RUN_SECONDS,
    prepare: (seconds) => async (page, url) => {
      await openRun(page, url, inputs.busyRun(seconds));
      return pressing(page, "Share", () => page.waitForSelector(".share-link"));
    },
  },
  { name: "save a web page, virtual seconds", sizes: RUN_SECONDS, prepare: shareScene("Save as a web page") },
  {
    name: "create embedding code, virtual seconds",
    sizes: RUN_SECONDS,
    prepare: (seconds) => async (page, url) => {
      await shareRun(page, url, seconds);
      return pressing(page, "Embed in a page", () => page.waitForSelector("dialog textarea"));
    },
  },
  {
    name: "export an animation, virtual seconds",
    sizes: RUN_SECONDS,
    prepare: (seconds) => async (page, url) => {
      await shareRun(page, url, seconds);
      await button(page, "Export a picture").click();
      return () => chooseAnimation(page);
    },
  },
  {
    name: "change an animation's range, s of virtual time",
    sizes: [1, 10],
    prepare: (seconds) => async (page, url) => {
      await shareRun(page, url, 60);
      await button(page, "Export a picture").click();
      await chooseAnimation(page);
      const end = Number(await page.getByRole("spinbutton", { name: "to" }).inputValue());
      const field = await page.getByRole("spinbutton", { name: "From" }).elementHandle();
      await field?.fill(String(end - seconds * 1_000));
      return async () => {
        await field?.press("Tab");
        await page.waitForSelector("dialog .hint[role=status]:has-text('32 s')");
      };
    },
  },
  {
    name: "show a storyboard, steps",
    sizes: [20, 200],
    prepare: (steps) => async (page, url) => {
      await openLesson(page, url, steps);
      await chooseInPalette(page, "Share");
      return pressing(page, "Storyboard", () => page.frameLocator("dialog iframe").locator("section").nth(steps - 1).waitFor());
    },
  },
  {
    name: "save the diagram as SVG and PNG, virtual seconds",
    sizes: RUN_SECONDS,
    prepare: (seconds) => async (page, url) => {
      await openRun(page, url, inputs.busyRun(seconds), "details;diagram");
      const [svg, png] = [await saving(page, "Save as SVG"), await saving(page, "Save as PNG")];
      return () => svg().then(png);
    },
  },
  {
    name: "save a survey as CSV and a chart, runs",
    sizes: [1_000],
    prepare: () => async (page, url) => {
      await open(page, `${url}?paused&seed=1&panels=rules*;logs`);
      await button(page, "Run 1000 clusters").click();
      const [table, chart] = [await saving(page, "Save as CSV"), await saving(page, "Save the chart")];
      return () => table().then(chart);
    },
  },
  { name: "open a script, virtual seconds", sizes: RUN_SECONDS, prepare: (seconds) => dropScene("run.raft", inputs.busyRun(seconds), SHOWN.run) },
  { name: "open a run file, virtual seconds", sizes: RUN_SECONDS, prepare: reopenScene("Save to file", "run.txt") },
  { name: "open a saved web page, virtual seconds", sizes: RUN_SECONDS, prepare: reopenScene("Save as a web page", "run.html") },
  {
    name: "open a link, virtual seconds",
    sizes: RUN_SECONDS,
    prepare: (seconds) => async (page, url) => {
      await shareRun(page, url, seconds);
      const { hash } = new URL(await page.inputValue(".share-link input"));
      await open(page, url + EMPTY);
      return () => page.evaluate((hash) => (location.hash = hash), hash).then(() => page.waitForSelector(SHOWN.run));
    },
  },
  { name: "open a lesson, steps", sizes: [20, 200], prepare: (steps) => dropScene("week.raft", inputs.lesson(steps), SHOWN.lesson) },
  { name: "open a trace, calls", sizes: CALLS, prepare: (calls) => dropScene("trace.txt", inputs.trace(calls, 5_000), SHOWN.trace) },
  { name: "open a trace, calls with equal times", sizes: CALLS, prepare: (calls) => dropScene("trace.txt", inputs.trace(calls, 0), SHOWN.trace) },
  {
    name: "open and save a program, bytes",
    sizes: [20_000, 200_000],
    prepare: (bytes) => async (page, url) => {
      const [opening, save] = [await openingProgram(page, url, bytes), await saving(page, "Save as file")];
      return () => opening().then(save);
    },
  },
  {
    name: "grade and save, students of a lesson",
    sizes: STUDENTS,
    prepare: (students) => async (page, url) => {
      await openLesson(page, url, 20);
      const grading = await dropping(page, "list.csv", inputs.lessonCodes(students), SHOWN.grades);
      return () => grading().then(() => Promise.all([page.waitForEvent("download"), page.click(".grades-summary button")]));
    },
  },
  { name: "grade, students of a challenge", sizes: STUDENTS, prepare: (students) => gradeScene("challenge=elect-s3", inputs.challengeCodes(students)) },
  { name: "grade, students with 10 questions each", sizes: STUDENTS, prepare: (students) => gradeScene("practice=*10", inputs.practiceCodes(students)) },
  { name: "grade, codes for the wrong task", sizes: STUDENTS, prepare: (students) => gradeScene("practice=*5", inputs.practiceCodes(students)) },
];

/**
 * Returns the CPU time of each task of the pages' main threads, in milliseconds.
 * @param {Buffer} trace
 */
function mainThreadTasks(trace) {
  /** @type {TraceEvent[]} */
  const events = JSON.parse(trace.toString()).traceEvents;
  const thread = (/** @type {TraceEvent} */ { pid, tid }) => `${pid}/${tid}`;
  const mainThreads = new Set(events.filter(({ name, args }) => name === "thread_name" && args.name === "CrRendererMain").map(thread));
  const tasks = events.filter((event) => event.name === "ThreadControllerImpl::RunTask" && mainThreads.has(thread(event)));
  if (tasks.length === 0) throw new Error("Chromium's trace has no task of a main thread");
  return tasks.map(({ tdur = 0 }) => tdur / 1_000);
}

/**
 * Prepares a scene in a new profile, and measures its action for at most `maxSeconds`.
 * @param {Browser} browser
 * @param {string} url
 * @param {Scene} scene
 * @param {number} maxSeconds
 * @returns {Promise<Cost>}
 */
export async function measureScene(browser, url, scene, maxSeconds) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, locale: "en-US", serviceWorkers: "block" });
  try {
    context.setDefaultTimeout(Math.max(maxSeconds, 30) * 1_000);
    await context.addInitScript(fixRandomness);
    const page = await context.newPage();
    const session = await context.newCDPSession(page);
    const action = await scene(page, url);
    await sleep(SETTLING_MS);
    page.setDefaultTimeout(0);
    await browser.startTracing(page, { categories: ["toplevel"] });
    const painted = () => page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))));
    const finished = action().then(painted).then(() => false);
    const isCut = await Promise.race([finished, sleep(maxSeconds * 1_000, true, { ref: false })]).catch(async (error) => {
      await browser.stopTracing();
      throw error;
    });
    // A task is recorded only once it has ended.
    if (isCut) await session.send("Runtime.terminateExecution");
    const tasks = mainThreadTasks(await browser.stopTracing());
    return { seconds: tasks.reduce((sum, task) => sum + task) / 1_000, freezeMs: tasks.reduce((a, b) => Math.max(a, b)), isCut };
  } finally {
    await context.close();
  }
}
