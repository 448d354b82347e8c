// *Write Raft*: the editor, the lab's tests for what is written there, and the run that a test has seen fail.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { violations } from "./harness/axe.mjs";
import { trackLoads } from "./harness/loads.mjs";
import { openCluster, speak } from "./harness/open.mjs";
import { soon } from "./harness/soon.mjs";
import { openWriteRaft } from "./harness/write-raft.mjs";

const RAFT = await readFile(new URL("../programs/raft.js", import.meta.url), "utf8");
/** The program that one begins with. */
const FIRST = await readFile(new URL("../../src/cli/lab/skeleton/my_raft.js", import.meta.url), "utf8");
const START = "return { timer: 250 + 250 * event.random };";
const QUERY = "?paused&seed=7";

/** The dialog, with what a test does in it. */
class Writing {
  constructor(page) {
    this.page = page;
    this.dialog = page.getByRole("dialog", { name: /^(Write|编写) Raft$/ });
    this.code = this.dialog.locator("code-editor .cm-content");
    this.results = this.dialog.locator(".writing-results");
  }

  open() {
    return openWriteRaft(this.page);
  }

  /** Opens a file with this program. */
  async put(program) {
    const buffer = Buffer.from(program);
    await this.dialog.locator("input[type=file]").setInputFiles({ name: "my_raft.js", mimeType: "text/javascript", buffer });
    await soon(() => this.text(), program);
  }

  /** What the page has of the program. */
  text() {
    return this.dialog.locator("textarea").inputValue();
  }

  run(name = "Run the tests") {
    return this.dialog.getByRole("button", { name }).click();
  }

  /** Waits until what the tests have found matches. */
  async found(expected) {
    await soon(() => this.results.innerText(), expected);
  }
}

/** Opens the page and the dialog. */
async function write(t, options = {}) {
  const opened = await openCluster(t, { query: QUERY, ...options });
  const writing = new Writing(opened.page);
  await writing.open();
  return { ...opened, writing };
}

test("what is written before the first program has come is kept", async (t) => {
  let letGo;
  const held = new Promise((resolve) => { letGo = resolve; });
  const before = (page) => page.route(/my_raft\.js$/, async (route) => { await held; await route.continue(); });
  const { page, writing } = await write(t, { before });
  await writing.code.fill("// mine");
  const loaded = await trackLoads(page);
  letGo();
  await loaded();
  assert.equal(await writing.text(), "// mine");
});

test("a student begins with the empty program, is told what is missing, and finds the program again after a reload", async (t) => {
  const { page, writing, cluster } = await write(t);
  await soon(() => writing.text(), FIRST);
  assert.deepEqual(await violations(page, "dialog"), []);
  await writing.run(/^InitialElection/);
  await writing.found(/0 of 1 tests passed\s+InitialElection\s+No connected server became leader.*The servers sent no messages/);
  assert.deepEqual(await violations(page, ".writing-results"), []);
  await writing.code.click();
  await page.keyboard.press("Control+Home");
  await page.keyboard.type("// mine\n");
  await soon(() => writing.text(), /^\/\/ mine\n\/\/ A Raft server/);
  // Tab indents, so Escape leads out, and once more closes the dialog.
  await page.keyboard.press("Escape");
  await soon(() => page.evaluate(() => document.activeElement.textContent), "Run the tests");
  await page.keyboard.press("Escape");
  await writing.dialog.waitFor({ state: "detached" });
  await page.reload();
  await cluster.drawn();
  await writing.open();
  assert.match(await writing.text(), /^\/\/ mine\n/);
});

test("a correct Raft passes all tests", async (t) => {
  const { writing } = await write(t);
  await writing.put(RAFT);
  await writing.run();
  await writing.found(/21 of 21 tests passed/);
});

test("a wrong vote is named, and shown with the servers and their logs; then the program is there again", async (t) => {
  const { page, writing } = await write(t);
  const wrong = RAFT.replace(/const isUpToDate =/, "const isUpToDate = true ||");
  assert.notEqual(wrong, RAFT);
  await writing.put(wrong);
  await writing.run(/^FailAgree/);
  await writing.found(/First step that breaks Figure 2\s+S\d votes for S\d in term \d+\. According to Figure 2, it must not: its own log .*\(§5\.4\.1\)/);
  await writing.dialog.getByRole("button", { name: "Show this run" }).click();
  const trace = page.getByRole("dialog", { name: /FailAgree/ });
  await trace.getByText(/^S\d votes for S\d in term \d+\. According to Figure 2, it must not/).waitFor();
  await trace.getByText("in your RequestVote handler").waitFor();
  await page.keyboard.press("Escape");
  await trace.waitFor({ state: "detached" });
  assert.equal(await writing.text(), wrong);
  await writing.found(/First step that breaks Figure 2/);
});

test("a program with an error is stopped, and the line is marked until it is changed", async (t) => {
  const { page, writing } = await write(t);
  const mark = () => writing.dialog.locator("code-editor").getAttribute("line");
  await writing.put(FIRST.replace(START, "for (;;);"));
  await writing.run();
  await writing.found(/Line \d+: This function did not return/);
  assert.match(await mark(), /^\d+ Line/);
  await writing.put(FIRST.replace(START, 'console.error("got", 5); return event.a.b;'));
  assert.equal(await mark(), null);
  await writing.run();
  await writing.found(/Line \d+: TypeError: cannot read property 'b' of undefined/);
  await writing.dialog.getByText("What your program printed").click();
  await writing.found(/got 5/);
  // Only the first test was run: the others would say the same.
  await writing.found(/ManyElections\s*: not run yet/);
  await writing.code.click();
  await page.keyboard.press("Control+z");
  await soon(() => writing.text(), /for \(;;\);/);
});

test("the program is saved as a file, and tests can be stopped", async (t) => {
  const { page, writing } = await write(t);
  await writing.put(RAFT);
  const [download] = await Promise.all([page.waitForEvent("download"), writing.run("Save")]);
  assert.equal(download.suggestedFilename(), "my_raft.js");
  assert.equal(await readFile(await download.path(), "utf8"), RAFT);
  await writing.run();
  await writing.run("Stop the tests");
  await writing.dialog.getByRole("button", { name: "Run the tests" }).waitFor();
  assert.doesNotMatch(await writing.results.innerText(), /running/);
  await writing.run("Start over");
  await soon(() => writing.text(), FIRST);
});

test("without the editor one writes into a plain field, and in Chinese everything is Chinese", async (t) => {
  const respondInstead = (file) => file === "write/editor.js" && { status: 404 };
  const { page } = await openCluster(t, { query: QUERY, respondInstead, troublesExpected: true });
  await speak(page, "zh-Hans");
  await page.getByRole("button", { name: "学习", exact: true }).click();
  await page.getByRole("button", { name: /^编写 Raft/ }).click();
  const writing = new Writing(page);
  const field = writing.dialog.getByRole("textbox", { name: "你的程序" });
  await soon(() => field.inputValue(), /供实验测试使用的 Raft 服务器/);
  await field.fill("throw new Error('x');");
  await writing.run("运行测试");
  await writing.found(/第 1 行：Error: x/);
});
