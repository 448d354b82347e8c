// The browser's storage as the servers' disks: edited, lost and forbidden.

import assert from "node:assert/strict";
import { test } from "node:test";
import { startNewRun } from "../harness/branches.mjs";
import { Cluster, storage } from "../harness/cluster.mjs";
import { openCluster, openPage, openTab } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { reload } from "../harness/tasks.mjs";

const FAST = { query: "?speed=10&seed=81" };

/** The key of the last-opened run's cell, by what it ends with. */
async function keyOf(page, ending) {
  const key = Object.keys(await storage(page)).find((key) => key.endsWith(ending));
  assert.ok(key, `no key ends with ${ending}`);
  return key;
}

/** Edits a cell of the storage as somebody would in the browser's storage view, and loads the page again. */
async function editAndReload(page, cluster, ending, edit) {
  await cluster.stop();
  const key = await keyOf(page, ending);
  const before = (await storage(page))[key];
  const after = edit(before);
  assert.notEqual(after, before, "nothing was edited");
  await page.evaluate(([key, text]) => text === null ? localStorage.removeItem(key) : localStorage.setItem(key, text), [key, after]);
  await reload(page);
  await cluster.drawn();
}

/** Opens a cluster with a committed entry, corrupts a follower's disk, and loads the page again. */
async function corrupted(t, options) {
  const opened = await openCluster(t, { ...FAST, ...options });
  const { page, cluster } = opened;
  await cluster.commit("set x 5");
  await editAndReload(page, cluster, "/S2/state", (text) => text.replace("set x 5", "set x 6"));
  return opened;
}

test("an edited disk is noticed: its server refuses to start and says why, the others run", async (t) => {
  const { page, cluster } = await corrupted(t, { panels: true });
  const { servers } = await cluster.view();
  assert.deepEqual(servers.filter(({ role }) => role === "stopped").map(({ id }) => id), ["S2"]);
  await page.getByText(/changed/i).first().waitFor();
  await cluster.inspect("S2");
  const inspector = page.getByRole("region", { name: "Inspector" });
  await soon(() => inspector.innerText(), /state.*line \d+|line \d+.*state/i);
  await cluster.play();
  await cluster.commit("set y 1");
  assert.equal(cluster.server(await cluster.view(), "S2").role, "stopped");
  await cluster.act("S2", "Restart S2");
  assert.equal(cluster.server(await cluster.view(), "S2").role, "stopped", "it starts with what nobody wrote");
});

for (const remedy of ["Repair", "Wipe"]) {
  test(`a corrupt disk can be mended: ${remedy.toLowerCase()}`, async (t) => {
    const { cluster } = await corrupted(t);
    await cluster.act("S2", `${remedy} disk of S2`);
    await cluster.act("S2", "Restart S2");
    await cluster.until((view) => cluster.server(view, "S2").role !== "stopped", "S2 to run");
    await cluster.play();
    await cluster.commit("set y 1");
    await soon(async () => (await cluster.states())[1].replace(/\s+/g, " "), "x=5 y=1");
  });
}

test("a cell that is gone is noticed too", async (t) => {
  const { page, cluster } = await openCluster(t, { ...FAST, panels: true });
  await cluster.leader();
  await cluster.proposeAll(Array.from({ length: 70 }, (_, number) => `set x ${number + 1}`));
  await cluster.commit("set x 71");
  await editAndReload(page, cluster, "/S4/log/1", () => null);
  assert.equal(cluster.server(await cluster.view(), "S4").role, "stopped");
  await cluster.inspect("S4");
  await soon(() => page.getByRole("region", { name: "Inspector" }).innerText(), /log\/1/);
});

test("an unreadable header is not overwritten, and the disks can still be gone on from", async (t) => {
  const { page, cluster } = await openCluster(t, FAST);
  await cluster.commit("set x 5");
  await cluster.stop();
  const key = await keyOf(page, "/header");
  await page.evaluate((key) => localStorage.setItem(key, "nonsense"), key);
  await reload(page);
  const [choice] = await Promise.all([
    page.getByRole("button", { name: /disks/i }).first(),
    page.getByRole("button", { name: /disks/i }).first().waitFor(),
  ]);
  assert.equal((await storage(page))[key], "nonsense");
  await choice.click();
  await cluster.commit("get x");
  await cluster.untilStates(Array(5).fill("x=5"));
  assert.equal((await storage(page))[key], "nonsense");
});

/** Multiplies the position in the stored run's header by `factor`, and loads the page again. */
async function lengthen(page, cluster, factor) {
  await cluster.commit("set x 5");
  await cluster.stop();
  const header = await keyOf(page, "/header");
  const text = (await storage(page))[header].replace(/@(\d+) #(\d+)/, (_, at, events) => `@${at * factor} #${events * factor}`);
  await page.evaluate(([key, value]) => localStorage.setItem(key, value), [header, text]);
  await page.reload();
  return async () => assert.equal((await storage(page))[header], text);
}

test("a long replay can be stopped, tried again, or left for a new run", async (t) => {
  const { page, cluster } = await openCluster(t, FAST);
  const isUnchanged = await lengthen(page, cluster, 50_000);
  await cluster.button("Stop").click();
  await cluster.button("Try again").click();
  await page.getByRole("progressbar", { name: "Replaying the run…" }).waitFor();
  await cluster.button("Stop").click();
  await page.getByRole("heading", { name: "The replay was stopped" }).waitFor();
  await startNewRun(page, 1001);
  await isUnchanged();
});

test("a run beyond the event limit is replayed only on request, and its disks can be recovered", async (t) => {
  const { page, cluster } = await openCluster(t, FAST);
  const isUnchanged = await lengthen(page, cluster, 1_000_000);
  await page.getByText(/more than the limit of 50\s000\s000/).waitFor();
  await cluster.button("Replay anyway").click();
  await cluster.button("Stop").click();
  await page.reload();
  await cluster.button("Recover from disks").click();
  await cluster.untilStates(Array(5).fill("x=5"));
  await isUnchanged();
});

test("in a frame without storage the cluster runs from memory, and says that a reload will not survive", async (t) => {
  const hostPage = {
    headers: { "content-type": "text/html", "content-security-policy": "" },
    body: '<link rel="icon" href="data:,"><iframe sandbox="allow-scripts" width="800" height="580" src="index.html?speed=10&seed=82"></iframe>',
  };
  const { page } = await openPage(t, {
    query: "host.html",
    headers: { "access-control-allow-origin": "*" },
    respondInstead: (file) => file === "host.html" && hostPage,
    ready: null,
  });
  const frame = await (await page.waitForSelector("iframe")).contentFrame();
  await frame.waitForSelector("[data-time-us]");
  const cluster = new Cluster(frame);
  await cluster.commit("set x 5");
  await cluster.untilStates(Array(5).fill("x=5"));
  await frame.getByText(/storage is blocked.*a reload starts a new run/).waitFor();
});

test("an embedded cluster does not touch the storage's other runs", async (t) => {
  const { page, context, cluster, url } = await openCluster(t, FAST);
  await cluster.commit("set x 5");
  await cluster.stop();
  const before = await storage(page);
  const embedded = await openTab(context, `${url}&embed&panels=details;logs`);
  await new Cluster(embedded).commit("set x 6");
  const after = await storage(page);
  for (const key of Object.keys(before)) assert.equal(after[key], before[key], key);
});
