// The trace of another Raft, opened on the page.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { advanceUntil } from "../harness/frames.mjs";
import { trackLoads } from "../harness/loads.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { TraceLines, dropTrace, voteForgotten } from "../harness/traces.mjs";

const opened = (page) => page.getByRole("dialog", { name: "trace" });

test("a dropped trace opens at the first answer that Figure 2 would not have given, and the cluster waits below", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?paused&seed=160" });
  const { digest } = await cluster.drawn();
  // Among whatever else the test prints.
  const printed = voteForgotten().split("\n").map((line) => `server says hello\n${line}`).join("\n");
  for (const file of [printed, gzipSync(printed)]) {
    await dropTrace(page, file);
    const trace = opened(page);
    await trace.getByText("S1 votes for S2 in term 1. According to Figure 2, it must not: it has already voted for S0 in term 1.").waitFor();
    assert.equal(await trace.getByText(/^line \d+ of trace$/).textContent(), "line 38 of trace");
    assert.match(await trace.getByRole("link", { name: "§5.2" }).getAttribute("href"), /^https:.*raft.*\.pdf#page=6$/);
    assert.match(await trace.getByRole("row", { name: /^voteGranted/ }).textContent(), /true≠false$/);
    assert.match(await trace.getByRole("row", { name: /^votedFor/ }).textContent(), /S2≠S0$/);
    await trace.getByRole("button", { name: /initial election.*nothing wrong.*test passed/ }).click();
    await trace.getByText(/^nothing wrong in \d+ events\. Not checked: persistence \(no save is recorded\)\.$/).waitFor();
    await trace.getByRole("button", { name: "Back to the cluster" }).click();
    await trace.waitFor({ state: "detached" });
    assert.equal((await cluster.drawn()).digest, digest, "the run is as it was");
  }
});

test("a cut gzip file keeps its wrong step, says that it is read in part, and has no test without errors", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=160" });
  await dropTrace(page, gzipSync(voteForgotten()).subarray(0, -4));
  const trace = opened(page);
  await trace.getByText("S1 votes for S2 in term 1. According to Figure 2, it must not").first().waitFor();
  await trace.getByText(/^the gzip file is cut off or followed by other data, so it is read only in part/).waitFor();
  await trace.getByRole("button", { name: /initial election.*not judged/ }).waitFor();
});

test("the events around the first wrong one can be walked through, with the servers as they were", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=164" });
  await dropTrace(page, voteForgotten());
  const trace = opened(page);
  const servers = trace.locator("[data-server]");
  const named = () => servers.evaluateAll((all) => all.map((server) => server.getAttribute("aria-label")));
  const current = trace.locator(".around-list [aria-current]");
  await trace.getByRole("heading", { name: "The servers just before line 19" }).waitFor();
  assert.match(await current.textContent(), /S2 asks S1 for its vote in term 1: granted.*19$/);
  assert.deepEqual(await named(), [
    "S0: leader, term 1, commit index 0",
    "S1: follower, term 1, commit index 0, vote: S0",
    "S2: candidate, term 1, commit index 0, 1/2 votes",
  ]);
  assert.match(await trace.getByRole("group", { name: /^S1: 1 entry/ }).textContent(), /x/);
  await page.keyboard.press("ArrowLeft");
  await trace.getByRole("heading", { name: "The servers just before line 18" }).waitFor();
  assert.equal((await named())[1], "S1: stopped, term 1, commit index 0");
  await trace.getByRole("button", { name: "Earlier" }).click();
  await trace.getByRole("heading", { name: "The servers just before line 17" }).waitFor();
  await trace.getByRole("button", { name: "First wrong event" }).click();
  await trace.getByRole("heading", { name: "The servers just before line 19" }).waitFor();
  await trace.getByRole("button", { name: /^S0: leader/ }).click();
  await trace.getByRole("button", { name: /S1 stops/ }).waitFor({ state: "detached" });
});

