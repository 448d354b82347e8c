// A reload after the script of a stored run has changed, and the texts of a script after a reload.

import assert from "node:assert/strict";
import { test } from "node:test";
import { openNewRun } from "../harness/branches.mjs";
import { openCluster } from "../harness/open.mjs";
import { storedRuns } from "../harness/storage.mjs";
import { press, reload, shows } from "../harness/tasks.mjs";

for (const persist of ["", "&persist=named&id=mine"]) {
  test(`a changed script starts again, and its earlier run is kept only with the user's changes (${persist || "no persist"})`, async (t) => {
    let servers = 3;
    const respondInstead = (file) => file === "mine.raft" && { body: `raftglass servers=${servers}\nelect S1\npropose S1 set x 1\nwait 50ms` };
    const { page, cluster } = await openCluster(t, { query: `?script-url=mine.raft&at=end&speed=10${persist}`, respondInstead });
    const scriptHasEnded = () => cluster.until((view) => view.servers.length === servers && view.servers[0].commitIndex === 2, "the script's end");
    const kept = page.getByRole("alert").filter({ hasText: "saved as a separate run" });
    await scriptHasEnded();
    await reload(page);
    await page.locator(".narration").getByText(/Power cut|The servers restart/).waitFor();

    servers = 4;
    await reload(page);
    await scriptHasEnded();
    assert.deepEqual([(await storedRuns(page)).length, await kept.count()], [1, 0]);

    const index = await cluster.commit("set mine 1");
    servers = 5;
    await reload(page);
    await scriptHasEnded();
    await kept.waitFor();
    const { dialog } = await openNewRun(page);
    await dialog.getByRole("button", { name: /^Open the run: 4 servers/ }).click();
    await cluster.until((view) => view.servers.length === 4 && view.servers.every(({ lastIndex }) => lastIndex >= index), "the user's command");
  });
}

test("a saved run of another script is reopened under this script's URL", async (t) => {
  const respondInstead = (file) => /^\d\.raft$/.test(file) && { body: `raftglass servers=${file[0]}\nelect S1` };
  const { page, cluster, url } = await openCluster(t, { query: "?script-url=3.raft&at=end&speed=10", respondInstead });
  await cluster.leader();
  await page.goto(url.replace("3.raft", "4.raft"));
  await cluster.until(({ servers }) => servers.length === 4, "the second script");
  const { dialog } = await openNewRun(page);
  await dialog.getByRole("button", { name: /^Open the run: 3 servers/ }).click();
  await cluster.until(({ servers }) => servers.length === 3, "the first run");
  await reload(page);
  assert.deepEqual([(await cluster.drawn()).servers.length, (await storedRuns(page)).length], [3, 2]);
});

test("the notes of a script in the simulator can be watched again after a reload", async (t) => {
  const script = "raftglass servers=3\n> The first note.\nelect S1\n> The second note.\nwait 50ms";
  const { page } = await openCluster(t, { query: `?speed=10&panels=logs&script=${encodeURIComponent(script)}` });
  await shows(page, "The first note.");
  await reload(page);
  await press(page, "Watch from the beginning");
  await shows(page, "The first note.");
});

test("an attempt with persist starts again with a notice once its answers are reordered", async (t) => {
  let answers = "+ Two\n- Three";
  const respondInstead = (file) => file === "quiz.raft" && { body: `raftglass servers=3\n? How many?\n${answers}\n? Sure?\n+ Yes\n- No\n> The end.` };
  const { page } = await openCluster(t, { query: "?embed&script-url=quiz.raft&speed=10&persist=named&id=quiz", respondInstead });
  await press(page, "Two");
  await shows(page, "Sure?");
  answers = "- Three\n+ Two";
  await reload(page);
  await page.getByText("A question that you answered has changed").waitFor();
  await press(page, "Two");
  await press(page, "Yes");
  await shows(page, /2 of 2 questions/);
});
