// The seed field of the *New run* dialog, and its list of saved runs. runs.test.mjs tests the other fields.

import assert from "node:assert/strict";
import { test } from "node:test";
import { deleteSelected, openNewRun } from "../harness/branches.mjs";
import { Cluster } from "../harness/cluster.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { removeKeys, storedRuns } from "../harness/storage.mjs";
import { TASKS, command } from "../harness/tasks.mjs";

const MAX_SEED = Number.MAX_SAFE_INTEGER;

test("a seed that is not valid is reported, and the largest one starts a run", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=5" });
  const { dialog, rows } = await openNewRun(page);
  const seed = dialog.getByRole("textbox", { name: "Seed" });
  for (const invalid of ["", "-1", "abc", String(MAX_SEED + 1)]) {
    await seed.fill(invalid);
    await dialog.getByRole("button", { name: "Start" }).click();
    assert.notEqual(await seed.evaluate((field) => field.validationMessage), "", `no message for the seed "${invalid}"`);
  }
  await seed.fill(String(MAX_SEED));
  assert.equal(await seed.evaluate((field) => field.validationMessage), "");
  await seed.press("Enter");
  await dialog.waitFor({ state: "detached" });
  await openNewRun(page);
  await soon(() => rows.locator("b").first().innerText(), `5 servers, seed ${MAX_SEED}`);
});

test("Delete selected deletes only the runs that are ticked", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?paused&servers=2&seed=5" });
  for (const servers of [3, 4]) {
    // A run without actions is not kept.
    await command(page, "crash S1");
    await command(page, `raftglass servers=${servers} seed=5`);
    await cluster.until((view) => view.servers.length === servers, `${servers} servers`);
  }
  const { dialog, rows } = await openNewRun(page);
  await dialog.getByRole("checkbox", { name: "Select all" }).check();
  await dialog.getByRole("checkbox", { name: "Select all" }).uncheck();
  await dialog.getByRole("checkbox", { name: /^3 servers/ }).check();
  await deleteSelected(dialog);
  await soon(() => rows.locator("b").allInnerTexts(), ["4 servers, seed 5", "2 servers, seed 5"]);
  assert.equal((await storedRuns(page)).length, 2);
});

/** Saves a run with seed 5 for each of `settings`, and then opens the dialog in a further run. */
async function openWithRuns(t, settings) {
  const opened = await openCluster(t, { query: "?paused&servers=2&seed=1" });
  const { page, cluster } = opened;
  const runs = [];
  for (const line of [...settings.map((setting) => `raftglass servers=5 seed=5 ${setting}`), "raftglass servers=3 seed=1"]) {
    const before = await page.evaluate(() => history.state);
    await command(page, line);
    await soon(() => page.evaluate((before) => history.state !== before, before), true);
    await cluster.drawn();
    await command(page, "crash S1");
    runs.push(await page.evaluate(() => history.state));
  }
  return { ...opened, runs, ...(await openNewRun(page)) };
}

test("runs with one seed are told apart by their options, and deleting one asks first", async (t) => {
  const { page, dialog, rows, runs } = await openWithRuns(t, ["", "local-reads=on", "pre-vote=on noop=off"]);
  const names = () => rows.locator("b").filter({ hasText: "seed 5" }).allInnerTexts();
  await soon(names, ["5 servers, seed 5, noop=off, pre-vote=on", "5 servers, seed 5, unsafe reads", "5 servers, seed 5"]);
  await dialog.getByRole("checkbox", { name: /seed 5, unsafe reads/ }).check();
  await dialog.getByRole("button", { name: "Delete selected" }).dblclick({ position: { x: 4, y: 10 } });
  await dialog.getByRole("alert").filter({ hasText: "This cannot be undone." }).waitFor();
  await page.keyboard.press("Escape");
  await openNewRun(page);
  await dialog.getByRole("textbox", { name: "Seed" }).fill("42");
  await dialog.getByRole("checkbox", { name: /seed 5, unsafe reads/ }).check();
  await dialog.getByRole("button", { name: "Delete selected" }).click();
  await dialog.getByRole("alert").filter({ hasText: "This cannot be undone." }).waitFor();
  // The focus is on *Cancel*.
  await page.keyboard.press("Enter");
  await dialog.getByRole("alert").waitFor({ state: "detached" });
  assert.ok((await storedRuns(page)).includes(runs[1]));
  await deleteSelected(dialog);
  await soon(names, ["5 servers, seed 5, noop=off, pre-vote=on", "5 servers, seed 5"]);
  assert.equal(await dialog.getByRole("textbox", { name: "Seed" }).inputValue(), "42");
});

test("the dialog says that a run is open in another tab", async (t) => {
  const { page, context, url } = await openCluster(t, { query: "?paused&seed=5" });
  await command(page, "crash S1");
  const other = await context.newPage();
  await other.goto(url.replace("seed=5", "seed=6"));
  await new Cluster(other).drawn();
  const { dialog, rows } = await openNewRun(other);
  await dialog.getByRole("checkbox", { name: /seed 5/ }).check();
  await deleteSelected(dialog);
  await dialog.getByRole("alert").filter({ hasText: "it is open in another tab" }).waitFor();
  assert.equal(await rows.count(), 2);
});

test("opening a run that another tab has deleted says so, and leaves the open run", async (t) => {
  const { page, dialog, rows, runs } = await openWithRuns(t, [""]);
  await removeKeys(page, new RegExp(runs[0]));
  await dialog.getByRole("button", { name: "Open the run: 5 servers, seed 5" }).click();
  await dialog.getByRole("alert").filter({ hasText: "it was deleted" }).waitFor();
  assert.deepEqual([await rows.filter({ hasText: "seed 5" }).count(), await page.evaluate(() => history.state)], [0, runs[1]]);
});

test("Back to a deleted run says that it opens a new one", async (t) => {
  const { page } = await openCluster(t, { query: "?seed=5" });
  await command(page, "crash S1");
  const run = await page.evaluate(() => history.state);
  await TASKS.lesson.start(page);
  await removeKeys(page, new RegExp(run));
  await page.goBack();
  await page.getByRole("alert").filter({ hasText: "That run was deleted" }).waitFor();
});

test("after a deletion by keyboard, the focus is on the list's heading", async (t) => {
  const { dialog, rows } = await openWithRuns(t, ["", "local-reads=on"]);
  for (const count of [2, 1]) {
    await dialog.getByRole("checkbox", { name: /seed 5/ }).first().check();
    await dialog.getByRole("button", { name: "Delete selected" }).press("Enter");
    await dialog.getByRole("button", { name: "Delete", exact: true }).press("Enter");
    await soon(() => rows.filter({ hasText: "seed 5" }).count(), count - 1);
    assert.deepEqual(await dialog.locator(":focus").allInnerTexts(), ["Saved in this browser"]);
  }
});
