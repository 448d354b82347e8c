// Each task has its own URL, run and history entry, and leaving it returns to the student's own run.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Cluster, storage } from "../harness/cluster.mjs";
import { advanceUntil, passing } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { trackLoads } from "../harness/loads.mjs";
import { bootState, openCluster, openPage } from "../harness/open.mjs";
import { choosePaperLines } from "../harness/rules.mjs";
import { soon } from "../harness/soon.mjs";
import {
  TASKS, WRONG_LINE, answer, begin, card, checkPair, chooseLine, command, openOwnRun, press, query, reload, shows, showsOwnRun,
} from "../harness/tasks.mjs";

/** @typedef {import("playwright-core").Page} Page */

/**
 * Visits the page as from a bookmark.
 * @param {Page} page
 * @param {string} url
 */
async function visit(page, url, search = "") {
  await page.goto("about:blank");
  await page.goto(url.replace(/\?.*/, search));
  await bootState(page, "running");
  return new Cluster(page);
}

/**
 * Returns the setup of the run that a page shows, from its stored header.
 * @param {Page} page
 */
const setup = (page) => page.evaluate(() => localStorage.getItem(`raftglass/1/${history.state}/header`)?.split("\n")[1] ?? "");

/** @param {Page} page */
async function taskRuns(page) {
  return Object.keys(await storage(page)).filter((key) => /^raftglass\/1\/run-st[^/]+\/header$/.test(key));
}

for (const [firstName, first] of Object.entries(TASKS)) {
  test(`each task inside ${firstName} survives a reload, Back and Forward, and is left for the own run`, async (t) => {
    const opened = await openOwnRun(t);
    for (const second of Object.values(TASKS)) {
      // The program and the rules exist once, so they have no second instance.
      if (second === first && [TASKS.rules, TASKS.write].includes(first)) continue;
      await checkPair(opened, first, second);
    }
    await showsOwnRun(await visit(opened.page, opened.url));
  });
}

test("a reload keeps the gaps and the wrong lines of Write the rules", async (t) => {
  const { page } = await openCluster(t, { query: "?paused" });
  await TASKS.rules.start(page);
  await reload(page);
  await soon(() => page.locator(".rules-list > .gap").count(), 13);
  await chooseLine(page, "Consistency check", WRONG_LINE);
  await reload(page);
  await soon(() => page.locator(".rules-list > .gap").count(), 12);
  await page.locator(".rules-line").getByText(WRONG_LINE).waitFor();
});

test("Write the rules replaces the study quiz", async (t) => {
  const { page } = await openPage(t, { query: "?practice=study" });
  await shows(page, "1 of 7");
  await TASKS.rules.start(page);
  assert.deepEqual([query(page), await page.getByText("1 of 7").count()], ["?rules", 0]);
});

test("a question's Watch survives a reload, and its broken cluster is never the home page", async (t) => {
  const { page, url } = await openPage(t, { query: "?practice=rule-1-947968&speed=10" });
  await answer(page);
  await press(page, "Watch");
  const broken = page.getByText("Not Raft").first();
  await shows(page, "In the cluster:");
  await reload(page);
  await shows(page, "In the cluster:");
  await broken.waitFor();
  await TASKS.round.leave(page);
  await broken.waitFor({ state: "detached" });
  await new Cluster(page).leader();
  const own = await setup(page);
  await (await visit(page, url)).drawn();
  assert.deepEqual([await setup(page), await broken.count()], [own, 0]);
});

test("a finished lesson keeps its end after a reload, and the next visit has a normal cluster", async (t) => {
  const { page, url } = await openPage(t, { query: "?lesson=figure-8&speed=10" });
  const end = card(page).locator(".take-home");
  const forward = card(page).locator("ul button:enabled").or(card(page).getByRole("button", { name: "Next", exact: true })).first();
  for (await advanceUntil(forward); !(await end.isVisible()); await advanceUntil(forward.or(end).first())) await forward.click();
  const result = await TASKS.lesson.position(page);
  await reload(page);
  await soon(() => TASKS.lesson.position(page), result, passing(page));
  assert.match(await setup(page), /noop=off/);
  await (await visit(page, url)).drawn();
  assert.match(await setup(page), /noop=on/);
});

