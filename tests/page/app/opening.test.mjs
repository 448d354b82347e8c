// Two things that are opened at once: the last one chosen is there in the end, as it was asked for, and nothing is left of the
// others.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { rendered } from "../harness/activity.mjs";
import { Cluster, storage } from "../harness/cluster.mjs";
import { dropFile } from "../harness/drop.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { trackLoads } from "../harness/loads.mjs";
import { bootState, openCluster, speak } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { reload } from "../harness/tasks.mjs";

/** A link to a run, as one gets it. */
const SHARED = new URL("../../fixtures/links/a_hundred_actions.link", import.meta.url);

/** The names of the runs that the browser keeps. */
async function runs(page) {
  const keys = Object.keys(await storage(page));
  return [...new Set(keys.map((key) => key.match(/^raftglass\/1\/([^/]+)\//)?.[1]).filter(Boolean))];
}

/** Releases the delayed lock request, and waits until the page has received the lock and rendered the result. */
async function grantSlowLock(page) {
  await page.evaluate(() => globalThis.letGo());
  await page.waitForFunction(() => globalThis.slowLockGranted);
  await rendered(page);
}

/** A server's files that fit are sent once `letGo()` is called. */
function late(pattern) {
  let letGo;
  const going = new Promise((done) => { letGo = done; });
  return { letGo, respondInstead: async (file) => { if (pattern.test(file)) await going; } };
}

/** Runs in the page before its scripts: the lock of a run whose name is in `slow` is given when `letGo()` is called. */
function slowLocks() {
  globalThis.slow = new Set();
  const going = new Promise((done) => { globalThis.letGo = done; });
  const { locks } = navigator;
  const request = locks.request.bind(locks);
  locks.request = async (name, ...more) => {
    if (!globalThis.slow.has(name.replace("raftglass/", ""))) return request(name, ...more);
    await going;
    const granted = more.pop();
    return request(name, ...more, (lock) => {
      globalThis.slowLockGranted = true;
      return granted(lock);
    });
  };
}

/** Runs in an open page: each lock from now on is given when `letGo()` is called. */
function lateLocks() {
  const going = new Promise((done) => { globalThis.letGo = done; });
  const { locks } = navigator;
  const request = locks.request.bind(locks);
  locks.request = async (...asked) => {
    await going;
    return request(...asked);
  };
}

/** Opens the page with saved runs of 3 and 4 servers beside the one of 5 that is open; the first opens slowly. */
async function openWithSaved(t) {
  const before = (page) => page.addInitScript(slowLocks);
  const opened = await openCluster(t, { query: "?paused&servers=3&seed=31", before });
  const { page, url, cluster } = opened;
  // One to which nothing was done would not be kept.
  const touch = async () => {
    await page.keyboard.press("1");
    await page.keyboard.press("c");
    await cluster.until((view) => cluster.server(view, "S1").role === "stopped", "S1 to stop");
  };
  await touch();
  const [slow] = await runs(page);
  for (const servers of [4, 5]) {
    await page.goto(url.replace("servers=3", `servers=${servers}`));
    await bootState(page, "running");
    await cluster.until((view) => view.servers.length === servers, `${servers} servers`);
    await touch();
  }
  await page.evaluate((run) => globalThis.slow.add(run), slow);
  return { ...opened, slow };
}

/** Opens the choice of a run by its key, which works while no run is open, too. */
async function chooseRun(page) {
  // Not what is typed into a field.
  await page.evaluate(() => document.activeElement?.blur());
  await page.keyboard.press("n");
}

async function openSaved(page, run) {
  await chooseRun(page);
  await page.getByRole("button", { name: `Open the run: ${run}` }).click();
}

async function beginNew(page, servers) {
  await chooseRun(page);
  const dialog = page.getByRole("dialog", { name: "New run" });
  await dialog.getByRole("combobox", { name: "Servers" }).selectOption(String(servers));
  await dialog.getByRole("button", { name: "Start" }).click();
}

/** The run that the next visit opens. */
const last = async (page) => (await storage(page))["raftglass/last"];

test("a new run stays that is begun while a saved one opens", async (t) => {
  const { page, cluster, slow } = await openWithSaved(t);
  await openSaved(page, "3 servers");
  await beginNew(page, 6);
  await cluster.until(({ servers }) => servers.length === 6, "the new run");
  await grantSlowLock(page);
  assert.equal((await cluster.view()).servers.length, 6);
  assert.notEqual(await last(page), slow);
  assert.equal((await runs(page)).length, 4);
});

test("of two saved runs chosen one after the other the second stays, however long the first takes", async (t) => {
  const { page, cluster, slow } = await openWithSaved(t);
  await openSaved(page, "3 servers");
  await openSaved(page, "4 servers");
  await cluster.until(({ servers }) => servers.length === 4, "the second run");
  await grantSlowLock(page);
  assert.equal((await cluster.view()).servers.length, 4);
  assert.notEqual(await last(page), slow);
  // The first one is free, and opens when it is asked for.
  await openSaved(page, "3 servers");
  await cluster.until(({ servers }) => servers.length === 3, "the first run");
});

const lesson = (page) => page.getByRole("region", { name: "Notes of the script" });
const card = (page, name) => page.getByRole("dialog", { name: "Learn" }).getByRole("listitem").getByRole("button", { name });

test("a lesson's card clicked twice opens that lesson, once", async (t) => {
  const { page } = await openCluster(t, { query: "?learn" });
  const before = (await runs(page)).length;
  const loaded = await trackLoads(page);
  await card(page, "The first election").dblclick();
  await advanceUntil(lesson(page).getByText("These five servers are followers in term 0"));
  await loaded();
  assert.equal(await lesson(page).getByText("These five servers are followers in term 0").count(), 1);
  assert.equal((await runs(page)).length, before + 1);
});

test("of two lessons the one clicked last opens, on a line on which the first comes later", async (t) => {
  const { respondInstead, letGo } = late(/first-election.raft$/);
  const { page } = await openCluster(t, { query: "?learn", respondInstead });
  const before = (await runs(page)).length;
  const loaded = await trackLoads(page);
  await card(page, "The first election").click();
  await card(page, "A split vote").click();
  await advanceUntil(lesson(page).getByText("A split vote"));
  letGo();
  await loaded();
  assert.equal(await lesson(page).getByText("A split vote").count(), 1);
  assert.equal((await runs(page)).length, before + 1);
});

test("a link that is opened while a lesson comes on a slow line takes its place", async (t) => {
  const { respondInstead, letGo } = late(/first-election.raft$/);
  const { page } = await openCluster(t, { query: "?learn", respondInstead });
  const loaded = await trackLoads(page);
  await card(page, "The first election").click();
  await page.evaluate((hash) => { location.hash = hash; }, (await readFile(SHARED, "utf8")).trim());
  const arrived = page.getByText("This is a shared run.");
  await arrived.waitFor();
  letGo();
  await loaded();
  assert.ok(await arrived.isVisible());
  assert.equal(await lesson(page).getByText("The first election").count(), 0);
});

const RESET = (servers, who) => `raftglass servers=${servers} seed=${servers}\nelect S1\npropose S1 "set who ${who}"\nwait until all key who ${who}`;

test("of two resets of a host in one go the second is done, and the first is told so at once", async (t) => {
  const { page, frameOf } = await openHost(t, { body: `<raft-glass id="one" persist="named" speed="10" loading="eager"></raft-glass>` });
  const glass = page.locator("#one");
  await glass.evaluate((element) => element.state());
  const frame = await frameOf("#one");
  await frame.evaluate(lateLocks);
  const first = await glass.evaluate(async (element, scripts) => {
    const [one, two] = scripts.map((script) => element.reset(script));
    globalThis.second = two;
    return one.then(({ servers }) => `${servers} servers`, ({ message }) => message);
  }, [RESET(3, "a"), RESET(4, "b")]);
  assert.match(first, /superseded by another reset/);
  await frame.evaluate(() => globalThis.letGo());
  assert.equal((await page.evaluate(() => globalThis.second)).servers, 4);
  await new Cluster(frame).untilStates(Array(4).fill("who=b"));
});

test("of two resets in one go without a place in the storage, the second is done", async (t) => {
  const { page, frameOf } = await openHost(t, { body: `<raft-glass id="one" persist="none" speed="10" loading="eager"></raft-glass>` });
  const told = await page.locator("#one").evaluate(async (glass, scripts) => {
    await glass.state();
    const came = await Promise.allSettled(scripts.map((script) => glass.reset(script)));
    return came.map(({ reason, value }) => reason?.message ?? value.servers);
  }, [RESET(3, "a"), RESET(4, "b")]);
  // The first run opens at once, so it may be there before the second call is heard.
  if (told[0] !== 3) assert.match(String(told[0]), /superseded by another reset/);
  assert.equal(told[1], 4);
  await new Cluster(await frameOf("#one")).untilStates(Array(4).fill("who=b"));
});

test("a challenge's file that comes when another run is open leaves that one alone", async (t) => {
  let slow = false;
  const { respondInstead, letGo } = late(/elect-s3.raft$/);
  const { page, cluster } = await openCluster(t, {
    query: "?speed=10&servers=3&seed=41", respondInstead: (file) => slow && respondInstead(file),
  });
  await cluster.commit("set x 5");
  await page.locator(".head").getByRole("button", { name: "Learn", exact: true }).click();
  await page.getByRole("button", { name: "Challenges", exact: true }).click();
  await page.getByRole("button", { name: "Elect S3 Easy" }).click();
  const challenge = page.getByRole("region", { name: "Challenges" });
  await advanceUntil(challenge.getByText("0 actions so far"));
  await openSaved(page, "3 servers");
  await cluster.until(({ servers }) => servers.length === 3, "the run before");
  const loaded = await trackLoads(page);
  slow = true;
  await openSaved(page, "Challenge: Elect S3");
  const dialog = page.getByRole("dialog", { name: "New run" });
  await dialog.getByRole("combobox", { name: "Servers" }).selectOption("4");
  await dialog.getByRole("button", { name: "Start" }).click();
  const { timeUs } = await cluster.until(({ servers }) => servers.length === 4, "the new run");
  letGo();
  await loaded();
  assert.equal(await challenge.count(), 0);
  assert.equal(await page.getByText(/^Undone/).count(), 0);
  await cluster.until((view) => view.playing && view.timeUs > timeUs, "the run to go on");
});

test("a script dropped on a run leaves speed and panels as they are", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?seed=51&speed=1/50", panels: true });
  await cluster.leader();
  await page.getByRole("button", { name: "Clients", exact: true }).waitFor();
  const before = await cluster.view();
  await page.keyboard.press("-");
  const { speed } = await cluster.until((view) => view.speed < before.speed, "a slower pace");
  await page.getByRole("button", { name: "Panels", exact: true }).click();
  await page.getByRole("dialog", { name: "Panels" }).getByRole("radiogroup", { name: "Clients" }).getByRole("radio", { name: "Hidden" }).check();
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Clients", exact: true }).waitFor({ state: "detached" });
  await dropFile(page, "raftglass servers=3 seed=2\nelect S2\n");
  const after = await cluster.until(({ servers }) => servers.length === 3, "the script's run");
  assert.equal(after.speed, speed);
  assert.equal(await page.getByRole("button", { name: "Clients", exact: true }).count(), 0);
});

test("of two languages the one chosen last is spoken", async (t) => {
  const { respondInstead, letGo } = late(/^split_chinese/);
  const { page } = await openCluster(t, { query: "?paused", respondInstead });
  const loaded = await trackLoads(page);
  await speak(page, "zh-Hans");
  await speak(page, "en");
  letGo();
  await loaded();
  assert.equal(await page.evaluate(() => document.documentElement.lang), "en");
  assert.equal((await storage(page))["raftglass/preference/language"], "en");
});

test("after a new run on a page whose address names a seed, a reload opens the new run", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?speed=10&servers=5&seed=42" });
  await cluster.commit("set x 1");
  await beginNew(page, 3);
  await cluster.until(({ servers }) => servers.length === 3, "the new run");
  await cluster.commit("set mine 7");
  await cluster.untilStates(Array(3).fill("mine=7"));
  await reload(page);
  await cluster.until(({ servers }) => servers.length === 3, "the same run");
  await cluster.untilStates(Array(3).fill("mine=7"));
  assert.equal((await runs(page)).length, 2);
});

test("an address with a seed opens no leftover of a lesson", async (t) => {
  const { page, cluster, url } = await openCluster(t, { query: "?learn&speed=10" });
  await card(page, "A split vote").click();
  await advanceUntil(lesson(page).getByText("1 of 7", { exact: true }));
  const { servers } = await cluster.view();
  const before = await runs(page);
  await page.goto(url.replace("?learn", `?servers=${servers.length}&seed=1`));
  await bootState(page, "running");
  await cluster.commit("set x 1");
  assert.ok((await runs(page)).some((run) => !before.includes(run)));
});

test("a lesson goes on where it was after a reload, in one run, and the next run is not told of it", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?speed=10&servers=5&seed=10" });
  await cluster.leader();
  await page.locator(".head").getByRole("button", { name: "Learn", exact: true }).click();
  await card(page, "A split vote").click();
  const step = (number) => advanceUntil(lesson(page).locator(".lesson-card:not(.passing)").getByText(new RegExp(`^${number} of \\d+$`)));
  await step(1);
  await lesson(page).getByRole("button", { name: "Next", exact: true }).click();
  await step(2);
  const { timeUs, digest } = await cluster.view();
  const before = (await runs(page)).length;
  await reload(page);
  await step(2);
  const again = await cluster.view();
  assert.deepEqual([again.timeUs, again.digest], [timeUs, digest]);
  await soon(async () => (await runs(page)).length, before);
});

test("what is said of how a run was opened goes with it", async (t) => {
  const { context, cluster, url } = await openCluster(t, { query: "?speed=10&seed=61" });
  await cluster.leader();
  const page = await context.newPage();
  await page.goto(url);
  await page.getByRole("button", { name: "Open a copy" }).click();
  const notice = page.getByRole("alert").filter({ hasText: "This is a copy" });
  await notice.waitFor();
  await beginNew(page, 3);
  await new Cluster(page).until(({ servers }) => servers.length === 3, "the new run");
  assert.equal(await notice.count(), 0);
});

test("a second figure with the same id does not blame another tab", async (t) => {
  const figure = (place) => `<div id="${place}"><raft-glass id="same" persist="named" loading="eager"></raft-glass></div>`;
  const { page } = await openHost(t, { body: figure("one") + figure("two") });
  const texts = () => Promise.all(page.frames().map((frame) => frame.locator("main.waiting").allInnerTexts()));
  await soon(async () => (await texts()).flat().some((text) => text.includes("the other figure with the same id")), true);
});
