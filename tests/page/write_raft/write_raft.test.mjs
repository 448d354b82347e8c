// The page *Write Raft*: its URL, its editor, the reference beside it, and embedding.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { rendered } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { faultsOf } from "../harness/boxes.mjs";
import { advance } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { openCluster, openPage, speak } from "../harness/open.mjs";
import { soon, until } from "../harness/soon.mjs";
import { Editor, openWriteRaft, workbench } from "../harness/write-raft.mjs";

const STARTER = await readFile(new URL("../../../src/cli/lab/skeleton/my_raft.js", import.meta.url), "utf8");
const BACK = "Back to the cluster";

const query = (page) => new URL(page.url()).search;

/** Opens `?write`, and waits for the starter program. */
async function write(t, options = {}) {
  const opened = await openPage(t, { query: "?write", ...options });
  const editor = new Editor(opened.page);
  await workbench(opened.page);
  await soon(() => editor.text(), STARTER);
  return { ...opened, editor };
}

test("Learn leads there, the run pauses and ignores keys, and Back, Forward and reload work", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?seed=7&learn" });
  await page.getByRole("dialog").getByRole("button", { name: /^Write Raft/ }).click();
  const root = await workbench(page);
  assert.deepEqual([query(page), await page.title()], ["?write&seed=7", "Write Raft – Raftglass"]);
  assert.equal(await page.getByRole("button", { name: "New run" }).count(), 0);
  const time = () => page.locator(".page").getAttribute("data-time-us");
  const before = await time();
  for (const key of ["n", "?", " ", "."]) await page.keyboard.press(key);
  await advance(page);
  await rendered(page);
  assert.deepEqual([await time(), await page.locator("dialog").count()], [before, 0]);

  await page.goBack();
  await root.waitFor({ state: "hidden" });
  await cluster.until(({ timeUs }) => timeUs > Number(before), "the run to continue");
  assert.equal(await page.title(), "Raftglass");
  await page.goForward();
  await root.waitFor();
  await page.reload();
  await workbench(page);
  await new Editor(page).press(BACK);
  await cluster.drawn();
  assert.equal(query(page), "?seed=7");
});

test("the URL opens no run, so the first visit to the cluster has its introduction, and another tab may hold the run", async (t) => {
  const { page, context, url, editor } = await write(t);
  assert.deepEqual(await page.evaluate(() => Object.keys(localStorage)), []);
  await editor.press(BACK);
  await page.locator(".introduction").waitFor();
  const second = await context.newPage();
  await second.goto(url);
  await workbench(second);
  await new Editor(second).press(BACK);
  await second.getByRole("button", { name: "Open a copy" }).waitFor();
});

test("undo history, cursor and scroll position survive leaving and a reload", async (t) => {
  const { page } = await openCluster(t, { query: "?paused", context: { viewport: { width: 800, height: 580 } } });
  const editor = new Editor(page);
  await openWriteRaft(page);
  await soon(() => editor.text(), STARTER);
  await editor.append("ac");
  await page.keyboard.press("ArrowLeft");
  const scrolled = () => editor.root.locator(".cm-scroller").evaluate(({ scrollTop }) => scrollTop);
  await until(scrolled, (top) => top > 500, "the end of the program to be in view");
  const leave = async () => {
    await editor.press(BACK);
    await openWriteRaft(page);
  };
  for (const goAway of [leave, () => page.reload()]) {
    await goAway();
    await workbench(page);
    await until(scrolled, (top) => top > 500, "the same scroll position");
    await editor.code.press("b");
    await soon(() => editor.text(), `${STARTER}abc`);
    await editor.code.press("Control+z");
    await soon(() => editor.text(), `${STARTER}ac`);
  }
  for (let presses = 0; presses < 3; presses += 1) await editor.code.press("Control+z");
  await soon(() => editor.text(), STARTER);
  // Tab indents, so Escape leaves the editor.
  await page.keyboard.press("Escape");
  await soon(() => page.evaluate(() => document.activeElement.className), /\bmain\b/);
});