test("an answer in a lesson counts although the page is reloaded before the run has shown whether it is right", async (t) => {
  const { page } = await openPage(t, { query: "?lesson=split-vote&speed=10" });
  for (const step of ["1 of 7", "2 of 7"]) {
    await shows(page, step);
    await press(page, "Next");
  }
  await press(page, "It votes for S5, too");
  await reload(page);
  await shows(page, "The answer is: It keeps its vote for S1");
});

test("a round that was started in a challenge is there after a reload, at its fifth question", async (t) => {
  const { page } = await openPage(t, { query: "?challenge=elect-s3" });
  await shows(page, "0 actions so far");
  await TASKS.round.start(page);
  for (const next of [2, 3, 4, 5]) {
    await answer(page);
    await press(page, "Next question");
    await shows(page, `${next} of 10`);
  }
  await reload(page);
  await shows(page, "5 of 10");
  assert.equal(query(page), "?practice");
});

test("a solution keeps its step and its way back to the attempt", async (t) => {
  const { page, cluster } = await openOwnRun(t);
  await begin(page, TASKS.challenge);
  for (const hint of [2, 3]) await press(page, `Hint ${hint} of 3`);
  await press(page, "Watch the solution");
  await press(page, "Next");
  await advanceUntil(card(page).locator(".take-home"));
  const end = await TASKS.lesson.position(page);
  const showsEnd = () => soon(() => TASKS.lesson.position(page), end, passing(page));
  await reload(page);
  await showsEnd();
  await page.goBack();
  await shows(page, "1 action so far");
  await page.goForward();
  await showsEnd();
  await press(page, "Back to your attempt");
  await shows(page, "1 action so far");
  await TASKS.challenge.leave(page);
  await showsOwnRun(cluster);
});

test("a run that is watched from the rules survives a reload, leads back to them, and is not the home page", async (t) => {
  const { page, url } = await openOwnRun(t);
  const showsRun = () => advanceUntil(card(page).getByRole("button", { name: "Back to the rules" }));
  await TASKS.rules.start(page);
  await choosePaperLines(page);
  await chooseLine(page, "Consistency check", WRONG_LINE);
  await page.getByRole("button", { name: "Find a run that breaks" }).click();
  await page.getByRole("button", { name: "Watch this run" }).click();
  await showsRun();
  const watched = await setup(page);
  await reload(page);
  await showsRun();
  assert.deepEqual([query(page), await setup(page)], ["?rules&speed=10", watched]);
  await page.goBack();
  await page.locator(".rules-line").getByText(WRONG_LINE).waitFor();
  await page.goForward();
  await showsRun();
  await TASKS.lesson.leave(page);
  await page.locator(".rules-line").getByText(WRONG_LINE).waitFor();
  await page.goBack();
  await showsRun();
  await showsOwnRun(await visit(page, url));
});

test("Forward right after Back keeps both tasks in their history entries", async (t) => {
  const { page } = await openOwnRun(t);
  const showsFirst = await begin(page, TASKS.lesson, false);
  const showsSecond = await begin(page, TASKS.lesson);
  let release;
  const isReleased = new Promise((resolve) => { release = resolve; });
  await page.route("**/split-vote.raft", (route) => isReleased.then(() => route.continue()));
  const loaded = await trackLoads(page);
  await Promise.all([page.waitForRequest("**/split-vote.raft"), page.goBack()]);
  await page.goForward();
  release();
  await loaded();
  await reload(page);
  await showsSecond();
  await page.goBack();
  await showsFirst();
});

