// Keys that are removed from localStorage while a run is open, and the visits after that.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Cluster, storage } from "../harness/cluster.mjs";
import { advance, advanceUntil } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { after } from "../harness/scenes.mjs";
import { card, openStage } from "../harness/stage.mjs";
import { clearedBanner, removeKeys, storedRuns } from "../harness/storage.mjs";

const SCRIPT = 'raftglass servers=3\nelect S1\npropose S1 "set x 3"\npropose S1 "incr x"\nwait 200ms\n';
const FIGURE = `<raft-glass id="glass" persist="named" loading="eager" speed="1" at="end"><script type="text/plain">${SCRIPT}</script></raft-glass>`;

const clear = (page) => page.evaluate(() => localStorage.clear());
const says = (page, text) => advanceUntil(page.locator(".narration", { hasText: text }));
const showsValue = (frame, value) => advanceUntil(frame.locator(".stored", { hasText: `x = ${value}` }).nth(2));

/** Leaves the page, changes the storage, and returns. */
async function revisit(page, change) {
  const url = page.url();
  await page.goto(new URL("recover.js", url).href);
  await change();
  await page.goto(url);
}

test("a cleared storage is reported, and the run survives a reload only if it is saved again", async (t) => {
  const { page, cluster } = await openStage(t, "?servers=3&seed=4&speed=2");
  await cluster.commit("set x 4");
  await clear(page);
  await advanceUntil(clearedBanner(page));
  await cluster.commit("set x 5");
  assert.deepEqual([await storedRuns(page), await page.getByText("page reloads").count()], [[], 0]);
  await cluster.button("Save again").click();
  await clearedBanner(page).waitFor({ state: "detached" });
  await page.reload();
  await cluster.untilStates(Array(3).fill("x=5"));

  await cluster.stop();
  await clear(page);
  await page.reload();
  assert.deepEqual((await cluster.drawn()).servers.map(({ lastIndex }) => lastIndex), [0, 0, 0]);
});

test("a removed record is written again, and a removed disk has its story", async (t) => {
  const { page, cluster } = await openStage(t, after(SCRIPT));
  await removeKeys(page, /\/(record|header)/);
  await cluster.play();
  await page.getByText("has been saved again").waitFor();
  await removeKeys(page, /\/S2\//);
  await says(page, "S2 refuses to start: its disk is missing.");
  await page.reload();
  await cluster.play();
  await advance(page, 15_000, 100);
  await says(page, "x is 4 again on S1 and S3");

  const notice = page.getByText("S2 cannot start");
  await notice.waitFor();
  await cluster.button("Disk of S2").click();
  await card(page).getByRole("button", { name: "Wipe disk of S2" }).waitFor();
  assert.doesNotMatch(await card(page).innerText(), /Repair/);
  await cluster.button("Wipe disk of S2").click();
  await notice.waitFor({ state: "detached" });
});

test("the damaged cell is marked, and the notice of an undo names the edit", async (t) => {
  const { page, cluster } = await openStage(t, after(`${SCRIPT}crash S2`));
  await cluster.button("Disk of S2").click();
  await cluster.button("Damage line 8 of state").click();
  await says(page, "Entry 2 on S2’s disk is damaged.");
  assert.equal(await page.locator("#entry-S2-2.damaged .entry-command").textContent(), "?");
  assert.equal(await card(page).locator("li:visible").count(), 5);
  await card(page).locator(".disk-keys summary").click();
  assert.equal(await card(page).locator("li:visible").count(), 9);
  await page.keyboard.press("Control+z");
  await page.getByText("Undone: the edit of S2’s disk.").waitFor();
  assert.equal(await page.locator(".entry.damaged").count(), 0);
});

test("a saved figure reports that it is unsaved, and then starts its script", async (t) => {
  const { page, frameOf } = await openHost(t, { body: FIGURE });
  const isSaved = () => page.evaluate(async () => (await document.getElementById("glass").state()).saved);
  await showsValue(await frameOf("#glass"), 4);
  await new Cluster(await frameOf("#glass")).commit("set x 7");
  await page.reload();
  await showsValue(await frameOf("#glass"), 7);
  assert.equal(await isSaved(), true);
  await clear(page);
  assert.equal(await isSaved(), false);
  await page.reload();
  await showsValue(await frameOf("#glass"), 4);
  assert.equal(await isSaved(), true);
});

for (const [left, removed, buttons, value] of [
  ["its header", /\/(?!header$)[^/]+$/, [], 4],
  ["its header and its disks", /\/record\//, ["Recover from disks", "New run"], 7],
  ["a part of its record", /\/S\d\//, ["New run"], 4],
]) {
  test(`a figure of which only ${left} is left has a way out that lasts`, async (t) => {
    const { page, frameOf } = await openHost(t, { body: FIGURE });
    await showsValue(await frameOf("#glass"), 4);
    await new Cluster(await frameOf("#glass")).commit("set x 7");
    await revisit(page, async () => {
      await removeKeys(page, removed);
      const [key, record] = Object.entries(await storage(page)).find(([key]) => key.endsWith("/record/1")) ?? [];
      if (key) await page.evaluate((item) => localStorage.setItem(...item), [key, record.split("\n")[0]]);
    });
    const frame = await frameOf("#glass");
    if (buttons.length > 0) {
      await frame.getByText("The saved run cannot be read").waitFor();
      assert.deepEqual(await frame.locator("main button").allInnerTexts(), buttons);
      await frame.getByRole("button", { name: buttons[0] }).click();
    }
    await showsValue(frame, value);
    assert.equal((await storedRuns(page)).length, buttons.length > 0 ? 2 : 1);
    await page.reload();
    await showsValue(await frameOf("#glass"), value);
  });
}
