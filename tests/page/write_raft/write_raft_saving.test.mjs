// Each way to lose the program of *Write Raft*.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { trackLoads } from "../harness/loads.mjs";
import { openPage } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { fillStorage, removeFiller } from "../harness/storage.mjs";
import { Editor, workbench } from "../harness/write-raft.mjs";

const STARTER = await readFile(new URL("../../../src/cli/lab/skeleton/my_raft.js", import.meta.url), "utf8");
const MINE = "// An evening of work\n";
const KEY = "raftglass/preference/my-raft";
const BRING_BACK = "Restore my program";

/** Opens `?write`, and writes MINE. `another()` opens a further tab, and returns its editor. */
async function write(t) {
  const { page, context, url } = await openPage(t, { query: "?write" });
  const editor = new Editor(page);
  await soon(() => editor.text(), STARTER);
  await editor.code.press("Control+a");
  await editor.code.press("Delete");
  await editor.code.fill(MINE);
  await editor.root.getByText("Saved", { exact: true }).waitFor();
  const another = async (initScript) => {
    const tab = await context.newPage();
    if (initScript) await tab.addInitScript(initScript);
    await tab.goto(url);
    await workbench(tab);
    return new Editor(tab);
  };
  return { page, context, editor, another };
}

async function reload(editor) {
  await editor.page.reload();
  await workbench(editor.page);
}

/** Returns the reason and the text of each earlier version, newest first. */
async function versions(editor) {
  await editor.press("History");
  await editor.root.locator(".versions").waitFor({ state: "attached" });
  const found = [];
  for (const item of await editor.root.locator(".versions li").all()) {
    await item.locator(".version").click();
    found.push([(await item.locator(".version span").innerText()).split(",")[0], await item.locator("pre").textContent()]);
  }
  return found;
}

/** Returns whether the page asks the browser to warn before it is left. */
const warnsBeforeLeaving = (page) => page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));

test("text that is typed before the starter program arrives is kept", async (t) => {
  let release;
  const held = new Promise((resolve) => { release = resolve; });
  const before = (page) => page.route(/my_raft-\w+\.js$/, async (route) => { await held; await route.continue(); });
  const { page } = await openPage(t, { query: "?write", before });
  const editor = new Editor(page);
  await editor.code.fill(MINE);
  const loaded = await trackLoads(page);
  release();
  await loaded();
  assert.equal(await editor.text(), MINE);
});

test("a crash of the tab loses nothing", async (t) => {
  const { page, context, editor, another } = await write(t);
  await editor.append("// last");
  const session = await context.newCDPSession(page);
  await Promise.all([page.waitForEvent("crash"), void session.send("Page.crash").catch(() => {})]);
  assert.equal(await (await another()).text(), `${MINE}// last`);
});

test("Start over, and deleting everything, can be taken back at once and after a reload", async (t) => {
  const { page, editor } = await write(t);
  await editor.press("Start over");
  await soon(() => editor.text(), STARTER);
  await editor.press(BRING_BACK);
  await soon(() => editor.text(), MINE);

  await editor.append("// more");
  await page.keyboard.press("Control+a");
  await page.keyboard.press("Delete");
  await reload(editor);
  await soon(() => editor.text(), STARTER);
  await editor.press(BRING_BACK);
  await soon(() => editor.text(), `${MINE}// more`);

  await editor.press("Start over");
  await soon(() => editor.text(), STARTER);
  await editor.append("// new");
  await reload(editor);
  assert.deepEqual((await versions(editor))[0], ["Before starting over", `${MINE}// more`]);
  assert.deepEqual(await violations(page, ".workbench", { oneTheme: true }), []);
  await editor.root.getByRole("button", { name: "Restore", exact: true }).first().click();
  await soon(() => editor.text(), `${MINE}// more`);
  assert.deepEqual((await versions(editor))[0], ["Before restoring a version", `${STARTER}// new`]);
});

