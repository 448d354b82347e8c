// Each page command of the palette has the effect that its name promises. palette.test.mjs tests typing and searching.

import assert from "node:assert/strict";
import { test } from "node:test";
import { rendered } from "../harness/activity.mjs";
import { leaderOf } from "../harness/cluster.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openCluster, pastOpen } from "../harness/open.mjs";
import { after } from "../harness/scenes.mjs";
import { soon } from "../harness/soon.mjs";
import { shows } from "../harness/tasks.mjs";

/** @typedef {import("playwright-core").Page} Page */

const LED = `${after('raftglass servers=3 seed=4\nelect S1\npropose S1 "set x 5"\nwait 100ms')}&speed=1`;

/**
 * Types the name of a command into the palette, and clicks its row.
 * @param {Page} page
 * @param {string} name
 */
async function choose(page, name) {
  await page.keyboard.press("Control+k");
  const field = page.locator("dialog [role=combobox]");
  await field.fill(name);
  // The list reuses its elements, so a row that is found too early turns into another one.
  await rendered(page);
  await page.locator(".pal-page").getByText(name, { exact: true }).click();
  await page.locator(".pal").waitFor({ state: "detached" });
}

test("the commands of the bar act on the cluster, and are undone and redone", async (t) => {
  const { page, cluster } = await openCluster(t, { query: LED });
  const roleOfS1 = async () => cluster.server(await cluster.view(), "S1").role;
  await choose(page, "Play");
  await choose(page, "Read");
  await cluster.answered(/^get x: .*5/);
  await choose(page, "Send a command");
  await cluster.answered(/^set x \d+: .*index 3 after/);
  await cluster.stop();

  for (const [name, role] of [["Crash the leader", "stopped"], ["Undo the last action", "leader"], ["Redo", "stopped"], ["Restart S1", "follower"]]) {
    await choose(page, name);
    await soon(async () => [name, await roleOfS1()], [name, role]);
  }

  await cluster.play();
  const { id, term } = await cluster.leader();
  await choose(page, "Partition the network");
  await cluster.until((view) => leaderOf(view).term > term && cluster.server(view, id).role === "leader", "a leader on each side");
  await choose(page, "Heal the network");
  await cluster.until((view) => cluster.server(view, id).role === "follower", "the old leader to step down");
});

test("the commands that move in time reach the next and previous event, marker and decision", async (t) => {
  const script = "raftglass servers=3 seed=4\nelect S1\nwait 100ms\ncrash S2\nwait 100ms\ncrash S3\nwait 100ms";
  const { page, cluster } = await openCluster(t, { query: after(script) });
  await pastOpen(page);
  const now = await cluster.view();
  /** Chooses a command, and returns the view at the place where it ends. */
  const move = async (name) => {
    const before = await cluster.view();
    await choose(page, name);
    return cluster.until(({ playing, digest }) => !playing && digest !== before.digest, name);
  };

  const secondCrash = await move("Previous timeline marker");
  assert.equal(secondCrash.timeUs, now.timeUs - 100_000);
  assert.equal((await move("Previous timeline marker")).timeUs, now.timeUs - 200_000);
  const next = await move("Step to the next event");
  assert.ok((await move("Step to the next event")).timeUs > next.timeUs);
  assert.equal((await move("Back one event")).digest, next.digest);
  assert.equal((await move("Next timeline marker")).digest, secondCrash.digest);
  assert.equal((await move("Back to now")).digest, now.digest);

  const last = await move("Previous decision");
  const outcome = await page.locator(".why-outcome").innerText();
  assert.ok((await move("Previous decision")).timeUs < last.timeUs);
  assert.equal((await move("Next decision")).digest, last.digest);
  await soon(() => page.locator(".why-outcome").innerText(), outcome);
});

test("Step to the next important event passes the heartbeats, and stops at the election", async (t) => {
  const { page, cluster } = await openCluster(t, { query: after("raftglass servers=3 seed=4\nelect S1\nwait 100ms\nfreeze S3\ndisconnect S2") });
  const { timeUs } = await cluster.view();
  await choose(page, "Step to the next important event");
  const view = await cluster.until((view) => !view.playing && view.timeUs > timeUs, "the step");
  assert.equal(cluster.server(view, "S2").role, "candidate");
});

