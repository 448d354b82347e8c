// A full storage: the run pauses, the user's work stays, and the page says what was not saved.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { branchOff, branches, deleteSelected, renameBranch, startNewRun } from "../harness/branches.mjs";
import { Cluster, storage } from "../harness/cluster.mjs";
import { advance, advanceUntil } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon, until } from "../harness/soon.mjs";
import { fillStorage, fullBanner, removeFiller, storedRuns } from "../harness/storage.mjs";
import { TASKS, command, reload, shows } from "../harness/tasks.mjs";
import { Editor, workbench } from "../harness/write-raft.mjs";

const BUSY = "raftglass servers=5 clients=5 commands-per-second=20\nelect S1\nwait 200ms";
const removeLocks = (page) => page.addInitScript(() => delete Navigator.prototype.locks);
const press = (page, name) => fullBanner(page).getByRole("button", { name }).click();

/** Opens a run with one command, and lets its next command meet a full storage. */
async function openUntilFull(t, options = {}) {
  const opened = await openCluster(t, { query: "?speed=10&seed=81", ...options });
  const { page, cluster } = opened;
  await cluster.commit("set x 5");
  await fillStorage(page);
  await cluster.propose(`set y ${"6".repeat(100)}`);
  await advanceUntil(fullBanner(page));
  return opened;
}

async function solveChallenge(page) {
  await shows(page, "0 actions so far");
  await new Cluster(page).until(({ playing }) => !playing, "the start of the challenge");
  await command(page, "timeout S3");
  await new Cluster(page).play();
  await shows(page, "Solved with 1 action.");
}

async function showsProgress(page, tab, progress) {
  // A challenge has its own button for the dialog.
  await page.getByRole("button", { name: "Learn", exact: true }).click();
  const dialog = page.getByRole("dialog", { name: "Learn" });
  await dialog.getByRole("button", { name: tab, exact: true }).click();
  await dialog.getByText(progress).waitFor();
  await page.keyboard.press("Escape");
}

test("a busy cluster plays until the storage is full, and a reload finds every branch, program and finished lesson", async (t) => {
  const { page, cluster, url } = await openCluster(t, { query: "?learn#learned=split-vote" });
  const visit = (query) => page.goto(url.replace(/\?.*/, query));
  await page.getByText("1 of 26 done").waitFor();
  await visit("?write");
  await workbench(page);
  await new Editor(page).append("// mine");

  await visit(`?speed=10&id=long&persist=named&at=end&script=${encodeURIComponent(BUSY)}`);
  await cluster.until(({ timeUs }) => timeUs > 2_000_000, "some history");
  await cluster.stop();
  await branchOff(page, 0.2, 5);
  await renameBranch(page, "branch 1", "my experiment");
  await cluster.act("S5", "Restart S5");
  await cluster.play();
  await until(() => fullBanner(page).count(), Boolean, "the storage to be full", 600_000, () => advance(page, 2_000, 100));
  const full = await cluster.view();
  assert.ok(!full.playing && full.servers.every(({ role, lastIndex }) => role !== "stopped" && lastIndex > 10_000), JSON.stringify(full));

  await reload(page);
  await fullBanner(page).waitFor();
  const committed = Math.max(...full.servers.map(({ commitIndex }) => commitIndex));
  assert.ok((await cluster.drawn()).servers.filter(({ lastIndex }) => lastIndex >= committed).length >= 3);
  assert.deepEqual(await branches(page), ["my experiment", "branch 2 < my experiment *"]);

  // A new run takes the ID, and the full one is listed until it is deleted.
  await startNewRun(page, 1001);
  await page.getByText("saved as a separate run").waitFor();
  assert.equal(await fullBanner(page).count(), 0);

  // There is still room for progress and programs.
  await visit("?challenge=elect-s3&speed=1");
  await solveChallenge(page);
  assert.equal(await page.getByText("storage is full").count(), 0);
  await visit("?write");
  await workbench(page);
  await new Editor(page).append(" and more");
  await visit("?speed=10");
  await showsProgress(page, "Course", "1 of 26 done");
  await showsProgress(page, "Challenges", "1 of 24 done");
  assert.match((await storage(page))["raftglass/preference/my-raft"], /\/\/ mine and more$/);
});

test("the run pauses without a failed server, and can be downloaded or continued without saving", async (t) => {
  const { page, cluster } = await openUntilFull(t);
  assert.equal((await cluster.view()).playing, false);
  assert.deepEqual(await violations(page), []);
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, "Download this run")]);
  assert.match(await readFile(await download.path(), "utf8"), /set x 5[^]*set y 666/);

  const stored = await storage(page);
  await press(page, "Continue without saving");
  await fullBanner(page).waitFor({ state: "detached" });
  await cluster.commit("set z 7");
  await page.getByText("not saved", { exact: true }).waitFor();
  assert.ok((await cluster.view()).servers.every(({ role }) => role !== "stopped"));
  assert.deepEqual(await storage(page), stored);
});

test("Play saves the run again once another application has made space", async (t) => {
  const { page, cluster } = await openUntilFull(t);
  await cluster.play();
  const index = await cluster.commit("set z 7");
  assert.equal(await fullBanner(page).count(), 1, "the banner stays");
  await cluster.stop();
  await removeFiller(page);
  await cluster.play();
  await fullBanner(page).waitFor({ state: "detached" });
  await reload(page);
  await page.locator(".narration").getByText(/Power cut|The servers restart/).waitFor();
  assert.ok((await cluster.drawn()).servers.every(({ lastIndex }) => lastIndex >= index));
});

for (const [where, before] of [["with Web Locks", undefined], ["without Web Locks", removeLocks]]) {
  test(`${where}, unsaved progress is reported, and is saved with its run when another run is deleted`, async (t) => {
    const { page, cluster, url } = await openCluster(t, { query: "?speed=10&seed=81", before });
    await cluster.commit("set x 5");
    const [large] = await storedRuns(page);
    await page.evaluate((run) => localStorage.setItem(`raftglass/1/${run}/padding`, ".".repeat(1_000_000)), large);
    // The run and its lease are closed before the storage is filled.
    await page.goto(`${url}&persist=none`);
    await fillStorage(page);

    await page.goto(url.replace(/\?.*/, "?challenge=elect-s3&speed=1"));
    await solveChallenge(page);
    const lost = page.getByRole("alert").filter({ hasText: "Your course progress was not saved." });
    await lost.waitFor();
    await showsProgress(page, "Challenges", "1 of 24 done");

    await press(page, "Delete runs…");
    const dialog = page.getByRole("dialog", { name: "New run" });
    await dialog.getByRole("checkbox", { name: /seed 81/ }).check();
    await deleteSelected(dialog);
    await soon(async () => (await lost.count()) + (await fullBanner(page).count()), 0);
    await reload(page);
    await shows(page, "Solved with 1 action.");
    await showsProgress(page, "Challenges", "1 of 24 done");
  });
}

test("a lesson that meets a full storage plays on to its next text", async (t) => {
  const { page } = await openCluster(t, { query: "?lesson=split-vote&speed=10" });
  await shows(page, "1 of 7");
  await fillStorage(page);
  await TASKS.lesson.work(page);
  await fullBanner(page).waitFor();
});

test("a setting that does not fit is reported, and leads to the saved runs", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?speed=10&seed=81&paused" });
  await fillStorage(page);
  await cluster.button("Inspect").click();
  await page.getByRole("alert").filter({ hasText: "Your settings were not saved." }).getByRole("button", { name: "Delete runs…" }).click();
  await page.getByRole("dialog", { name: "New run" }).getByText("Saved in this browser").waitFor();
});
