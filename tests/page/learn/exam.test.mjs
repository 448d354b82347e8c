// Print an exam: each download has new sheets and their own key, as the CLI writes them.

import assert from "node:assert/strict";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { rendered, settled } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { Cluster } from "../harness/cluster.mjs";
import { openFromLearn } from "../harness/course.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { raftglass } from "../harness/native.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { unzip } from "../harness/zip.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Frame} Frame */
/** @typedef {{ questions: number, versions: number }} Settings */

/** @type {(target: Page | Frame, name: string) => Promise<void>} */
const press = (target, name) => target.getByRole("button", { name, exact: true }).click();

/**
 * Opens the form, and fills it in.
 * @param {Page | Frame} target
 * @param {Settings} settings
 */
async function openForm(target, { questions, versions }) {
  await press(target, "Learn");
  await press(target, "Practice");
  await target.getByText("Print an exam").click();
  await target.getByRole("spinbutton", { name: "Questions" }).fill(String(questions));
  await target.getByRole("spinbutton", { name: "Versions" }).fill(String(versions));
}

/**
 * Presses the form's button, and returns the name of the download and the files in it.
 * @param {Page} page
 */
async function save(page) {
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, "Save the exam")]);
  const name = download.suggestedFilename();
  assert.match(name, /\.zip$/);
  return { name, files: unzip(await readFile(await download.path())) };
}

/**
 * Asserts that the files are a key and exactly the sheets that the CLI generates from its seed. Returns that seed.
 * @param {import("node:test").TestContext} t
 * @param {Record<string, string>} files
 * @param {Settings} settings
 */
async function assertKeyFitsSheets(t, files, { questions, versions }) {
  const [keyName, ...sheetNames] = Object.keys(files);
  const [, stem] = keyName.match(/^(exam-\d{4}-\d\d-\d\d-\d{6})-key\.html$/);
  const [, seed] = files[keyName].match(/--seed (\d+)/);
  const endings = versions === 1 ? [""] : ["-A", "-B", "-C"].slice(0, versions);
  assert.deepEqual(sheetNames, endings.map((ending) => `${stem}${ending}.html`));

  const folder = await mkdtemp(join(tmpdir(), "raftglass-exam-"));
  t.after(() => rm(folder, { recursive: true }));
  const options = ["--seed", seed, "--questions", String(questions), "--versions", String(versions)];
  await raftglass(["exam", ...options, "-o", `${stem}.html`], "", folder);
  for (const [name, text] of Object.entries(files)) {
    const written = await readFile(join(folder, name), "utf8");
    assert.equal(text, written.replace(/<!-- raftglass checksum \w+ -->\n$/, ""), name);
  }
  for (const name of sheetNames) assert.ok(!files[name].includes(seed), `${name} reveals the seed`);
  return seed;
}

test("each exam comes with its own key: at first, at a second press, after a lesson and after a reload", async (t) => {
  const { page } = await openCluster(t, { query: "?seed=7&paused" });
  const settings = { questions: 3, versions: 1 };
  const seeds = new Set();
  const saveAndCheck = async () => seeds.add(await assertKeyFitsSheets(t, (await save(page)).files, settings));

  await openForm(page, settings);
  await saveAndCheck();
  await saveAndCheck();

  await press(page, "Course");
  await openFromLearn(page, "The first election");
  await advanceUntil(page.locator(".lesson-card"));
  await openForm(page, settings);
  await saveAndCheck();

  await page.reload();
  await advanceUntil(page.locator(".lesson-card"));
  await openForm(page, settings);
  await saveAndCheck();
  assert.equal(seeds.size, 4);
});

test("several versions and their key are one download, named by the local date and time", async (t) => {
  const { page } = await openCluster(t, { query: "?seed=7&paused", context: { timezoneId: "Asia/Shanghai" } });
  const downloads = [];
  page.on("download", (download) => downloads.push(download.suggestedFilename()));
  const settings = { questions: 2, versions: 3 };
  await openForm(page, settings);
  const form = page.locator(".practice-print");
  assert.deepEqual(await form.getByRole("button").allInnerTexts(), ["Save the exam"]);
  assert.match(await form.innerText(), /zip file contains the sheets and their answer key/);

  const before = Date.now();
  const { name, files } = await save(page);
  const savedAt = Date.parse(name.replace(/^exam-(.{10})-(\d\d)(\d\d)(\d\d)\.zip$/, "$1T$2:$3:$4+08:00"));
  assert.ok(savedAt > before - 1_000 && savedAt <= Date.now(), name);
  await assertKeyFitsSheets(t, files, settings);
  await rendered(page);
  assert.deepEqual(downloads, [name]);
  assert.deepEqual(await violations(page, "dialog"), []);
});