test("commands that leave the run as it is", async (t) => {
  // The dialog *Embed in a page* has a preview.
  const { page, cluster } = await openCluster(t, { query: LED, context: { colorScheme: "dark" }, policy: { "frame-src": "'self'" } });

  await t.test("each dialog opens, and its own button closes it", async () => {
    for (const [name, title = name, closing = "Close"] of [
      ["New run", "New run", "Cancel"],
      ["Share this run"],
      ["Embed in a page"],
      ["Export a picture", "Picture"],
      ["Navigation and branches"],
      ["Learn"],
      ["Debug your own Raft"],
      ["Keyboard shortcuts"],
    ]) {
      await choose(page, name);
      await page.getByRole("dialog", { name: title }).getByRole("button", { name: closing, exact: true }).click();
      await page.locator("dialog").waitFor({ state: "detached" });
    }
  });

  await t.test("each panel comes to the front", async () => {
    for (const [name, panel] of [
      ["Settings: latency, loss, election timeout, heartbeat, disk", "network"],
      ["Duplicate table: each client's latest command", "clients"],
      ["Show Events", "events"],
      ["Show Clients", "clients"],
      ["Show Network", "network"],
      ["Show Script", "script"],
      ["Show Safety", "promises"],
      ["Show Rules", "rules"],
      ["Show Details", "details"],
      ["Show Diagram", "diagram"],
      ["Show Logs", "logs"],
    ]) {
      await choose(page, name);
      await page.locator(`.dock.shows-${panel}`).waitFor();
    }
  });

  await t.test("the theme and the language are chosen", async () => {
    const theme = () => page.locator("html").getAttribute("data-theme");
    for (const [name, expected] of [["Theme: light", "light"], ["Theme: system setting", "dark"]]) {
      await choose(page, name);
      await soon(theme, expected);
    }
    await page.emulateMedia({ colorScheme: "light" });
    await soon(theme, "light");
    await choose(page, "Theme: dark");
    await soon(theme, "dark");

    await choose(page, "Language: 简体中文");
    await page.getByRole("button", { name: "分享", exact: true }).waitFor();
    await choose(page, "语言：English");
    await page.getByRole("button", { name: "Share", exact: true }).waitFor();
  });

  await t.test("the commands for speed, selection, focus and presenting change the stage", async () => {
    await choose(page, "Slower");
    await cluster.until(({ speed }) => speed < 1, "a lower speed");
    await choose(page, "Faster");
    await cluster.until(({ speed }) => speed === 1, "the first speed");

    await choose(page, "Show the leader's details");
    await cluster.inspected("S1").waitFor();
    await choose(page, "Go to the command field");
    await page.locator("#command:focus").waitFor();

    await choose(page, "Presenter mode");
    await page.getByRole("region", { name: "Presenter mode" }).waitFor();
    await choose(page, "Full screen");
    await soon(() => page.evaluate(() => document.fullscreenElement !== null), true);
    await choose(page, "Full screen");
    await soon(() => page.evaluate(() => document.fullscreenElement !== null), false);
  });
});

test("Challenges and the article open their tabs of Learn, whichever was open before", async (t) => {
  const { page } = await openCluster(t, { query: LED });
  const openTab = () => page.getByRole("dialog", { name: "Learn" }).getByRole("button", { pressed: true }).innerText();
  await choose(page, "Challenges");
  await soon(openTab, "Challenges");
  await page.keyboard.press("Escape");
  await choose(page, "Raft in ten minutes");
  await soon(openTab, "Course");
  await page.getByRole("link", { name: "Raft in ten minutes" }).waitFor();
});

test("Practice starts a round, and the introduction starts again", async (t) => {
  const { page, cluster } = await openCluster(t, { query: LED });
  await choose(page, "Practice");
  await shows(page, "1 of 10");
  await choose(page, "Show the introduction again");
  await advanceUntil(cluster.button("Skip"));
  await cluster.until(({ servers }) => servers.length === 5 && servers.every(({ term }) => term === 0), "a new cluster");
});

test("Storyboard shows the open lesson", async (t) => {
  const { page, troubles } = await openCluster(t, { query: "?lesson=split-vote&speed=10", troublesExpected: true });
  await shows(page, "1 of 7");
  await choose(page, "Storyboard");
  await page.frameLocator("dialog iframe").getByRole("heading", { name: "A split vote", level: 1 }).waitFor();
  // The harness adds listeners to every frame, and the preview's sandbox blocks them.
  assert.deepEqual(troubles.filter((trouble) => !trouble.includes("Blocked script execution in 'about:srcdoc'")), []);
});
