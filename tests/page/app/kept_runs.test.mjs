// The user's work is never discarded silently: runs with branches are kept and listed, and so are unreadable branches.

import assert from "node:assert/strict";
import { test } from "node:test";
import { branchOff, branches, openBranch, openNewRun, renameBranch, startNewRun } from "../harness/branches.mjs";
import { Cluster, storage } from "../harness/cluster.mjs";
import { openCluster, pastOpen } from "../harness/open.mjs";
import { linkField, openShare } from "../harness/share.mjs";
import { soon } from "../harness/soon.mjs";
import { TASKS, command, reload, shows } from "../harness/tasks.mjs";

const OWN = { query: "?seed=71&servers=5&at=3000&paused" };
const OWN_NAME = "5 servers, seed 71";

const notice = (page, hasText) => page.getByRole("alert").filter({ hasText });
const keys = async (page, ending) => Object.keys(await storage(page)).filter((key) => key.endsWith(ending));

/** Starts two new runs, so that a cleanup has finished, and opens the run of `OWN` from the list. */
async function leaveAndReopen(page) {
  await startNewRun(page, 1001);
  await startNewRun(page, 1002);
  await soon(async () => Object.values(await storage(page)).some((value) => value.includes("seed=1001")), false);
  const { dialog, rows } = await openNewRun(page);
  assert.deepEqual(await rows.locator("b").allInnerTexts(), ["5 servers, seed 1002", OWN_NAME]);
  await dialog.getByRole("button", { name: `Open the run: ${OWN_NAME}` }).click();
  await dialog.waitFor({ state: "detached" });
  await new Cluster(page).stop();
}

test("a run is kept and listed while a branch without actions is open", async (t) => {
  const { page } = await openCluster(t, OWN);
  await branchOff(page, 0.3, 1);
  await renameBranch(page, "branch 2", "my experiment");
  await openBranch(page, "branch 1");
  await leaveAndReopen(page);
  assert.deepEqual(await branches(page), ["branch 1 *", "my experiment < branch 1"]);
});

test("a run is kept and listed after every action was undone", async (t) => {
  const { page, cluster } = await openCluster(t, OWN);
  await cluster.act("S1", "Crash S1");
  await page.keyboard.press("Control+z");
  await notice(page, "Undone: Crash S1").waitFor();
  await leaveAndReopen(page);
  assert.deepEqual(await branches(page), ["branch 1", "branch 2 < branch 1 *"]);
});

test("a run is kept and listed if its only branch has a name", async (t) => {
  const { page } = await openCluster(t, OWN);
  await renameBranch(page, "branch 1", "a fine election");
  await leaveAndReopen(page);
  assert.deepEqual(await branches(page), ["a fine election *"]);
});

test("a shared run without actions is kept once the user has saved it", async (t) => {
  const sender = await openCluster(t, OWN);
  await openShare(sender.page);
  const { hash } = new URL(await linkField(sender.page).inputValue());
  const { page, cluster } = await openCluster(t, { query: `?paused${hash}` });
  await cluster.button("Save it").click();
  await soon(async () => (await keys(page, "/header")).length, 1);
  await leaveAndReopen(page);
});

test("a copy in a second tab has the branches", async (t) => {
  const { page, context, url } = await openCluster(t, OWN);
  await branchOff(page, 0.3, 1);
  const second = await context.newPage();
  await second.goto(url);
  await second.getByRole("button", { name: "Open a copy" }).click();
  await new Cluster(second).stop();
  await pastOpen(second);
  await reload(second);
  assert.deepEqual(await branches(second), ["branch 1", "branch 2 < branch 1 *"]);
});

test("Undo this is no longer offered for a branch on which the user has gone on working", async (t) => {
  const { page, cluster } = await openCluster(t, OWN);
  await branchOff(page, 0.3, 1);
  await cluster.button("Undo this").waitFor();
  await cluster.act("S2", "Crash S2");
  await cluster.button("Undo this").waitFor({ state: "detached" });
  assert.deepEqual(await branches(page), ["branch 1", "branch 2 < branch 1 *"]);
});