test("Figure 2 and the protocol are beside the editor, in each language and theme", async (t) => {
  const { page, editor } = await write(t, { context: { viewport: { width: 800, height: 580 } } });
  await editor.press("Figure 2");
  await editor.root.getByRole("term").getByText("leaderCommit").waitFor();
  assert.ok(await editor.code.isVisible());
  assert.deepEqual([await violations(page), await faultsOf(page)], [[], []]);

  await editor.press("Protocol");
  const manual = await readFile(new URL("../../../docs/reference/lab-protocol.md", import.meta.url), "utf8");
  const tables = manual.slice(manual.indexOf("## Events"), manual.indexOf("## RPC names"));
  const documented = [...tables.matchAll(/^\| ([^|]*)/gm)].flatMap(([, cell]) => cell.match(/(?<=`)\w+(?=`)/g) ?? []);
  // A program on the page can always continue from its disk.
  await soon(() => editor.root.getByRole("term").allInnerTexts(), documented.filter((name) => name !== "disk"));

  await editor.root.getByRole("button", { name: /dark/i }).click();
  await page.locator("html[data-theme=dark]").waitFor();
  await speak(page, "zh-Hans");
  await editor.root.getByRole("heading", { name: "你的第一次选举" }).waitFor();
  await editor.root.getByRole("textbox", { name: "你的程序" }).waitFor();
});

test("a phone shows the editor and the tests in turn", async (t) => {
  const { page, editor } = await write(t, { context: { viewport: { width: 320, height: 640 }, hasTouch: true } });
  const run = editor.root.locator(".workbench-pane .main").first();
  const visible = async () => [await editor.code.isVisible(), await run.isVisible()];
  assert.deepEqual([await visible(), await faultsOf(page)], [[true, false], []]);
  await editor.press("Tests");
  await soon(visible, [false, true]);
  await editor.press("Program");
  await soon(visible, [true, false]);
});

test("without the editor's script there is a plain field", async (t) => {
  const respondInstead = (file) => file.startsWith("write/editor-") && { status: 404 };
  const { page } = await openPage(t, { query: "?write&lang=zh", respondInstead, troublesExpected: true });
  const field = page.getByRole("textbox", { name: "你的程序" });
  await soon(() => field.inputValue(), /供实验测试使用的 Raft 服务器/);
  await field.fill("// mine");
  await page.getByText("已保存", { exact: true }).waitFor();
  await page.reload();
  await soon(() => field.inputValue(), "// mine");
});

test("the element embeds the page, and changes its theme without a reload", async (t) => {
  const script = `globalThis.ready = new Promise((resolve) => addEventListener("raft-ready", resolve));`;
  const { page, frameOf } = await openHost(t, { body: "<raft-glass write></raft-glass>", script });
  const frame = await frameOf("raft-glass");
  const editor = new Editor(frame);
  await soon(() => editor.text(), STARTER);
  await page.evaluate(() => globalThis.ready);
  assert.equal(await editor.root.getByRole("button", { name: BACK }).count(), 0);
  await editor.append("// mine");
  const glass = page.locator("raft-glass");
  await glass.evaluate((glass) => glass.setAttribute("theme", "dark"));
  await frame.locator("html[data-theme=dark]").waitFor();
  await assert.rejects(glass.evaluate((glass) => glass.state()), /has no cluster/);
  await page.reload();
  const reloaded = new Editor(await frameOf("raft-glass"));
  await soon(() => reloaded.text(), `${STARTER}// mine`);
});

test("a sandboxed frame says that it cannot save, and keeps versions in memory", async (t) => {
  const body = '<iframe title="Raft" sandbox="allow-scripts" src="index.html?embed&write" width="800" height="580"></iframe>';
  const server = { policy: null, headers: { "access-control-allow-origin": "*" } };
  const { page } = await openHost(t, { body, server });
  const frame = await (await page.waitForSelector("iframe")).contentFrame();
  const editor = new Editor(frame);
  await editor.notice("may not use the browser's storage").waitFor();
  await soon(() => editor.text(), STARTER);
  await editor.append("// mine");
  await editor.press("Start over");
  await editor.press("Restore my program");
  await soon(() => editor.text(), `${STARTER}// mine`);
});
