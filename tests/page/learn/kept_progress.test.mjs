// Each lesson keeps its place, and a progress link carries the best of two browsers.

import assert from "node:assert/strict";
import { test } from "node:test";
import { storage } from "../harness/cluster.mjs";
import { openFromLearn } from "../harness/course.mjs";
import { openCluster, openPage } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { fillStorage, removeFiller } from "../harness/storage.mjs";
import { Student } from "../harness/student.mjs";
import { TASKS, answer, command, press, reload, shows } from "../harness/tasks.mjs";

const learn = (page) => page.getByRole("dialog", { name: "Learn" });
const continueButton = (page) => learn(page).locator("button.main");
const continues = (page, expected) => soon(async () => (await continueButton(page).innerText()).replace(/\s+/g, " "), expected);

async function visit(page, query) {
  const url = new URL(query, page.url()).href;
  await page.goto("about:blank");
  await page.goto(url);
}

/** Returns the query and fragment of the page's progress link. */
async function progressLink(page) {
  await visit(page, "?learn");
  await learn(page).getByText("Continue on another device").click();
  const { search, hash } = new URL(await learn(page).getByRole("textbox").inputValue());
  return search + hash;
}

/** Opens "A split vote", and goes to its fourth step with a wrong answer. */
async function beginSplitVote(page) {
  await visit(page, "?lesson=split-vote&speed=10");
  await shows(page, "1 of 7");
  await TASKS.lesson.work(page);
}

async function resumesSplitVote(page, button) {
  await button.click();
  await shows(page, "4 of 7");
  await shows(page, "It votes for S5, too");
}

test("a lesson's place and answer travel to a phone and back", async (t) => {
  const { page: laptop } = await openPage(t, { query: "?lesson=first-election&speed=10" });
  await press(laptop, "Next");
  await shows(laptop, /^2 of/);
  const { page: phone } = await openPage(t, { query: (await progressLink(laptop)).replace("#", "&speed=10#") });
  await continues(phone, "Continue at step 2 1.1 The first election");
  await continueButton(phone).click();
  await new Student(phone).finishTask();
  await beginSplitVote(phone);

  await visit(laptop, await progressLink(phone));
  await continues(laptop, "Continue at step 4 1.2 A split vote");
  assert.equal(await learn(laptop).getByRole("button", { name: "Continue at step 2" }).count(), 0);
  await resumesSplitVote(laptop, continueButton(laptop));
});

test("newer practice results travel back", async (t) => {
  const { page: laptop } = await openPage(t, { query: "?learn#learned=committed~3~11111" });
  await learn(laptop).getByText("Continue on another device").waitFor();
  const { page: phone } = await openPage(t, { query: await progressLink(laptop) });
  await learn(phone).getByText("Continue on another device").waitFor();
  await visit(phone, "?practice=committed-1-5");
  await answer(phone);
  const results = async (page) => (await storage(page))["raftglass/preference/progress-1"].match(/\bcommitted~\d~([01]{5})/)[1];
  const newer = await results(phone);
  assert.notEqual(newer, await results(laptop));
  await visit(laptop, await progressLink(phone));
  await soon(() => results(laptop), newer);
});

test("a link never lowers a level", async (t) => {
  const { page } = await openPage(t, { query: "?learn#learned=elected~2~11" });
  await learn(page).getByText("Continue on another device").waitFor();
  await visit(page, "?learn#learned=elected~1~000");
  await learn(page).getByRole("button", { name: "Practice", exact: true }).click();
  assert.match(await learn(page).getByText(/0 of the last 3/).innerText(), /Medium/);
});

test("looking at other tasks loses nothing, and working on one leaves the place in the other", async (t) => {
  const { page } = await openCluster(t, { query: "?speed=10" });
  await beginSplitVote(page);
  for (const title of ["Timeouts and latency", "Questions: Elections"]) {
    await visit(page, "?learn&speed=10");
    await continues(page, "Continue at step 4 1.2 A split vote");
    await openFromLearn(page, title);
    await shows(page, /^1 of/);
  }
  await visit(page, "?lesson=one-entry&speed=10");
  await press(page, "Next");
  await shows(page, /^2 of/);
  await visit(page, "?learn&speed=10");
  await continues(page, "Continue at step 2 2.1 The life of an entry");
  await learn(page).locator("summary", { hasText: "Elections" }).first().click();
  await resumesSplitVote(page, learn(page).getByRole("button", { name: /^A split vote.*Half done/ }));
});

test("Continue leads to the place of a lesson that is open at its beginning", async (t) => {
  const { page } = await openCluster(t, { query: "?speed=10" });
  await beginSplitVote(page);
  await visit(page, "?lesson=split-vote&at=0&speed=10");
  await shows(page, "1 of 7");
  await command(page, "Learn");
  await resumesSplitVote(page, continueButton(page));
});

test("a newcomer who solves the challenge of chapter 2 still continues with 1.1", async (t) => {
  const { page } = await openPage(t, { query: "?challenge=missed-entry&speed=10" });
  await new Student(page).finishTask();
  await visit(page, "?learn");
  await learn(page).getByText("1 of 30 done").waitFor();
  await continues(page, "Continue 1.1 The first election");
});

test("answering a chapter's question, or choosing a rule, moves Continue there", async (t) => {
  const { page } = await openPage(t, { query: "?practice=chapter-2" });
  await answer(page);
  await visit(page, "?learn");
  await continues(page, "Continue 2.4 Questions: Log replication");
  await openFromLearn(page, "Write the rules");
  await TASKS.rules.work(page);
  await visit(page, "?learn");
  await continues(page, "Continue 6 Write the rules");
});

test("a link works in a tab that shows Learn, or has closed it", async (t) => {
  const { page, url } = await openCluster(t, { query: "?learn" });
  await continues(page, "Start the course 1.1 The first election");
  await page.goto(`${url}#learned=first-election`);
  await continues(page, "Continue 1.2 A split vote");
  await page.keyboard.press("Escape");
  await learn(page).waitFor({ state: "detached" });
  await page.goto(`${url}#learned%3Dsplit-vote`);
  await continues(page, "Continue 1.3 Timeouts and latency");
  assert.equal(page.url(), url);
});

test("a link that cannot be saved says so, and stays in the URL until it is saved", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&persist=none" });
  await fillStorage(page);
  await visit(page, "?learn#learned=first-election");
  const problem = learn(page).getByRole("alert").filter({ hasText: "was not saved" });
  await problem.waitFor();
  await page.keyboard.press("Escape");
  await command(page, "Learn");
  await problem.waitFor();
  assert.equal(new URL(page.url()).hash, "#learned=first-election");

  await removeFiller(page);
  await reload(page);
  await continues(page, "Continue 1.2 A split vote");
  assert.deepEqual([await problem.count(), new URL(page.url()).hash], [0, ""]);
});
