// The tests in *Write Raft*: running them, their verdicts, watching a run, and keeping the results.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { openCluster, speak } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { fillStorage } from "../harness/storage.mjs";
import { TestsPanel } from "../harness/tests-panel.mjs";

const RAFT = await readFile(new URL("../../fixtures/programs/raft.js", import.meta.url), "utf8");
const SKELETON = await readFile(new URL("../../../src/cli/lab/skeleton/my_raft.js", import.meta.url), "utf8");
const START = "return { timer: 250 + 250 * event.random };";
/** Words of the CLI's messages that mean nothing on the page, and a doubled full stop. */
const OUT_OF_PLACE = /in line \d|terminal|standard (error|output)|trace|--strict|\.md|\.\./;

/** Returns `program` with one piece of text replaced, which must be there. */
function changed(program, text, replacement) {
  assert.ok(program.includes(text), text);
  return program.replace(text, replacement);
}

/** Opens *Write Raft* with a program. */
async function open(t, program, options = {}) {
  const opened = await openCluster(t, { query: "?paused&seed=7", ...options });
  const tests = await TestsPanel.open(opened.page);
  await tests.setProgram(program);
  return { ...opened, tests };
}

test("the main button leads through the elections, which then count in Learn and survive a reload", async (t) => {
  const { page, tests, url } = await open(t, RAFT);
  await tests.shows(/InitialElection not run yet[^]*Ask for votes[^]*Lesson: The first election/);
  await tests.click("Run the first test");
  await soon(() => tests.summary.textContent(), "InitialElection: passed. 1 of 21 tests passed");
  await tests.player.locator("[data-server]").nth(2).waitFor();
  await tests.click("Run up to ReElection");
  await tests.shows(/ReElection passed/);
  // The shortcut brings the tests back into view.
  await tests.editor.press("Figure 2");
  await tests.editor.code.click();
  await page.keyboard.press("Control+Enter");
  await tests.root.getByText("Elections: finished!").waitFor();
  assert.equal(await tests.editor.text(), RAFT);
  await tests.player.locator("[data-server]").nth(6).waitFor();
  assert.deepEqual(await violations(page), []);

  await page.goto(url);
  await TestsPanel.open(page);
  await soon(() => tests.summary.textContent(), "ManyElections: passed. 3 of 21 tests passed");
  await tests.player.locator("[data-server]").nth(6).waitFor();
  await tests.setProgram(`${RAFT}// edited`);
  await tests.shows(/ManyElections passed · before your last edit/);
  // An older run can still be watched.
  await tests.click(/^ReElection/);
  await soon(() => tests.player.locator("[data-server]").count(), 3);
  await tests.shows(/ReElection passed · before your last edit/);

  await tests.editor.press("History");
  await page.getByRole("button", { name: /First to pass “Elections”/ }).click();
  assert.equal(await page.locator(".versions pre").textContent(), RAFT);

  await page.goto(`${url}&learn`);
  await page.getByRole("button", { name: /^Write Raft.*1 of 4 parts finished/ }).waitFor();
});

test("a correct Raft passes all tests and the safety part, and can then try another seed", async (t) => {
  const { tests } = await open(t, RAFT);
  await tests.click("Run all 21");
  await soon(() => tests.summary.textContent(), "UnreliableChurn: passed. 21 of 21 tests passed");
  await tests.click("Next: safety", "Run up to safety");
  await tests.root.getByText("Safety: finished!").waitFor();
  await tests.shows(/safety passed[^]*40 schedules/);
  await tests.click(/^Elections/, /^Safety/);
  await tests.player.waitFor();
  await tests.shows(/safety passed/);
  assert.equal(await tests.main.innerText(), "Run with a new seed");
});

test("the skeleton is told what is missing, its prints are shown, and it finishes no part", async (t) => {
  const { page, tests } = await open(t, changed(SKELETON, START, `console.error("hello", this.id); ${START}`));
  await tests.click("Run the first test");
  await tests.shows(/InitialElection failed[^]*No connected server became leader[^]*sent no messages/);
  assert.doesNotMatch(await tests.shown.innerText(), OUT_OF_PLACE);
  assert.match(await tests.shown.locator("details").textContent(), /0\.000 s S2: hello 2\n/);
  assert.deepEqual(await violations(page), []);
  await tests.click(/^Safety/, "Run part");
  await tests.shows(/safety failed[^]*A connected majority elected no leader[^]*S1 has no timer running/);
  assert.equal(await tests.root.locator(".tests-finished").count(), 0);
});

