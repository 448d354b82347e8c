// localStorage is the servers' disk, and a reload is a power cut.

import assert from "node:assert/strict";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { storage } from "../harness/cluster.mjs";
import { advance, advanceUntil, passing } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { openCluster } from "../harness/open.mjs";
import { LED, after } from "../harness/scenes.mjs";
import { linkField, openShare } from "../harness/share.mjs";
import { soon } from "../harness/soon.mjs";
import { card, counts, openStage, sentence } from "../harness/stage.mjs";

const STORED = 'raftglass servers=3\nelect S1\npropose S1 "set x 3"\npropose S1 "incr x"\nwait 200ms\n';
const LYING = `${STORED}disk S1 fake-fsync\ndisk S2 fake-fsync\ndisk S3 fake-fsync\nask c2 "set x 2"\nwait 200ms`;

const hint = (page) => page.getByText("Try reloading: the disks are in your localStorage.");
const lines = (page) => card(page).locator("li code").allTextContents();
const stateKey = async (page) => Object.entries(await storage(page)).find(([key]) => key.endsWith("/S2/state"));

async function openDisk(cluster) {
  await cluster.button("Disk of S2").click();
  await cluster.inspected("Disk of S2").waitFor();
}

async function reload(page) {
  await page.reload();
  await page.locator(".service").waitFor();
  await settled(page);
}

const EDITS = [
  ["deleted", "stopped", () => null],
  ["damaged", "stopped", (text) => text.replace("set x 3", "set x 8")],
  ["rolled back", "follower", (_, backup) => backup],
];

for (const [name, role, edit] of EDITS) {
  test(`Restart, a reload and a link agree on a server whose keys were ${name}`, async (t) => {
    const stateOf = async ({ page, cluster }) => {
      await openDisk(cluster);
      return { ...cluster.server(await cluster.view(), "S2"), lines: await lines(page) };
    };
    const states = [];
    for (const restarts of [true, false]) {
      const opened = await openStage(t, `${after(STORED)}&speed=1`);
      const { page, cluster } = opened;
      const [key, backup] = await stateKey(page);
      await cluster.play();
      await cluster.commit("set x 5");
      await cluster.stop();
      if (restarts) await cluster.act("S2", "Crash S2");
      const edited = edit((await stateKey(page))[1], backup);
      await page.evaluate(([key, text]) => (text === null ? localStorage.removeItem(key) : localStorage.setItem(key, text)), [key, edited]);
      await (restarts ? cluster.act("S2", "Restart S2") : reload(page));
      states.push(await stateOf(opened));
      assert.deepEqual([states.at(-1).role, states.at(-1).lines.join("\n")], [role, (edited ?? "").trim()]);

      const { digest } = await cluster.view();
      await openShare(page);
      const shared = await openCluster(t, { query: new URL(await linkField(page).inputValue()).hash });
      await soon(async () => (await shared.cluster.view()).digest, digest);
      assert.deepEqual(await stateOf(shared), states.at(-1));
    }
    assert.deepEqual(states[0], states[1]);
  });
}

test("a hint invites the first reload, whose beats end with the value", async (t) => {
  const { page, cluster } = await openStage(t, LED);
  assert.equal(await hint(page).count(), 0);
  await cluster.commit("set x 4");
  await advanceUntil(hint(page));
  const invited = await counts(page);
  assert.ok(invited.words <= 130 && invited.controls <= 18, JSON.stringify(invited));
  await reload(page);
  const beats = [];
  for (let elapsed = 0; elapsed < 15_000; elapsed += 500) {
    await advance(page, 500, 100);
    const marks = await Promise.all([".no-power", ".whole-rows rect", ".stored.replayed"].map((mark) => page.locator(mark).count()));
    beats.push(`${marks.join("")} ${await sentence(page)}`);
    assert.ok((await counts(page)).words <= 130);
  }
  assert.match([...new Set(beats)].join("\n"), /^500 Power cut.*\n010 The servers restart.*\n000 x stays unknown.*\n001 S\d now knows.*\n000 x is 4 again on S1, S2, S3, S4 and S5.*$/);
  assert.equal(await hint(page).count(), 0);
});

test("an unsaved run and a lesson do not invite a reload", async (t) => {
  const { page, cluster, url } = await openStage(t, `${after(STORED)}&persist=none`);
  await openDisk(cluster);
  assert.equal(await page.getByText(/localStorage|reload/).filter({ visible: true }).count(), 0);
  await page.goto(`${url.split("?")[0]}?lesson=saved-too-late`);
  await advanceUntil(cluster.button("Next"));
  await cluster.button("Next").click();
  await advanceUntil(page.locator(".lesson-card:not(.passing)").getByText(/^2 of/));
  await page.reload();
  await advanceUntil(page.locator(".lesson-card:not(.passing)").getByText(/^2 of/));
  await page.getByText("Lesson resumed. No server was restarted.").waitFor();
  assert.equal(await hint(page).count(), 0);
});

