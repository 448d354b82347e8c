// Each item of the context menus changes the cluster as its label says. menus.test.mjs tests how menus open and close.

import assert from "node:assert/strict";
import { test } from "node:test";
import { leaderOf } from "../harness/cluster.mjs";
import { advance } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { after } from "../harness/scenes.mjs";
import { soon } from "../harness/soon.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("../harness/cluster.mjs").Cluster} Cluster */

const STORED = 'elect S1\npropose S1 "set x 5"\nwait 100ms';

/**
 * Opens three paused servers at the end of `script`, with an election timeout that never expires unless `setup` has one.
 * @param {import("node:test").TestContext} t
 * @param {string} script
 * @param {string} setup
 */
async function openAfter(t, script, setup = "election-timeout=60..60s") {
  const opened = await openCluster(t, { query: `${after(`raftglass servers=3 seed=4 ${setup}\n${script}`)}&speed=1` });
  await opened.page.locator(".tl-strip").waitFor();
  return opened;
}

/**
 * Chooses an item in the menu of an element. The event is dispatched, because a message may cover the element.
 * @param {Page} page
 * @param {string} selector
 * @param {string | RegExp} name
 */
async function choose(page, selector, name) {
  await page.locator(selector).first().dispatchEvent("contextmenu");
  await page.getByRole("menuitem", { name, exact: true }).click();
  await page.locator(".menu").waitFor({ state: "detached" });
}

/**
 * Chooses an item in the menu of the server that ends its name, such as "Suspend S2".
 * @param {Page} page
 * @param {string} name
 */
const chooseForServer = (page, name) => choose(page, `[data-server="${name.slice(-2)}"]`, name);

/**
 * Plays for `ms` of virtual time, and returns the paused view.
 * @param {Cluster} cluster
 * @param {number} ms
 */
async function play(cluster, ms) {
  const toggle = () => cluster.frame.locator("body").dispatchEvent("keydown", { key: "k" });
  await toggle();
  await soon(async () => (await cluster.view()).playing, true);
  await advance(cluster.frame, ms, 100);
  await toggle();
  await soon(async () => (await cluster.view()).playing, false);
  return cluster.view();
}

/**
 * Lets the leader append an entry, and returns its last index minus that of S2 after `ms`.
 * @param {Cluster} cluster
 * @param {number} ms
 */
async function lagOfS2(cluster, ms) {
  await cluster.proposeAll(["incr x"]);
  const [leader, follower] = (await play(cluster, ms)).servers;
  return leader.lastIndex - follower.lastIndex;
}