test("a long exam shows its progress, and is cancelled by its button, a new number or leaving the form", async (t) => {
  const { page } = await openCluster(t, { query: "?seed=7&paused" });
  const downloads = [];
  page.on("download", (download) => downloads.push(download.suggestedFilename()));
  const progress = page.getByRole("progressbar", { name: "Generating the questions…" });
  const cancellations = [
    () => page.keyboard.press("Enter"),
    () => page.getByRole("spinbutton", { name: "Versions" }).fill("25"),
    () => press(page, "Course").then(() => press(page, "Practice")),
    () => page.keyboard.press("Escape"),
  ];
  await openForm(page, { questions: 100, versions: 26 });
  for (const cancel of cancellations) {
    await page.locator(".practice-print").evaluate((form) => (form.open = true));
    await press(page, "Save the exam");
    await page.waitForFunction(() => document.querySelector(".practice-print progress")?.value > 0, null, { polling: 20 });
    assert.equal(await page.evaluate(() => document.activeElement.textContent), "Cancel");
    await soon(() => progress.evaluate((bar) => bar.getBoundingClientRect().bottom <= bar.closest("dialog").getBoundingClientRect().bottom), true);
    await cancel();
    await rendered(page);
    assert.equal(await progress.count(), 0);
  }
  const settings = { questions: 2, versions: 1 };
  await openForm(page, settings);
  const { name, files } = await save(page);
  await assertKeyFitsSheets(t, files, settings);
  assert.deepEqual(downloads, [name]);
});

test("an exam needs only a few timers, which a hidden tab delays by up to a minute each", async (t) => {
  const { page } = await openCluster(t, { query: "?seed=7&paused" });
  await openForm(page, { questions: 1, versions: 1 });
  await save(page);
  await page.getByRole("spinbutton", { name: "Questions" }).fill("10");
  await settled(page);
  await page.evaluate(() => {
    // Every look at the clock takes 10 ms, so there are many slices on any machine.
    let now = performance.now();
    performance.now = () => (now += 10);
    // Timers without a delay fire only when the rest of the page is idle.
    const { setTimeout } = globalThis;
    const held = [];
    globalThis.wakeUps = 0;
    globalThis.setTimeout = (callback, delay) => {
      if (delay > 0) return setTimeout(callback, delay);
      if (held.push(callback) === 1) wakeUp();
      return 0;
    };
    async function wakeUp() {
      do await new Promise((resolve) => setTimeout(resolve));
      while (!(await globalThis.pageActivity.runSlices()));
      globalThis.wakeUps += 1;
      for (const callback of held.splice(0)) callback();
    }
  });
  await save(page);
  const wakeUps = await page.evaluate(() => globalThis.wakeUps);
  assert.ok(wakeUps <= 8, `${wakeUps} wake-ups`);
});

test("a frame that may not save files offers the key and the sheets of one exam as text", async (t) => {
  const body = '<iframe sandbox="allow-scripts allow-same-origin" src="index.html?paused&seed=7" width="1100" height="800"></iframe>';
  // The browser reports the blocked download on the console.
  const { page } = await openHost(t, { body, troublesExpected: true });
  const frame = await (await page.waitForSelector("iframe")).contentFrame();
  await new Cluster(frame).until(({ digest }) => digest, "the digest");
  const settings = { questions: 2, versions: 2 };
  await openForm(frame, settings);
  await press(frame, "Save the exam");

  const dialog = frame.getByRole("dialog", { name: "Save to file" });
  assert.match(await dialog.innerText(), /\.zip not downloaded\?/);
  const texts = await dialog.getByRole("textbox").evaluateAll((fields) => fields.map((field) => [field.ariaLabel, field.value]));
  await assertKeyFitsSheets(t, Object.fromEntries(texts), settings);
  for (const [name] of texts) assert.ok(await dialog.getByText(name, { exact: true }).isVisible(), name);
});
