// Kept attempts cost little until they are opened, and their list tells them apart.

import assert from "node:assert/strict";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { deleteSelected, openNewRun } from "../harness/branches.mjs";
import { Cluster, storage } from "../harness/cluster.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { storedRuns } from "../harness/storage.mjs";
import { command, press, shows } from "../harness/tasks.mjs";

/** @typedef {import("playwright-core").Page} Page */

const CHALLENGE = { query: "?challenge=elect-s3&speed=10" };
const ATTEMPTS = 200;
/** Maximum number of times that opening a lesson, or deleting all runs, lists the storage's keys. */
const MAX_LISTINGS = 10;

/** @type {(page: Page, line: string) => Promise<void>} */
async function act(page, line) {
  await shows(page, "0 actions so far");
  await new Cluster(page).until(({ playing }) => !playing, "the start of the challenge");
  await command(page, line);
}

function countKeyReads() {
  const { key } = Storage.prototype;
  Object.assign(window, { keyReads: 0 });
  Storage.prototype.key = function (index) {
    Object.assign(window, { keyReads: Reflect.get(window, "keyReads") + 1 });
    return key.call(this, index);
  };
}

test("opening a lesson and deleting runs do not list the keys once per kept attempt", async (t) => {
  const { page } = await openCluster(t, CHALLENGE);
  await act(page, "freeze S2");
  await shows(page, "1 action so far");
  const attempt = Object.entries(await storage(page)).filter(([key]) => key.startsWith("raftglass/1/run-st"));
  await page.evaluate(([attempt, count]) => {
    for (let number = 0; number < count; number++) {
      for (const [key, value] of attempt) localStorage.setItem(key.replace(/run-st\w+/, `run-st${number}`), value);
    }
  }, /** @type {const} */ ([attempt, ATTEMPTS]));
  await page.addInitScript(countKeyReads);
  const assertFewListings = async () => {
    await settled(page);
    const listings = await page.evaluate(() => Reflect.get(window, "keyReads")) / (ATTEMPTS * attempt.length);
    assert.ok(listings <= MAX_LISTINGS, `${listings} listings`);
  };
  await page.goto(new URL("?lesson=split-vote&speed=10", page.url()).href);
  await shows(page, "1 of 7");
  await assertFewListings();

  await page.goto(new URL("?paused", page.url()).href);
  const { dialog } = await openNewRun(page);
  await dialog.getByRole("checkbox", { name: "Select all" }).check();
  await page.evaluate(() => Object.assign(window, { keyReads: 0 }) && undefined);
  await deleteSelected(dialog);
  await soon(async () => (await storedRuns(page)).length, 1);
  await assertFewListings();
});

test("the list numbers attempts, and marks solved ones and copies", async (t) => {
  const { page, cluster, context } = await openCluster(t, CHALLENGE);
  await act(page, "freeze S2");
  await press(page, "Start again");
  await act(page, "timeout S3");
  await cluster.play();
  await shows(page, "Solved with 1 action.");
  const url = new URL("?seed=71&paused", page.url()).href;
  await page.goto(url);
  await cluster.act("S1", "Crash S1");
  const second = await context.newPage();
  await second.goto(url);
  await second.getByRole("button", { name: "Open a copy" }).click();
  await new Cluster(second).drawn();
  const { rows } = await openNewRun(second);
  const names = ["5 servers, seed 71, copy", "5 servers, seed 71", "Challenge: Elect S3 (2)", "Challenge: Elect S3 (1)"];
  assert.deepEqual((await rows.locator("b").allInnerTexts()).toSorted(), names.toSorted());
  assert.deepEqual(await rows.filter({ hasText: "✓ solved" }).locator("b").allInnerTexts(), ["Challenge: Elect S3 (2)"]);
});
