// The dialog *Navigation and branches*: its jumps, zoom, renaming and comparison.

import assert from "node:assert/strict";
import { test } from "node:test";
import { branchOff } from "../harness/branches.mjs";
import { openCluster, openPlaces, pastOpen } from "../harness/open.mjs";
import { after } from "../harness/scenes.mjs";
import { soon } from "../harness/soon.mjs";
import { command } from "../harness/tasks.mjs";

/**
 * Opens three paused servers at the end of `script`.
 * @param {import("node:test").TestContext} t
 * @param {string} script
 */
async function openAfter(t, script) {
  const opened = await openCluster(t, { query: `${after(`raftglass servers=3 seed=4\n${script}`)}&speed=10` });
  await pastOpen(opened.page);
  const dialog = opened.page.getByRole("dialog", { name: "Navigation and branches" });
  /** @param {string} name */
  const press = (name) => dialog.getByRole("button", { name, exact: true }).click();
  return { ...opened, dialog, press };
}

test("the arrows go to the previous and next event of their kind", async (t) => {
  const script = "elect S1\nwait 100ms\ncrash S2\nwait 50ms\nrestart S2\nwait 50ms\ncut S2 S3\nwait 50ms\ncrash S3\nwait 50ms";
  const { page, cluster, press } = await openAfter(t, script);
  const end = (await cluster.view()).timeUs;
  await openPlaces(page);
  for (const [name, msBeforeEnd] of [
    ["Previous restart", 150], ["Previous crash", 200], ["Next restart", 150],
    ["Next action", 100], ["Next crash", 50], ["Previous action", 100],
  ]) {
    await press(name);
    await soon(async () => [name, (end - (await cluster.view()).timeUs) / 1000], [name, msBeforeEnd]);
  }
  const leader = async () => {
    const { role, commitIndex } = cluster.server(await cluster.view(), "S1");
    return `${role}, commit index ${commitIndex}`;
  };
  await press("Previous election");
  await soon(leader, "leader, commit index 0");
  await press("Next commit");
  await soon(leader, "leader, commit index 1");
});

test("the arrows go to a violation, and to the start of a branch", async (t) => {
  const { page, cluster, press } = await openAfter(t, "elect S1\nwait 100ms\ncrash S2\nwait 50ms\ndisk S2 wipe\nrestart S2");
  const time = async () => (await cluster.view()).timeUs;
  const wiped = await time();
  await openPlaces(page);
  await press("Previous crash");
  await soon(time, wiped - 50_000);
  await press("Next violation");
  await soon(time, wiped);

  await page.keyboard.press("Escape");
  await branchOff(page, 0.01, 3);
  const forked = await time();
  await command(page, "wait 20ms");
  await cluster.until(({ playing, timeUs }) => !playing && timeUs > forked, "the end of the wait");
  await openPlaces(page);
  await press("Previous branch");
  await soon(time, forked);
});

test("the zoom buttons change the range of the timeline", async (t) => {
  const { page, dialog, press } = await openAfter(t, "elect S1\nwait 4s");
  const axis = async () => (await page.locator(".tl-scale text").allTextContents()).join();
  await openPlaces(page);
  const ranges = [await axis()];
  for (const zooms of [1, 2]) {
    await press("Zoom in");
    await soon(async () => ranges.includes(await axis()), false);
    ranges[zooms] = await axis();
  }
  await press("Zoom out");
  await soon(axis, ranges[1]);
  await press("Zoom in");
  await soon(axis, ranges[2]);
  await press("Whole run");
  await soon(axis, ranges[0]);
  assert.ok(await dialog.getByRole("button", { name: "Zoom out" }).isDisabled());
});

test("Save renames a branch, and Cancel and Escape keep its name", async (t) => {
  const { page, dialog, press } = await openAfter(t, "elect S1\nwait 100ms");
  await openPlaces(page);
  const rename = async (oldName, newName) => {
    await press(`Rename ${oldName}`);
    await dialog.getByRole("textbox", { name: "Name of the branch" }).fill(newName);
  };
  await rename("branch 1", "cancelled");
  await press("Cancel");
  await rename("branch 1", "escaped");
  await page.keyboard.press("Escape");
  await rename("branch 1", "saved");
  await press("Save");
  await soon(() => dialog.locator(".tl-tree strong").allInnerTexts(), ["saved"]);
});

