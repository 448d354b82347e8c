// The seed field of the *New run* dialog, and the choice of saved runs to delete. runs.test.mjs tests the other fields.

import assert from "node:assert/strict";
import { test } from "node:test";
import { openNewRun } from "../harness/branches.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { storedRuns } from "../harness/storage.mjs";
import { command } from "../harness/tasks.mjs";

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
  await dialog.getByRole("button", { name: "Delete selected" }).click();
  await soon(() => rows.locator("b").allInnerTexts(), ["4 servers, seed 5", "2 servers, seed 5"]);
  assert.equal((await storedRuns(page)).length, 2);
});
