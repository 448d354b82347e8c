// Typed text is never replaced without a copy, and survives a crash of the browser.

import assert from "node:assert/strict";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { Cluster, storage } from "../harness/cluster.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openCluster, openPage } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { WRONG_LINE, chooseLine, reload } from "../harness/tasks.mjs";
import { Editor, workbench } from "../harness/write-raft.mjs";

/** @typedef {import("playwright-core").Page} Page */

const OPEN = { query: "?panels=script&paused&persist=none" };

/** @param {Page} page */
async function openEditor(page) {
  await page.locator(".views").getByRole("button", { name: "Script", exact: true }).click();
  await settled(page);
  return page.getByRole("textbox", { name: "Script" });
}

/** @param {Page} page */
const examples = (page) => page.getByRole("combobox", { name: "Examples" });

/** @type {(page: Page, description: string) => Promise<string>} Restores a version, and returns its text. */
async function restore(page, description) {
  await examples(page).focus();
  await examples(page).selectOption(await examples(page).locator("optgroup option", { hasText: description }).getAttribute("value"));
  await page.locator("#script-text:focus").waitFor();
  await settled(page);
  return page.getByRole("textbox", { name: "Script" }).inputValue();
}

/** @type {(page: Page) => Promise<Page>} */
async function newTab(page) {
  const tab = await page.context().newPage();
  await tab.goto(page.url());
  await new Cluster(tab).drawn();
  return tab;
}

/** @type {(page: Page, text: string) => Promise<unknown>} Waits until IndexedDB has a backup that ends with `text`. */
const backedUp = (page, text) => soon(() => page.evaluate((text) => new Promise((resolve) => {
  const opening = indexedDB.open("raftglass");
  opening.onupgradeneeded = () => opening.transaction?.abort();
  opening.onerror = () => resolve(false);
  opening.onsuccess = () => {
    const reading = opening.result.transaction("backups").objectStore("backups").getAll();
    reading.onsuccess = () => resolve(reading.result.some((backup) => backup.endsWith(text)));
  };
}), text), true);

/** @type {(page: Page, onDisk: Record<string, string>) => Promise<void>} Loses what localStorage has stored since `onDisk`. */
async function crash(page, onDisk) {
  await page.evaluate((items) => {
    sessionStorage.clear();
    localStorage.clear();
    Object.assign(localStorage, items);
  }, onDisk);
  await reload(page);
}

test("a typed script outlasts examples, the record, a reload and closing the tab", async (t) => {
  const { page } = await openCluster(t, OPEN);
  const editor = await openEditor(page);
  await editor.fill("crash S1");
  for (const index of [1, 2]) await examples(page).selectOption({ index });
  await soon(async () => (await editor.inputValue()).length > 100, true);
  assert.equal(await (await openEditor(await newTab(page))).inputValue(), "crash S1");
  await page.locator(".views").getByRole("button", { name: "Record" }).click();
  await page.getByRole("button", { name: "Edit", exact: true }).click();
  await soon(async () => (await editor.inputValue()).startsWith("raftglass "), true);
  await editor.press("Control+End");
  await editor.pressSequentially("wait 1s");
  await reload(page);
  assert.match(await (await openEditor(page)).inputValue(), /^raftglass [^]*wait 1s$/);
  assert.equal(await restore(page, "Before opening a script"), "crash S1");
  assert.match(await restore(page, "Before restoring a version"), /wait 1s$/);
});

test("the scripts of two tabs outlast both", async (t) => {
  const { page } = await openCluster(t, OPEN);
  const tabs = [await newTab(page), await newTab(page)];
  const editors = [await openEditor(tabs[0]), await openEditor(tabs[1])];
  await editors[0].fill("crash S1");
  await editors[1].fill("crash S2\ncrash S3");
  await reload(tabs[0]);
  assert.equal(await (await openEditor(tabs[0])).inputValue(), "crash S1");
  for (const tab of tabs) await tab.close();
  const last = await newTab(page);
  assert.equal(await (await openEditor(last)).inputValue(), "crash S2\ncrash S3");
  assert.equal(await restore(last, "1 line"), "crash S1");
});

test("Edit opens the script of a found run, and keeps the typed one", async (t) => {
  const { page } = await openCluster(t, { query: "?seed=5&paused&speed=10&panels=rules,script*;logs" });
  await (await openEditor(page)).fill("crash S1");
  await page.locator(".tabs").getByRole("button", { name: "Rules" }).click();
  await chooseLine(page, "Consistency check", WRONG_LINE);
  await page.getByRole("button", { name: "Find a run that breaks" }).click();
  await page.getByRole("button", { name: "Watch this run" }).click({ timeout: 60_000 });
  await advanceUntil(page.getByText(/Changed rule: /).first());
  await page.locator(".tabs").getByRole("button", { name: "Script" }).click();
  for (const name of ["Stop", "Edit"]) await page.locator(".panel.script").getByRole("button", { name, exact: true }).click();
  await soon(() => page.getByRole("textbox", { name: "Script" }).inputValue(), /^expect violated/m);
  assert.equal(await restore(page, "1 line"), "crash S1");
});

test("a script survives a crash that loses the last writes of localStorage", async (t) => {
  const { page } = await openCluster(t, OPEN);
  const editor = await openEditor(page);
  await editor.fill("crash S1");
  await backedUp(page, "crash S1");
  const onDisk = await storage(page);
  await editor.fill("crash S1\ncrash S2");
  await backedUp(page, "crash S2");
  await crash(page, onDisk);
  await openEditor(page);
  await soon(() => editor.inputValue(), "crash S1\ncrash S2");
});

test("a program survives such a crash too", async (t) => {
  const { page } = await openPage(t, { query: "?write" });
  const editor = new Editor(page);
  await workbench(page);
  await soon(async () => (await editor.text()).length > 0, true);
  await editor.append("// one");
  const onDisk = await storage(page);
  await editor.append(" two");
  await backedUp(page, "// one two");
  await crash(page, onDisk);
  await workbench(page);
  await soon(async () => (await editor.text()).slice(-10), "// one two");
});

test("without IndexedDB, the script is still saved", async (t) => {
  const before = (/** @type {Page} */ page) => page.addInitScript(() => Object.defineProperty(window, "indexedDB", { value: undefined }));
  const { page } = await openCluster(t, { ...OPEN, before });
  await (await openEditor(page)).fill("crash S1");
  await soon(async () => (await storage(page))["raftglass/draft"], "crash S1");
  await page.evaluate(() => sessionStorage.clear());
  await reload(page);
  assert.equal(await (await openEditor(page)).inputValue(), "crash S1");
});