test("all of a test can be reached on its line, and the messages around the chosen moment lead on", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=165" });
  await dropTrace(page, voteForgotten());
  const trace = opened(page);
  const line = trace.getByRole("slider", { name: "The whole test" });
  await trace.getByRole("heading", { name: "The servers just before line 19" }).waitFor();
  const wrong = trace.locator(".lane-messages .violation");
  assert.equal(await wrong.count(), 1, "the wrong answer is marked among the messages");
  const isPointedAt = await trace.locator(".lane-sign", { hasText: "wrong" }).evaluate((sign) => {
    const { x, y, width, height } = sign.getBoundingClientRect();
    return document.elementFromPoint(x + width / 2, y + height / 2) === sign;
  });
  assert.ok(isPointedAt, "nothing covers the sign, which has a tooltip");
  assert.ok(await trace.locator(".lane-field .dg-leads").count() > 0, "leaders are seen");
  await line.fill("0");
  await trace.getByRole("heading", { name: "The servers just before line 10" }).waitFor();
  const messages = trace.locator(".lane-messages");
  const { width } = await messages.boundingBox();
  await messages.click({ position: { x: width / 2 + 14 * 4, y: 20 } });
  await trace.getByRole("heading", { name: "The servers just before line 10" }).waitFor({ state: "detached" });
});

test("the same run on a correct Raft stands beside the trace, up to the wrong answer", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=167" });
  await dropTrace(page, voteForgotten());
  await opened(page).getByRole("button", { name: "Run this on a correct Raft" }).click();
  const beside = page.getByRole("complementary", { name: "Test (3C): votes after a restart" });
  await advanceUntil(beside.getByText(/^S1 votes for S2 in term 1\. According to Figure 2, it must not/));
  // S1 keeps its vote for the first server, which the page calls S3, also in what is said of the trace there.
  await advanceUntil(beside.getByText(/it has already voted for S3 in term 1/));
  await advanceUntil(page.getByText(/^In this run, S1 does not vote for S2\. In the trace: S1 votes for S2/).first());
  const follower = { name: /^S1: follower, term 1.*vote: S3$/ };
  await advanceUntil(page.getByRole("main").getByRole("button", follower));
  await advanceUntil(beside.getByRole("button", follower));
  await beside.getByRole("button", { name: "Back to the trace" }).click();
  await opened(page).getByRole("heading", { name: "The servers just before line 19" }).waitFor();
});

test("a trace can be chosen and pasted", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=161" });
  await page.getByRole("button", { name: "Share", exact: true }).click();
  await page.locator("input[type=file]").setInputFiles({ name: "trace", mimeType: "text/plain", buffer: Buffer.from(voteForgotten()) });
  await opened(page).getByText(/^S1 votes for S2/).waitFor();
  await page.keyboard.press("Escape");
  await opened(page).waitFor({ state: "detached" });
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text", text);
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, voteForgotten());
  await page.getByRole("dialog").getByText(/^S1 votes for S2/).waitFor();
});

test("a trace that opens before the browser says that the last one was closed stays open", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=168" });
  await dropTrace(page, voteForgotten());
  await opened(page).getByRole("heading", { name: "The servers just before line 19" }).waitFor();
  await opened(page).evaluate((dialog) => dialog.dispatchEvent(new Event("close")));
  await page.keyboard.press("ArrowLeft");
  await opened(page).getByRole("heading", { name: "The servers just before line 18" }).waitFor();
});