test("as in a terminal, an unsafe step fails a scenario that passes, and a slow one is a warning", async (t) => {
  const { tests } = await open(t, changed(RAFT, "2 * this.votes.size <= this.peers.length + 1", "this.votes.size < 2"));
  await tests.click("Run part");
  await soon(() => tests.summary.textContent(), "ManyElections: failed. 2 of 21 tests passed");
  await tests.shows(/The scenario passed, but a step can break safety\.\s+First wrong step: S4 acts as the leader of term 3 with 3 of the 4 votes/);
  await tests.setProgram(changed(RAFT, "term: this.currentTerm, voteGranted", "term: 0, voteGranted"));
  await tests.click("Run up to ManyElections");
  await soon(() => tests.summary.textContent(), "InitialElection: passed with a warning. 3 of 21 tests passed, 3 with warnings");
  await tests.shows(/Warning: S2 replies to S3's request of term 1 with term 0/);
});

test("the safety part tells its story, and a wrong vote is named and shown", async (t) => {
  const { tests } = await open(t, changed(RAFT, "Object.assign(this.save, { term, vote });", "Object.assign(this.save, { term });"));
  await tests.click(/^Safety/, "Run part");
  await tests.shows(/safety failed[^]*First wrong step: S\d votes for S\d.*The earlier vote is at \d\.\d+ s\.[^]*\n1\. S\d's timer fires[^]*crashes and restarts/);
  assert.ok((await tests.shown.locator(".tests-step", { hasText: /^\d/ }).count()) <= 8);
  await tests.shows(/S\d to S\d at \d\.\d+ s: RequestVote \{"term":1,/);
  assert.doesNotMatch(await tests.shown.innerText(), OUT_OF_PLACE);
  await tests.player.waitFor();

  await tests.setProgram(changed(RAFT, "const isUpToDate =", "const isUpToDate = true ||"));
  await tests.click(/^Agreement/, /^FailAgree/, "Run test");
  await tests.shows(/FailAgree failed[^]*First wrong step: S\d votes for S\d in term \d+\. According to Figure 2, it must not: its own log .*\(§5\.4\.1\)/);
  assert.doesNotMatch(await tests.shown.innerText(), OUT_OF_PLACE);
  await tests.player.getByText(/first wrong/).first().waitFor();
});

test("a candidate that forgets its own vote is named", async (t) => {
  const { tests } = await open(t, changed(RAFT, "new Set([this.id])", "new Set()"));
  await tests.click("Run all 21");
  await tests.shows(/ReElection failed[^]*had a majority.*including its own vote/);
});

test("tests with restarts are skipped for a program without a disk", async (t) => {
  const { tests } = await open(t, changed(RAFT, "  start() {", "  start() { this.answer.disk = false;"));
  await tests.click(/^Persistence/, "Run test");
  await tests.shows(/Persist1 skipped[^]*“disk”: false/);
  await soon(() => tests.summary.textContent(), /0 of 21 tests passed, 1 skipped/);
});

test("a program with an error is stopped, and the line is marked until it is changed", async (t) => {
  const { tests } = await open(t, changed(SKELETON, START, "for (;;);"));
  const mark = () => tests.workbench.locator("code-editor").getAttribute("line");
  await tests.click("Run all 21");
  await tests.shows(/InitialElection failed[^]*Line \d+: This function did not return/);
  await soon(mark, /^\d+ Line/);
  assert.doesNotMatch(await tests.shown.innerText(), /Ask for votes|Lesson/);
  // The other tests would fail in the same way.
  await tests.root.getByRole("button", { name: "ReElection: not run yet" }).waitFor();
  await tests.setProgram(changed(SKELETON, START, 'console.error("got", 5); return event.a.b;'));
  await soon(mark, null);
  await tests.click("Run the first test");
  await tests.shows(/Line \d+: TypeError: cannot read property 'b' of undefined[^]*S1: got 5/);
});

test("tests can be stopped and run again, and results follow the language", async (t) => {
  const { page, tests } = await open(t, RAFT);
  await tests.click("Run all 21", "Stop the tests");
  await soon(() => tests.root.locator(".running").count(), 0);
  await tests.setProgram(SKELETON);
  await tests.click(/^Elections/, /^InitialElection/, "Run test");
  await tests.shows(/No connected server became leader/);
  await speak(page, "zh-Hans");
  await soon(() => tests.shown.locator(".tests-failure").innerText(), /领导者.*。$/);
});

test("in a small window, the play button is in sight after a run", async (t) => {
  const { tests } = await open(t, RAFT, { context: { viewport: { width: 800, height: 580 } } });
  await tests.click("Run the first test");
  await tests.player.locator("[data-server]").nth(2).waitFor();
  const { y, height } = await tests.player.locator(".player-controls button").first().boundingBox();
  assert.ok(y + height <= 580, `${y + height}`);
});

test("a lesson opens in a new tab", async (t) => {
  const { context, tests } = await open(t, RAFT, { realTime: true });
  const [tab] = await Promise.all([context.waitForEvent("page"), tests.root.getByRole("link").click()]);
  await tab.getByText("The first election").first().waitFor();
});

test("results that do not fit into the storage are reported, and the earlier ones stay", async (t) => {
  const { page, tests } = await open(t, RAFT);
  const stored = () => page.evaluate(() => localStorage.getItem("raftglass/preference/my-raft-results"));
  await tests.click("Run the first test");
  await soon(stored, /^1 0 0/);
  const earlier = await stored();
  await fillStorage(page);
  await tests.click("Run up to ReElection");
  await soon(() => tests.summary.textContent(), /2 of 21 tests passed/);
  await page.getByRole("alert").filter({ hasText: "Your course progress was not saved." }).waitFor();
  assert.equal(await stored(), earlier);
});

test("tests that cannot be loaded say so, and work once they can", async (t) => {
  let isOffline = true;
  const respondInstead = (file) => isOffline && file.startsWith("write/worker-") && { status: 404 };
  const { tests } = await open(t, RAFT, { respondInstead, troublesExpected: true });
  await tests.click("Run the first test");
  await tests.root.getByRole("alert").getByText("The tests could not be loaded").waitFor();
  isOffline = false;
  await tests.click("Run the first test");
  await tests.shows(/InitialElection passed/);
});