test("a task does not hold the own run, and each of two tabs returns to its own", async (t) => {
  const { page, context, cluster, url } = await openOwnRun(t);
  const showsLesson = await begin(page, TASKS.lesson);
  const other = await context.newPage();
  const otherCluster = await visit(other, url);
  await showsOwnRun(otherCluster);
  await visit(other, url, "?servers=3&speed=10");
  await otherCluster.commit("set other 1");
  const showsChallenge = await begin(other, TASKS.challenge);
  await Promise.all([page, other].map(reload));
  await Promise.all([showsLesson(), showsChallenge()]);
  await TASKS.lesson.leave(page);
  await showsOwnRun(cluster);
  await TASKS.challenge.leave(other);
  await otherCluster.until(({ servers }) => servers.length === 3, "the other tab's run");
});

for (const name of ["lesson", "challenge"]) {
  test(`a duplicated tab continues the ${name} in a run of its own`, async (t) => {
    const { page, context, url } = await openOwnRun(t);
    const showsTask = await begin(page, TASKS[name]);
    const copy = await context.newPage();
    await visit(copy, url, "?write");
    // A duplicated tab has the same URL and the same state in its history entry.
    await copy.evaluate(([state, href]) => history.replaceState(state, "", href), await page.evaluate(() => [history.state, location.href]));
    await reload(copy);
    await shows(copy, name === "lesson" ? "4 of 7" : "1 action so far");
    assert.notEqual(await copy.evaluate(() => history.state), await page.evaluate(() => history.state));
    await showsTask();
  });
}

test("a new run and a saved task replace the task in the URL", async (t) => {
  // A task has *New run* only with the panels.
  const { page, cluster } = await openOwnRun(t, { panels: true });
  const showsLesson = await begin(page, TASKS.lesson);
  const dialog = page.getByRole("dialog", { name: "New run" });
  await cluster.button("New run").click();
  await dialog.getByRole("combobox", { name: "Servers" }).selectOption("2");
  await dialog.getByRole("button", { name: "Start" }).click();
  await cluster.until(({ servers }) => servers.length === 2, "the new run");
  assert.equal(query(page), "?speed=10");
  await cluster.button("New run").click();
  await dialog.getByRole("button", { name: /Lesson: A split vote/ }).click();
  await showsLesson();
});

test("only the latest task runs are kept, and the own run stays", async (t) => {
  const { page, cluster } = await openOwnRun(t);
  for (let round = 0; round < 24; round += 1) {
    const before = await page.evaluate(() => history.state);
    await command(page, "Practice");
    await soon(() => page.evaluate((before) => history.state !== null && history.state !== before, before), true);
    await shows(page, "1 of 10");
  }
  await soon(async () => (await taskRuns(page)).length, 21);
  await TASKS.round.leave(page);
  await showsOwnRun(cluster);
});

test("an embedded page adds no history entry, and shows its lesson again after it was replaced", async (t) => {
  const body = `<raft-glass id="one" lesson="split-vote" speed="10" persist="named" loading="eager"></raft-glass>`;
  const { page, frameOf } = await openHost(t, { body });
  const entries = await page.evaluate(() => history.length);
  let frame = await frameOf("#one");
  await press(frame, "Next");
  await shows(frame, "2 of 7");
  await page.reload();
  frame = await frameOf("#one");
  await shows(frame, "2 of 7");
  await page.locator("#one").evaluate((glass) => glass.reset("raftglass servers=2"));
  await page.reload();
  await shows(await frameOf("#one"), "1 of 7");
  assert.deepEqual([await page.evaluate(() => history.length), (await storage(page))["raftglass/last"]], [entries, undefined]);
});

test("an embedded round of questions continues in its stored run", async (t) => {
  const body = `<raft-glass id="one" practice="elected-1*3" persist="named" hide="exits" loading="eager"></raft-glass>`;
  const { page, frameOf } = await openHost(t, { body });
  const frame = await frameOf("#one");
  await answer(frame);
  await press(frame, "Next question");
  await shows(frame, "2 of 3");
  await page.reload();
  await shows(await frameOf("#one"), "2 of 3");
});