test("a file that is dropped right after a reload is not replaced by the trace that was open before", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?paused&seed=169" });
  await dropTrace(page, voteForgotten());
  await opened(page).waitFor();
  // The browser takes its time to find the trace again.
  await page.addInitScript(() => {
    const { match } = Cache.prototype;
    const late = new Promise((answer) => { window.answer = answer; });
    Cache.prototype.match = async function (...asked) {
      window.asked = true;
      await late;
      return match.apply(this, asked);
    };
  });
  await page.reload();
  await page.waitForFunction(() => window.asked);
  await dropTrace(page, "raftglass servers=4 seed=2\nelect S2\n");
  await cluster.until(({ servers }) => servers.length === 4, "the servers of the script");
  const loaded = await trackLoads(page);
  await page.evaluate(() => window.answer());
  await loaded();
  assert.equal(await opened(page).count(), 0);
  assert.equal((await cluster.drawn()).servers.length, 4);
});

test("what comes with traces and is none is shown as it is, and other files are what they were", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?paused&seed=162" });
  for (const [file, found, cell] of [
    ["Test (3A): initial election ...\n00000173 RAFT VOTE S1 votes for S2\nPASS\n", "3 log lines in dslogs format", /VOTE S1 votes for S2$/],
    ["Test (3A): initial election (reliable network)...\n  ... Passed --  time  3.5s\nPASS\n", "3 printed lines", /^PASS$/],
    [testerPage(1, 2), "the tester's checks, cuts and crashes: 1", "partition = [0] [1 2]"],
  ]) {
    await dropTrace(page, file);
    const notes = opened(page);
    await notes.getByText(found).waitFor();
    await notes.getByRole("cell", { name: cell }).waitFor();
    await notes.getByText(/^Nothing can be judged/).waitFor();
    await notes.getByRole("button", { name: "Back to the cluster" }).click();
    await notes.waitFor({ state: "detached" });
  }
  for (const [file, sentence] of [
    ["", "This file is empty."],
    [Buffer.from([0, 1, 2, 255, 0]), /^This file is not plain text/],
    ["Results\nThe third group has finished 12 experiments.\n", /format of this file is not supported/],
  ]) {
    await dropTrace(page, file);
    await page.getByRole("alert").filter({ hasText: sentence }).waitFor();
  }
  await dropTrace(page, 'raftglass servers=4 seed=2\nelect S2\n');
  await cluster.until(({ servers }) => servers.length === 4, "the servers of a script");
});

test("the verdicts on unreadable lines, lost state and early applies are those of the CLI", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=163" });
  const drop = (name) => dropTrace(page, readFileSync(new URL(`../../fixtures/traces/${name}.jsonl`, import.meta.url)));
  await drop("invalid-json");
  await page.getByRole("alert").filter({ hasText: "This trace cannot be read: line 1 is not valid JSON" }).waitFor();
  for (const [name, verdict] of [
    ["invalid-json-in-one-line", /line 2 is not valid JSON/i],
    ["lost-state", /from line 16, the servers have none of their earlier state/i],
    ["apply-first", /^S0 applies entry 1, but it cannot know/],
    ["key-order", /nothing wrong in 12 events/i],
  ]) {
    await drop(name);
    await opened(page).getByText(verdict).first().waitFor();
  }
});

test("a printed log opens at its first failure, with a lane for each server", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=163" });
  // The program prints its term first.
  const said = (_, line) => `2026/01/02 10:11:${10 + Math.trunc(line / 30)} [${line}] S${line % 3} asks for votes`;
  const lines = Array.from({ length: 900 }, said);
  await dropTrace(page, lines.toSpliced(600, 0, "--- FAIL: TestFigure83C (12.34s)").join("\n"));
  const notes = opened(page);
  await notes.getByText("901 printed lines").waitFor();
  assert.deepEqual(await notes.getByRole("columnheader").allTextContents(), ["S0", "S1", "S2"]);
  await notes.getByRole("cell", { name: "--- FAIL: TestFigure83C (12.34s)" }).waitFor();
  await notes.getByText("581 to 780 of 901").waitFor();
  const times = await notes.getByRole("rowheader").allTextContents();
  assert.equal(times[0], "19.000 s", "since the first line");
});