test("a damaged branch is reported, and stays in storage when the others are written", async (t) => {
  const { page } = await openCluster(t, OWN);
  await branchOff(page, 0.6, 1);
  await openBranch(page, "branch 1");
  await branchOff(page, 0.3, 2);
  const [key] = await keys(page, "/branches");
  const damaged = (await storage(page))[key].replace("crash S1", "crush S1");
  await page.evaluate(([key, text]) => localStorage.setItem(key, text), [key, damaged]);
  for (const [name, newName] of [["branch 3", "third"], ["third", "still the third"]]) {
    await reload(page);
    await notice(page, "cannot be opened").waitFor();
    assert.deepEqual(await branches(page), ["branch 1", `${name} < branch 1 *`]);
    await renameBranch(page, name, newName);
    assert.equal(Object.values(await storage(page)).filter((value) => value === damaged).length, 1);
  }
});

test("the branches of a lesson stay in its run when a reload replays the lesson, and outlive the cleanup of task runs", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?lesson=split-vote&speed=10", panels: true });
  await shows(page, "1 of 7");
  await TASKS.lesson.work(page);
  await branchOff(page, 0.02, 1);
  await renameBranch(page, "branch 2", "my experiment");
  const headers = await keys(page, "/header");
  for (let reloads = 0; reloads < 2; reloads += 1) {
    await reload(page);
    await shows(page, "4 of 7");
    assert.deepEqual([await branches(page), await keys(page, "/header")], [["branch 1 *", "my experiment < branch 1"], headers]);
  }

  // Twenty newer task runs push the run of the lesson beyond the limit.
  const [header] = await keys(page, "/header");
  await page.evaluate((header) => {
    for (let number = 0; number < 20; number += 1) {
      localStorage.setItem(`raftglass/1/run-st${number}/header`, localStorage.getItem(header));
      localStorage.setItem(`raftglass/1/run-st${number}/used`, "9999999999999");
    }
  }, header);
  await startNewRun(page, 1001);
  await reload(page);
  await pastOpen(page);
  const { dialog, rows } = await openNewRun(page);
  await rows.filter({ hasText: "with branches" }).getByRole("button", { name: "Open the run: Lesson: A split vote" }).click();
  await dialog.waitFor({ state: "detached" });
  await shows(page, "4 of 7");
  await openBranch(page, "my experiment");
  await cluster.until((view) => cluster.server(view, "S1").role === "stopped", "the experiment");
});

test("the branches of a challenge keep their names and numbers after a reload", async (t) => {
  const { page } = await openCluster(t, { query: "?speed=10" });
  await TASKS.challenge.start(page);
  await command(page, "freeze S2");
  await shows(page, "1 action so far");
  await page.keyboard.press("Control+z");
  await command(page, "freeze S4");
  await renameBranch(page, "branch 2", "second try");
  await reload(page);
  await shows(page, "1 action so far");
  await soon(() => branches(page), ["branch 1", "second try < branch 1 *"]);
});

for (const [persist, message, kept] of [["named", "saved as a separate run", 1], ["session", "replaced the previous one and your changes", 0]]) {
  test(`with persist=${persist}, a new run says what has become of the branches of the one that it replaces`, async (t) => {
    const { page } = await openCluster(t, { query: `${OWN.query}&persist=${persist}&id=mine` });
    await branchOff(page, 0.3, 1);
    await startNewRun(page, 1001);
    await notice(page, message).waitFor();
    const { rows } = await openNewRun(page);
    assert.equal(await rows.filter({ hasText: OWN_NAME }).count(), kept);
  });
}

test("a progress link leaves the run in the tab's history entry", async (t) => {
  const { page, url } = await openCluster(t, { query: "?learn#learned=split-vote" });
  await page.getByRole("dialog", { name: "Learn" }).getByText("1 of 26 done").waitFor();
  assert.equal(page.url(), url.replace(/#.*/, ""));
  assert.deepEqual([`raftglass/1/${await page.evaluate(() => history.state)}/header`], await keys(page, "/header"));
});

test("each storage gets one test write, however often it is read", async (t) => {
  const countTestWrites = () => {
    const { setItem } = Storage.prototype;
    globalThis.testWrites = { local: 0, session: 0 };
    Storage.prototype.setItem = function (key, value) {
      if (key === "raftglass/probe") globalThis.testWrites[this === localStorage ? "local" : "session"] += 1;
      setItem.call(this, key, value);
    };
  };
  const { page } = await openCluster(t, { query: `${OWN.query}&persist=session&id=mine`, before: (page) => page.addInitScript(countTestWrites) });
  await openNewRun(page);
  assert.deepEqual(await page.evaluate(() => globalThis.testWrites), { local: 1, session: 1 });
});
