// What the user has answered, done or typed is never deleted unasked.

import assert from "node:assert/strict";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { openNewRun } from "../harness/branches.mjs";
import { Cluster, storage } from "../harness/cluster.mjs";
import { dropFile } from "../harness/drop.mjs";
import { advance, advanceUntil } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { bootState, openCluster, openPage } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { storedRuns } from "../harness/storage.mjs";
import { TASKS, answer, card, command, press, reload, shows } from "../harness/tasks.mjs";

const quiz = (last = "The end.") => `raftglass servers=3
elect S1
? Who leads?
answer "S1" when S1 leader
answer "S2" when S2 leader
> ${last}
`;

const openRun = (page) => page.evaluate(() => history.state);

async function visit(page, query) {
  await page.goto(new URL(query, page.url()).href);
  await bootState(page, "running");
}

async function savedRuns(page) {
  await visit(page, "?seed=9&paused");
  const { rows } = await openNewRun(page);
  return async () => (await rows.allInnerTexts()).map((row) => row.replace(/\s+[\d.]+ m?s, \d+ kB|, last used[^]*/g, "")).sort();
}

async function finishQuiz(page) {
  await press(page, "S1");
  await shows(page, "Result code");
}

test("newer tasks displace only the runs without an answer or action, and the others are listed", async (t) => {
  const { page } = await openPage(t, { query: "?script-url=week-1.raft&speed=10", respondInstead: (name) => name === "week-1.raft" && { body: quiz() } });
  await finishQuiz(page);
  const kept = [await openRun(page)];
  await visit(page, "?practice&speed=10");
  await answer(page);
  kept.push(await openRun(page));
  await TASKS.challenge.start(page);
  await TASKS.challenge.work(page);
  kept.push(await openRun(page));

  // The solution's end lets the cluster recover, which adds actions.
  for (const hint of [2, 3]) await press(page, `Hint ${hint} of 3`);
  await press(page, "Watch the solution");
  await press(page, "Next");
  await advanceUntil(card(page).locator(".take-home"));
  await page.keyboard.press("Space");
  await advance(page, 500);
  await TASKS.challenge.start(page);
  await TASKS.lesson.start(page);

  // Twenty newer copies of the lesson, which was only opened, exceed the limit.
  const opened = `/${await openRun(page)}/`;
  const copies = Array.from({ length: 20 }, (_, number) => `run-st${number}`);
  const items = Object.entries(await storage(page)).filter(([key]) => key.includes(opened));
  const copied = copies.flatMap((copy) => items.map(([key, value]) => [key.replace(opened, `/${copy}/`), key.endsWith("/used") ? "9999999999999" : value]));
  await page.evaluate((items) => items.forEach(([key, value]) => localStorage.setItem(key, value)), copied);
  const rows = await savedRuns(page);
  await soon(async () => (await storedRuns(page)).filter((run) => run.startsWith("run-st")), [...kept, ...copies].sort());
  assert.deepEqual([...new Set((await rows()).map((row) => row.replace(/ \(\d+\)/, "")))], [
    "5 servers, seed 9", "Challenge: Elect S3", "Lesson: A split vote", "Lesson: week-1, 1 answer", "Practice, 1 answer",
  ]);
  await page.getByRole("button", { name: "Open the run: Practice" }).click();
  await advanceUntil(card(page).locator(".verdict"));
});

test("a finished lesson stays among the saved runs when its file has changed", async (t) => {
  let body = quiz();
  const { page } = await openPage(t, { query: "?script-url=week-1.raft&speed=10", respondInstead: (name) => name === "week-1.raft" && { body } });
  await finishQuiz(page);
  body = quiz("Another end.");
  await reload(page);
  await page.getByText("saved as a separate run").waitFor();
  await shows(page, "Who leads?");
  await soon(await savedRuns(page), ["5 servers, seed 9", "Lesson: week-1 (1), 1 answer", "Lesson: week-1 (2)"]);
});

test("dropping a lesson again keeps the finished attempt", async (t) => {
  const { page } = await openCluster(t, { query: "?seed=9&speed=10" });
  await dropFile(page, quiz());
  await finishQuiz(page);
  const attempt = await openRun(page);
  await dropFile(page, quiz());
  await advanceUntil(card(page).getByRole("button", { name: "S1", exact: true }));
  assert.match((await storage(page))[`raftglass/1/${attempt}/task`], /^@\d-1$/);
});

test("on a page with one run, opening a closed challenge again keeps the attempt", async (t) => {
  const query = "?challenge=elect-s3&persist=named&id=mine&speed=10";
  const { page, cluster } = await openCluster(t, { query });
  await shows(page, "0 actions so far");
  await cluster.until(({ playing }) => !playing, "the start of the challenge");
  await command(page, "timeout S3");
  await cluster.play();
  await shows(page, "Solved with 1 action.");
  await TASKS.challenge.leave(page);
  await card(page).waitFor({ state: "detached" });
  await visit(page, query);
  await shows(page, "0 actions so far");
  assert.equal(Object.entries(await storage(page)).filter(([key, value]) => key.includes("/record/") && value.includes("timeout S3")).length, 1);
});

async function openEditor(page) {
  await page.locator(".views").getByRole("button", { name: "Script", exact: true }).click();
  await settled(page);
  return page.getByRole("textbox", { name: "Script" });
}

test("the editor's script survives closing the tab, and each open tab keeps its own", async (t) => {
  const { page, context, url } = await openCluster(t, { query: "?panels=script&paused&persist=none" });
  const newTab = async () => {
    const tab = await context.newPage();
    await tab.goto(url);
    await new Cluster(tab).drawn();
    return tab;
  };
  const first = await newTab();
  await (await openEditor(first)).fill("crash S1");
  await first.close();
  const editor = await openEditor(await newTab());
  assert.equal(await editor.inputValue(), "crash S1");
  await (await openEditor(page)).fill("crash S2");
  await editor.fill("crash S3");
  await reload(page);
  assert.equal(await (await openEditor(page)).inputValue(), "crash S2");
});

test("a figure neither shows nor replaces the editor's script", async (t) => {
  const { page, frameOf } = await openHost(t, { body: `<raft-glass id="one" panels="script" paused loading="eager" height="800"></raft-glass>` });
  await frameOf("#one");
  await page.evaluate(() => localStorage.setItem("raftglass/draft", "crash S1"));
  await page.reload();
  const editor = await openEditor(await frameOf("#one"));
  assert.equal(await editor.inputValue(), "");
  await editor.fill("crash S2");
  await soon(() => page.evaluate(() => sessionStorage.getItem("raftglass/draft")), "crash S2");
  assert.equal((await storage(page))["raftglass/draft"], "crash S1");
});