test("the tester's notes of a test are laid under its run", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=166" });
  await dropTrace(page, voteForgotten());
  await opened(page).getByRole("heading", { name: "The servers just before line 19" }).waitFor();
  await dropTrace(page, testerPage(1_010_000, 1_030_000), "porcupine-1.html");
  await opened(page).getByText("The tester: partition = [0] [1 2]").waitFor();
  assert.equal(await opened(page).locator(".lane-check").count(), 1);
  // Newer testers write only which note came first.
  const ranked = [["TestPersist13C (3 servers)", 0, 0], ["partition = [0 2] / crash = [1]", 100, 200], ["test failed", 300, 400]];
  await dropTrace(page, notedPage(ranked), "porcupine-2.html");
  await opened(page).locator(".lane-check").nth(2).waitFor({ state: "attached" });
});

/** The tester's page, which says that it has parted the network from one microsecond to another. */
function testerPage(from, to) {
  return notedPage([["partition = [0] [1 2]", from * 1000, to * 1000]]);
}

function notedPage(notes) {
  const data = { Annotations: notes.map(([Details, Start, End]) => ({ Start, End, Details, BackgroundColor: "#B3E5FC" })) };
  return `<!DOCTYPE html>\n<html><head><title>Porcupine</title></head><script>const data = ${JSON.stringify(data)}\n</script></html>`;
}

test("a long trace can be stopped while it is read", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?paused&seed=163" });
  const { digest } = await cluster.drawn();
  const lines = new TraceLines().test("long").vote(0, 1, 1, true).vote(0, 2, 1, true);
  for (let index = 0; index < 60_000; index += 1) lines.append(0, 1 + (index % 2), 1, []);
  // Pressed in the page as soon as it is there: a fast machine has read all before a click comes from outside.
  await page.evaluate(() => new MutationObserver((_, observer) => {
    const stop = [...document.querySelectorAll("button")].find(({ textContent }) => textContent === "Stop");
    const reads = document.querySelector("progress")?.ariaLabel === "Reading the trace…";
    if (!stop || !reads) return;
    observer.disconnect();
    window.stopped = true;
    setTimeout(() => stop.click());
  }).observe(document.body, { subtree: true, childList: true, attributes: true }));
  await dropTrace(page, gzipSync(lines.toString()));
  await soon(() => page.evaluate(() => window.stopped), true);
  await page.getByRole("progressbar").waitFor({ state: "detached" });
  await dropTrace(page, voteForgotten());
  await opened(page).getByText(/^S1 votes for S2/).waitFor();
  assert.equal((await cluster.drawn()).digest, digest);
});

test("questions about a trace are asked on the cluster, and lead back to its lines", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=172" });
  const example = readFileSync(new URL("../../../www/traces/example.jsonl", import.meta.url), "utf8");
  await dropTrace(page, example);
  await opened(page).getByRole("button", { name: "Quiz me on this run" }).click();
  const card = page.getByRole("region", { name: "Practice" });
  for (let question = 1; question <= 5; question += 1) {
    await advanceUntil(card.getByText(`${question} of 5`));
    const [, line] = /Line (\d+) of the trace/.exec(await card.textContent());
    await card.getByRole("listitem").getByRole("button").first().click();
    await card.getByRole("button", { name: "Answer", exact: true }).click();
    if (question === 2) {
      await card.getByRole("button", { name: "Show the line" }).click();
      await opened(page).getByRole("heading", { name: `The servers just before line ${line}` }).waitFor();
      await opened(page).getByRole("button", { name: "Back to the questions" }).click();
    }
    await card.getByRole("button", { name: question < 5 ? "Next question" : "Show the result" }).click();
  }
  await advanceUntil(card.getByText(/^\d of 5 questions/));
  assert.equal(await card.getByText("Result code").count(), 0, "no code leads to these questions again");
  await card.getByRole("button", { name: "Back to the trace" }).click();
  await opened(page).waitFor();
});