test("opening a file keeps the program, and a file that is no program changes nothing", async (t) => {
  const { editor } = await write(t);
  const refused = [[[0x89, 0x50, 0, 0xff], "not text"], ["x".repeat(1_000_000), "larger than 200 kB"], ["", "empty"]];
  for (const [content, reason] of refused) {
    await editor.openFile(content);
    await editor.notice(reason).waitFor();
    assert.equal(await editor.text(), MINE);
  }
  for (const encoding of ["utf8", "utf16le"]) {
    await editor.openFile(Buffer.from("\ufeff// 选举\r\n// b\r\n", encoding));
    await soon(() => editor.text(), "// 选举\n// b\n");
    await editor.openFile("a second wrong file");
    await soon(() => editor.text(), "a second wrong file");
    await editor.press(BRING_BACK);
    await soon(() => editor.text(), MINE);
  }
  const dataTransfer = await editor.page.evaluateHandle(() => {
    const transfer = new DataTransfer();
    transfer.items.add(new File(["milk, eggs"], "shopping.txt"));
    return transfer;
  });
  await editor.code.dispatchEvent("drop", { dataTransfer });
  await soon(() => editor.text(), "milk, eggs");
  await reload(editor);
  assert.deepEqual((await versions(editor))[0], ["Before opening a file", MINE]);
});

test("two tabs follow each other", async (t) => {
  const { editor: first, another } = await write(t);
  const second = await another();
  await second.append("// b\n");
  await soon(() => first.text(), `${MINE}// b\n`);
  await first.append("// a");
  await soon(() => second.text(), `${MINE}// b\n// a`);
  assert.deepEqual([await first.notice("").count(), await second.notice("").count()], [0, 0]);
});

test("a tab that has missed the other one's edits overwrites none of them", async (t) => {
  const { editor: first, another } = await write(t);
  // A frozen tab gets no storage events, and a tab that types at the same moment gets them too late.
  const second = await another(() => addEventListener("storage", (event) => event.stopImmediatePropagation()));
  await first.append("// a");
  await soon(() => second.page.evaluate((key) => localStorage.getItem(key), KEY), `${MINE}// a`);
  await second.append("// b");
  for (const editor of [first, second]) await editor.notice("Both are kept").waitFor();
  await soon(() => first.page.evaluate((key) => localStorage.getItem(key), KEY), `${MINE}// b`);
  assert.deepEqual([await first.text(), await second.text()], [`${MINE}// a`, `${MINE}// b`]);
  await first.page.close();
  await reload(second);
  assert.equal(await second.text(), `${MINE}// b`);
  assert.deepEqual(await versions(second), [["While you were writing", `${MINE}// a`]]);
});

test("a tab of release 0.2.0 neither loses its text nor destroys that of this one", async (t) => {
  const { page, context, editor } = await write(t);
  // That release writes this key on each key press, and nothing else.
  const old = await context.newPage();
  await old.goto(new URL("embed.js", page.url()).href);
  await old.evaluate((key) => localStorage.setItem(key, "// old tab"), KEY);
  await editor.notice("Both are kept").waitFor();
  assert.equal(await editor.text(), MINE);
  await editor.append("// a");
  await reload(editor);
  assert.equal(await editor.text(), `${MINE}// a`);
  assert.deepEqual(await versions(editor), [["From another tab or visit", "// old tab"]]);
});

test("a full storage is reported at once and until there is room, with the file and a warning before leaving", async (t) => {
  const { page, editor, another } = await write(t);
  assert.equal(await warnsBeforeLeaving(page), false);
  await fillStorage(page);
  const more = `// ${"long ".repeat(100)}`;
  await editor.code.press("Control+End");
  await page.keyboard.insertText(more);
  const failure = editor.notice("storage is full");
  await failure.waitFor();
  await editor.append("!");
  await editor.root.getByText("Not saved", { exact: true }).waitFor();
  assert.equal(await warnsBeforeLeaving(page), true);
  const [download] = await Promise.all([page.waitForEvent("download"), failure.getByRole("button", { name: "Save as file" }).click()]);
  assert.deepEqual([download.suggestedFilename(), await readFile(await download.path(), "utf8")], ["my_raft.js", `${MINE}${more}!`]);

  // Only the backup in IndexedDB has the text.
  const recovering = await another();
  await soon(() => recovering.text(), `${MINE}${more}!`);
  await recovering.page.close();
  const second = await another(() => Object.defineProperty(window, "indexedDB", { value: undefined }));
  assert.equal(await second.text(), MINE);
  await removeFiller(second.page);
  await failure.waitFor({ state: "detached" });
  await soon(() => second.text(), `${MINE}${more}!`);
  assert.equal(await warnsBeforeLeaving(page), false);
});
