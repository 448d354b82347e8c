// The versions and backups of a script and a program, as the release after 0.10.0 stored them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { soon } from "../page/harness/soon.mjs";
import { Editor, workbench } from "../page/harness/write-raft.mjs";
import { text } from "./harness/outcome.mjs";
import { openStored } from "./harness/stored.mjs";

const { local, backups } = JSON.parse(await text("typed_text.json"));

/** @type {(t: import("node:test").TestContext, query: string) => Promise<import("playwright-core").Page>} */
async function openWithBackups(t, query) {
  const { page } = await openStored(t, local, "?paused&persist=none");
  await page.evaluate((backups) => new Promise((resolve) => {
    const opening = indexedDB.open("raftglass");
    opening.onupgradeneeded = () => {
      const store = opening.result.createObjectStore("backups");
      for (const [key, backup] of Object.entries(backups)) store.put(backup, key);
    };
    opening.onsuccess = () => resolve(opening.result.close());
  }), backups);
  await page.goto(new URL(query, page.url()).href);
  return page;
}

test("the script opens from its backup, with its versions", async (t) => {
  const page = await openWithBackups(t, "?panels=script&paused&persist=none");
  await page.locator(".views").getByRole("button", { name: "Script", exact: true }).click();
  const editor = page.getByRole("textbox", { name: "Script" });
  await soon(() => editor.inputValue(), "crash S2\ncrash S3");
  const examples = page.getByRole("combobox", { name: "Examples" });
  await examples.selectOption(await examples.locator("option", { hasText: "Before opening a script" }).getAttribute("value"));
  await soon(() => editor.inputValue(), "crash S1");
});

test("the program opens from its backup, with the version that passed a part", async (t) => {
  const page = await openWithBackups(t, "?write");
  await workbench(page);
  const editor = new Editor(page);
  await soon(() => editor.text(), backups["raftglass/preference/my-raft"].replace(/^.*\n/, ""));
  await editor.press("History");
  await page.getByRole("button", { name: /First to pass “Elections”/ }).click();
  assert.equal(await page.locator(".versions pre").textContent(), local["raftglass/program/passed-0"].replace(/^.*\n/, ""));
});
