// Runs: each has a namespace of its own, one tab writes it, old ones can be deleted.

import assert from "node:assert/strict";
import { test } from "node:test";
import { deleteSelected, openNewRun } from "../harness/branches.mjs";
import { Cluster, storage } from "../harness/cluster.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { bootState, openCluster, openTab } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { storedRuns as runs } from "../harness/storage.mjs";

const FAST = { query: "?speed=10&seed=91" };

test("a second tab of the same run is told, offered a copy or a view, and writes nothing", async (t) => {
  const { page, context, cluster, url } = await openCluster(t, FAST);
  await cluster.commit("set x 5");
  await cluster.stop();
  const before = await storage(page);
  const second = await openTab(context, url);
  await second.getByText(/another tab/i).first().waitFor();
  await second.getByRole("button", { name: /copy/i }).first().waitFor();
  await second.getByRole("button", { name: /view|look/i }).first().click();
  const view = new Cluster(second);
  await view.until(({ servers }) => servers.every(({ lastIndex }) => lastIndex >= 2), "the run as it was saved");
  await view.play();
  await view.commit("set x 6");
  await second.reload();
  await second.getByText(/another tab/i).first().waitFor();
  assert.deepEqual(await storage(page), before);
});

test("a copy is a run of its own", async (t) => {
  const { page, context, cluster, url } = await openCluster(t, FAST);
  await cluster.commit("set x 5");
  await cluster.stop();
  const [original] = await runs(page);
  const before = await storage(page);
  const second = await openTab(context, url);
  await second.getByRole("button", { name: /copy/i }).first().click();
  const copy = new Cluster(second);
  await copy.play();
  await copy.commit("set x 6");
  const after = await storage(page);
  for (const key of Object.keys(before).filter((key) => key.startsWith(`raftglass/1/${original}/`))) {
    assert.equal(after[key], before[key], key);
  }
  assert.equal((await runs(page)).length, 2);
});

test("a tab that is closed gives the run back", async (t) => {
  const { page, context, cluster, url } = await openCluster(t, FAST);
  const index = await cluster.commit("set x 5");
  await page.close();
  const next = await openTab(context, url);
  const again = new Cluster(next);
  await again.until(({ servers }) => servers.every(({ lastIndex }) => lastIndex >= index), "the same run");
  assert.equal(await next.getByText(/another tab/i).count(), 0);
});

test("a new run has pre-vote and check-quorum only if they are switched on", async (t) => {
  const { page } = await openCluster(t, FAST);
  for (const [seed, switches] of [[11, ["Pre-vote"]], [12, ["Check-quorum"]], [13, []]]) {
    const { dialog } = await openNewRun(page);
    assert.equal(await dialog.getByRole("checkbox", { name: /^(Pre-vote|Check-quorum)/, checked: false }).count(), 2);
    for (const name of switches) await dialog.getByRole("checkbox", { name }).check();
    await dialog.getByRole("textbox", { name: "Seed" }).fill(String(seed));
    await dialog.getByRole("button", { name: "Start" }).click();
    const switchedOn = async () => {
      const headers = Object.entries(await storage(page)).filter(([key]) => key.endsWith("/header"));
      const header = headers.map(([, text]) => text).find((text) => text.includes(`seed=${seed} `));
      return header && ["Pre-vote", "Check-quorum"].filter((name) => header.includes(`${name.toLowerCase()}=on`)).join();
    };
    await soon(switchedOn, switches.join());
    await dialog.waitFor({ state: "detached" });
  }
});

test("another number of servers is a new run, and leaves the old one alone", async (t) => {
  const { page, cluster, url } = await openCluster(t, FAST);
  await cluster.commit("set x 5");
  await cluster.stop();
  const [old] = await runs(page);
  const ofOld = async () => Object.fromEntries(Object.entries(await storage(page)).filter(([key]) => key.includes(`/${old}/S`)));
  const before = await ofOld();
  await page.goto(`${url}&servers=3`);
  await bootState(page, "running");
  const three = await cluster.until(({ servers }) => servers.length === 3, "three servers");
  assert.ok(three.servers.every(({ lastIndex }) => lastIndex <= 1));
  assert.deepEqual(await ofOld(), before);
  assert.equal((await runs(page)).length, 2);
});

test("a new run is begun by the dialog, from the seed that it was given", async (t) => {
  const { page, cluster } = await openCluster(t, { ...FAST, panels: true });
  await cluster.commit("set x 5");
  await cluster.button("New run").click();
  const dialog = page.getByRole("dialog", { name: "New run" });
  await dialog.getByRole("combobox", { name: "Servers" }).selectOption("7");
  await dialog.getByRole("textbox", { name: "Seed" }).fill("4711");
  // What was typed stays while the cluster runs on behind the dialog.
  const { timeUs } = await cluster.view();
  await cluster.until((view) => view.timeUs > timeUs + 2_000_000, "two seconds more");
  await dialog.getByRole("button", { name: "Start" }).click();
  await cluster.until(({ servers }) => servers.length === 7, "seven servers");
  await page.getByText("7 servers, seed 4711").first().waitFor();
  await soon(async () => (await runs(page)).length, 2);
});

test("old runs are listed by what they are and deleted together, the open one is not; what nobody has touched is not kept", async (t) => {
  const { page, cluster, url } = await openCluster(t, FAST);
  await cluster.commit("set x 5");
  const visit = async (query, servers) => {
    await page.goto(url.replace(/\?.*/, query));
    await bootState(page, "running");
    await cluster.until((view) => view.servers.length === servers, `${servers} servers`);
  };
  // Two that are not listed: one to which nothing was done, and an exam question, which is kept only for Back.
  await visit("?speed=10&servers=4&seed=92", 4);
  await visit("?practice=elected-1-643975", 5);
  await advanceUntil(page.getByRole("region", { name: "Practice" }));
  await visit("?lesson=one-entry", 3);
  await advanceUntil(page.locator(".lesson-card"));
  await visit("?speed=10&servers=3&seed=93", 3);
  await cluster.button("New run").click();
  const dialog = page.getByRole("dialog", { name: "New run" });
  const listed = dialog.locator(".runs li");
  await soon(() => listed.locator("b").allInnerTexts(), ["3 servers, seed 93", "Lesson: The life of an entry", "5 servers, seed 91"]);
  assert.match(await listed.first().innerText(), /last used .*\d:\d\d/);
  await soon(async () => (await runs(page)).length, 4);
  await dialog.getByRole("checkbox", { name: "Select all" }).check();
  await deleteSelected(dialog);
  await soon(() => listed.locator("b").allInnerTexts(), ["3 servers, seed 93"]);
  assert.equal((await runs(page)).length, 2);
});