test("the menus of a server and a link cause and repair faults", async (t) => {
  const { page, cluster } = await openAfter(t, STORED);

  await t.test("a suspended or disconnected server misses an entry, and catches up afterwards", async () => {
    for (const [fault, repair] of [["Suspend S2", "Resume S2"], ["Disconnect S2", "Connect S2"]]) {
      await chooseForServer(page, fault);
      assert.equal(await lagOfS2(cluster, 200), 1, fault);
      await chooseForServer(page, repair);
      assert.equal(await lagOfS2(cluster, 200), 0, repair);
    }
  });

  await t.test("a server with a full or failing disk stops at its next write, and catches up after a restart", async () => {
    for (const [fault, ...repairs] of [["Fill disk of S2", "Free disk of S2", "Restart S2"], ["Fail disk of S2", "Restart S2"]]) {
      await chooseForServer(page, fault);
      await lagOfS2(cluster, 200);
      assert.equal(cluster.server(await cluster.view(), "S2").role, "stopped", fault);
      for (const repair of repairs) await chooseForServer(page, repair);
      assert.equal(await lagOfS2(cluster, 200), 0, fault);
    }
  });

  await t.test("a link's menu cuts, slows and heals each direction, and both", async () => {
    const link = '[data-link="S1-S2"] .link-hit';
    const states = async () => (await page.locator(link).textContent()).match(/working|slow|cut/g);
    for (const [name, there, back] of [
      ["Cut S1 → S2", "cut", "working"],
      ["Slow S2 → S1", "cut", "slow"],
      ["Slow S1 → S2", "slow", "slow"],
      ["Cut S2 → S1", "slow", "cut"],
      ["Heal S1 → S2", "working", "cut"],
      ["Slow S1 – S2, both directions", "slow", "slow"],
      ["Heal S2 → S1", "slow", "working"],
      ["Cut S1 – S2, both directions", "cut", "cut"],
      ["Heal S1 – S2, both directions", "working", "working"],
    ]) {
      await choose(page, link, name);
      await soon(async () => [name, ...(await states())], [name, there, back]);
    }
  });

  await t.test("a slow disk delays the commit that needs it, until it has its normal speed", async () => {
    await chooseForServer(page, "Crash S3");
    const commitMs = async () => {
      await cluster.proposeAll(["incr x"]);
      await play(cluster, 400);
      return Number((await cluster.answer()).match(/after ([\d.]+) ms/)[1]);
    };
    await chooseForServer(page, "Slow disk of S2");
    assert.ok((await commitMs()) > 50);
    await chooseForServer(page, "Normal speed for the disk of S2");
    assert.ok((await commitMs()) < 50);
  });

  await t.test("a reboot loses the entry whose fsync was faked, unless fsync was restored", async () => {
    const lastIndex = async () => cluster.server(await cluster.view(), "S2").lastIndex;
    const kept = (await lastIndex()) + 1;
    await chooseForServer(page, "Fake fsync on S2");
    assert.equal(await lagOfS2(cluster, 200), 0);
    await chooseForServer(page, "Restore fsync on S2");
    await chooseForServer(page, "Reboot S2");
    await soon(lastIndex, kept);

    await chooseForServer(page, "Fake fsync on S2");
    assert.equal(await lagOfS2(cluster, 200), 0);
    await chooseForServer(page, "Reboot S2");
    await soon(lastIndex, kept);
  });

  await t.test("Send a command… leads to the field, whose command goes to that server", async () => {
    await chooseForServer(page, "Send a command to S2");
    await page.locator("#command:focus").waitFor();
    await page.keyboard.type("set y 1");
    await page.keyboard.press("Enter");
    await soon(() => cluster.answer(), /^set y 1: .*S2.* not the leader/);
  });
});

test("a server with frozen timers starts no election until they run again", async (t) => {
  const { page, cluster } = await openAfter(t, `${STORED}\nfreeze S3\ncrash S1`, "");
  await chooseForServer(page, "Freeze timers of S2");
  assert.equal(leaderOf(await play(cluster, 600)), undefined);
  await chooseForServer(page, "Unfreeze timers of S2");
  assert.equal(leaderOf(await play(cluster, 600))?.id, "S2");
});

test("a timeout makes a leader send heartbeats, and a follower start an election", async (t) => {
  const { page, cluster } = await openAfter(t, STORED, "election-timeout=60..60s heartbeat=30s");
  const messages = async () => (await cluster.view()).messages.map(({ kind, from, to }) => `${kind} ${from} ${to}`);
  assert.deepEqual(await messages(), []);
  await chooseForServer(page, "Time out (heartbeat) S1");
  await soon(messages, ["AppendEntries S1 S2", "AppendEntries S1 S3"]);
  await chooseForServer(page, "Time out S2");
  assert.equal(leaderOf(await play(cluster, 200))?.id, "S2");
});

test("an entry's menu sends its command again, and shows its server", async (t) => {
  const { page, cluster } = await openAfter(t, 'elect S1\nask c1 "incr n"\nwait 200ms');
  const entry = '[data-log="S2"] .entry[data-index="2"]';
  await choose(page, entry, "Send the command again");
  await cluster.play();
  await cluster.untilStates(["n=2", "n=2", "n=2"]);
  await choose(page, entry, "Show the server's details");
  await cluster.inspected("S2").waitFor();
});

test("a message's menu holds, duplicates and releases it", async (t) => {
  const { page, cluster } = await openAfter(t, `${STORED}\npropose S1 "set x 6"\nwait 4ms`, "election-timeout=60..60s heartbeat=30s");
  const message = '[data-message][data-to="S2"]';
  const lastIndexes = async () => (await play(cluster, 100)).servers.map(({ lastIndex }) => lastIndex);
  await choose(page, message, /^Hold /);
  assert.deepEqual(await lastIndexes(), [3, 2, 3]);
  await choose(page, message, /^Release /);
  await choose(page, message, /^Duplicate /);
  await soon(() => page.locator(message).count(), 2);
  assert.deepEqual(await lastIndexes(), [3, 3, 3]);
});