test("a disk shows its real lines, which can be damaged, repaired, lost and restored", async (t) => {
  const { page, cluster } = await openStage(t, after(STORED));
  const press = (name) => card(page).getByRole("button", { name, exact: true }).click();
  const [key, value] = await stateKey(page);
  await openDisk(cluster);
  await card(page).getByText(key).waitFor();
  assert.deepEqual(await lines(page), value.trim().split("\n"));
  await card(page).getByText("2 1 set x 3").hover();
  await page.locator("#entry-S2-2.looked-at").waitFor();
  assert.equal(await cluster.button("Damage line 8 of state").count(), 0);

  await press("Crash S2");
  assert.deepEqual(await violations(page), []);
  for (const [name, count] of [["Lose last entry of S2", 8], ["Wipe disk of S2", 0]]) {
    await press(name);
    await soon(async () => (await lines(page)).length, count);
    await page.keyboard.press("Control+z");
    await soon(() => stateKey(page), [key, value]);
  }
  await press("Damage line 8 of state");
  await press("Close");
  await cluster.button("Restart S2").click();
  await card(page).getByText(/line 8/).waitFor();
  await press("Repair disk of S2");
  await press("Restart S2");
  await cluster.until(({ servers }) => servers[1].role === "follower" && servers[1].lastIndex === 1, "the intact prefix");
});

test("a challenge that forbids disk actions shows the bytes without them", async (t) => {
  const script = `${STORED}crash S2\ngoal "Let S3 lead." when S3 leader\nforbid disk\nelect S3`;
  const { page, cluster } = await openCluster(t, { query: `?script=${encodeURIComponent(script)}` });
  await advanceUntil(page.locator('.challenge [data-role="stopped"]'));
  await openDisk(cluster);
  await soon(() => card(page).getByRole("button").filter({ hasText: /./ }).allInnerTexts(), ["Restart", "no-op", "x=3", "x+1"]);
});

test("a lost write is told and outlined, the run stops once, and the host gets every violation", async (t) => {
  const { page, frameOf } = await openHost(t, {
    body: `<raft-glass id="glass" persist="named" loading="eager" speed="1" at="end"><script type="text/plain">${LYING}</script></raft-glass>`,
    script: 'window.violated = []; document.addEventListener("raft-violation", ({ detail }) => violated.push(detail.invariant));',
  });
  await advanceUntil((await frameOf("#glass")).locator(".stored", { hasText: "x = 2" }).nth(2));
  await page.reload();
  const frame = await frameOf("#glass");
  await frame.locator(".narration", { hasText: "c2 was told that x is 2, and that write is gone." }).waitFor();
  assert.equal(await frame.locator(".lost-command").textContent(), "x=2");
  await frame.getByRole("button", { name: "Continue anyway" }).click();
  await soon(() => page.evaluate(() => window.violated.join()), /SurvivesRestart.*LeaderCompleteness/, passing(page));
  await advanceUntil(frame.locator(".stored", { hasText: "x = 4" }).nth(2));
  assert.deepEqual(await Promise.all([".run-stopped", ".lost-entry"].map((part) => frame.locator(part).count())), [0, 1]);
});

test("a restart by the embedding API or the command field reads the keys", async (t) => {
  const { page, frameOf } = await openHost(t, {
    body: `<raft-glass id="glass" persist="named" loading="eager" at="end"><script type="text/plain">${STORED}crash S2</script></raft-glass>`,
  });
  const frame = await frameOf("#glass");
  await advanceUntil(frame.locator('[data-role="stopped"]'));
  const [key] = await stateKey(page);
  await page.evaluate((key) => [key, key.replace("/S2/", "/S3/")].forEach((each) => localStorage.removeItem(each)), key);
  await page.evaluate(() => document.getElementById("glass").run("restart S2"));
  await frame.locator(".narration", { hasText: "S2 refuses to start" }).waitFor();
  await frame.getByRole("textbox", { name: "Command" }).fill("reload S3");
  await frame.getByRole("textbox", { name: "Command" }).press("Enter");
  await frame.locator('[data-server="S3"][data-role="stopped"]').waitFor();
});

test("a search for reload or localStorage finds the answer", async (t) => {
  const { page } = await openStage(t, LED);
  await page.keyboard.press("Control+k");
  for (const word of ["reload", "localStorage"]) {
    await page.getByRole("combobox", { name: "Question or command" }).fill(word);
    await settled(page);
    await page.getByRole("option", { name: /What does a reload of this page do/ }).waitFor();
  }
});