test("the comparison shows the branches that its menus name, at the chosen time", async (t) => {
  const { page, cluster, dialog, press } = await openAfter(t, "elect S1\nwait 4s");
  await branchOff(page, 0.5, 2);
  await branchOff(page, 0.1, 1);
  // A branch is compared only up to its end.
  await command(page, "wait 600ms");
  await cluster.until(({ playing }) => !playing, "the end of the wait");
  await openPlaces(page);
  const sides = ["On the left", "On the right"].map((name) => dialog.getByRole("combobox", { name }));
  const chosen = () => Promise.all(sides.map((side) => side.locator("option:checked").textContent()));
  const compared = async () => [...(await dialog.locator(".tl-beside").innerText()).matchAll(/Then in (branch \d)/g)].map(([, name]) => name);
  const shows = (...names) => soon(async () => [await chosen(), await compared()], [names, names]);
  await shows("branch 2", "branch 3");
  for (const names of [["branch 1", "branch 2"], ["branch 1", "branch 3"], ["branch 3", "branch 1"]]) {
    for (const [side, name] of names.entries()) await sides[side].selectOption(name);
    await shows(...names);
  }
  await soon(() => dialog.locator(".tl-first").innerText(), /^S1 runs on the right and is stopped on the left/);

  const times = async () => (await dialog.locator(".tl-compare thead th").allInnerTexts()).slice(1).map(Number.parseFloat);
  const first = await times();
  for (const ms of [20, 100, 500]) {
    await press(`${ms} ms`);
    await soon(async () => (await times()).map((time) => Math.round((time - Math.min(...first)) * 1000)), [ms, ms]);
  }
  await press("first difference");
  await soon(times, first);

  // The second press confirms.
  await press("Delete branch 1");
  await press("Delete branch 1");
  await shows("branch 2", "branch 3");
});

test("the comparison uses a branch's new name", async (t) => {
  const { page, dialog, press } = await openAfter(t, "elect S1\nwait 4s");
  await branchOff(page, 0.5, 2);
  await openPlaces(page);
  await dialog.getByText("Then in branch 1:").waitFor();
  await press("Rename branch 1");
  await dialog.locator("input:focus").fill("calm");
  await press("Save");
  await dialog.getByText("Then in calm:").waitFor();
});

test("Side by side shows the commands of entries that have the same index and term", async (t) => {
  const { page, cluster, dialog, press } = await openAfter(t, 'elect S1\nwait 400ms\npropose S1 "set x 2"\nwait 600ms');
  const { x, y, width } = await page.getByRole("slider", { name: "Position in the run" }).boundingBox();
  await page.mouse.click(x + width * 0.15, y + 38);
  await page.getByText("Viewing the past", { exact: true }).waitFor();
  await command(page, 'propose S1 "set x 9"');
  await command(page, "wait 600ms");
  await cluster.until(({ playing }) => !playing, "the end of the wait");
  await openPlaces(page);
  await press("500 ms");
  await soon(() => dialog.locator(".tl-compare tbody tr").first().locator(".tl-entry").allInnerTexts(), ["1:1", "2:1 x=2", "1:1", "2:1 x=9"]);
});

test("deleting a branch removes the notice whose button leads to it", async (t) => {
  const { page, press } = await openAfter(t, "elect S1\nwait 4s");
  await branchOff(page, 0.5, 2);
  await openPlaces(page);
  await press("Open branch 1");
  const notice = page.locator(".tl-notice", { hasText: "Switched to branch 1" });
  await notice.waitFor();
  await press("Delete branch 2");
  await press("Delete branch 2");
  await page.getByRole("button", { name: "Delete branch 2" }).waitFor({ state: "detached" });
  assert.equal(await notice.count(), 0);
});
