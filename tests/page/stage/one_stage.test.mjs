// Every use of the web app has the same stage, and its card covers nothing.

import assert from "node:assert/strict";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { advance, advanceUntil } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { DIVERGED, LED } from "../harness/scenes.mjs";
import { soon } from "../harness/soon.mjs";
import { card, openStage } from "../harness/stage.mjs";
import { dropTrace, voteForOldLog } from "../harness/traces.mjs";

const SIZES = [[390, 844], [844, 390], [800, 580], [1366, 768], [1920, 1080]];

/** Shows the page in each size, and calls `check` with the size's name and whether the window is upright. */
async function inEachSize(page, check) {
  for (const [width, height] of SIZES) {
    await page.setViewportSize({ width, height });
    await settled(page);
    await check(`${width}×${height}`, height > width);
  }
}

const overlap = (one, other) =>
  Math.min(one.x + one.width, other.x + other.width) - Math.max(one.x, other.x) > 1
  && Math.min(one.y + one.height, other.y + other.height) - Math.max(one.y, other.y) > 1;

async function assertInSight(page, locator, when) {
  const [{ x, y, width, height }, window] = [await locator.boundingBox(), page.viewportSize()];
  assert.ok(x >= 0 && y >= 0 && x + width <= window.width + 1 && y + height <= window.height + 1, `${when}: ${locator} is out of sight`);
}

async function writeInIntroduction(page) {
  const write = page.getByRole("button", { name: "Set x to 5" });
  await advanceUntil(write);
  // A press in the first 700 ms of a step is ignored.
  await advance(page, 720);
  await write.click();
  await advanceUntil(page.locator(".introducing .log-row .entry").first());
}

async function openDemonstration(page) {
  await advanceUntil(page.locator(".choices"));
  await page.locator(".choices button").first().click();
  await page.locator(".lesson-go .main").click();
  await page.getByRole("button", { name: "Watch", exact: true }).click();
  await advanceUntil(page.locator(".watched"));
}

/** The query of each use with a cluster, and the way to its text. */
const USES = {
  "the introduction": ["", writeInIntroduction],
  "free play": [DIVERGED, (page) => page.locator(".narration").waitFor()],
  "a lesson": ["?lesson=commit-index", (page) => advanceUntil(page.locator(".lesson-card"))],
  "a challenge": ["?challenge=majority-lost", (page) => advanceUntil(page.locator(".goals"))],
  "a demonstration": ["?practice=elected", openDemonstration],
  "a figure": ["?lesson=commit-index&embed", (page) => advanceUntil(page.locator(".lesson-card"))],
  "the trace player": [`${LED}&paused`, (page) => dropTrace(page, voteForOldLog()).then(() => page.locator(".player .log-row .entry").first().waitFor())],
};

for (const [name, [query, reach]] of Object.entries(USES)) {
  test(`${name} has the ring to the left of its text and logs, or above them in an upright window`, async (t) => {
    const { page } = await openCluster(t, { query });
    await reach(page);
    const scene = page.locator(".scene").last();
    await inEachSize(page, async (size, isUpright) => {
      const [ring, text, logs] = await Promise.all([".stage", ".texts, .player-caption", ".logs"].map((part) => scene.locator(part).boundingBox()));
      const gap = isUpright ? Math.min(text.y, logs.y) - ring.y - ring.height : Math.min(text.x, logs.x) - ring.x - ring.width;
      assert.ok(gap >= 0 && gap <= 16, `${size}: the text and the logs are ${gap} px from the ring`);
      assert.ok(!overlap(text, logs), `${size}: the text covers the logs`);
    });
  });
}

test("the card of a server, a message, an entry and Why? has one place, and covers nothing", async (t) => {
  const { page } = await openStage(t, DIVERGED + encodeURIComponent("\nwait until S4 commit 6\ntimeout S4"));
  const opens = {
    server: () => page.keyboard.press("2"),
    message: () => page.keyboard.press("m"),
    entry: () => page.locator("#entry-S1-5").dispatchEvent("click"),
    reason: () => page.getByRole("button", { name: "Why?" }).click(),
  };
  await inEachSize(page, async (size) => {
    const ring = await page.locator(".stage").boundingBox();
    for (const [subject, open] of Object.entries(opens)) {
      await open();
      await page.locator(".stage-card").waitFor();
      await settled(page);
      const shown = await page.locator(".stage-card").boundingBox();
      for (const part of await page.locator(".stage, .logs, .narration, .action-bar, .deck, .strip").filter({ visible: true }).all()) {
        assert.ok(!overlap(shown, await part.boundingBox()), `${size}: the card of the ${subject} covers ${await part.getAttribute("class")}`);
      }
      assert.equal(await page.locator(".logs").isVisible(), !size.includes("390"), `${size}: only a phone has no room for the logs`);
      assert.deepEqual(await page.locator(".stage").boundingBox(), ring, `${size}: the ring has moved`);
      for (const part of [".stage-card", "#command", ".action-bar", ".transport"]) await assertInSight(page, page.locator(part), size);
      if (size === "1366×768") assert.deepEqual(await violations(page), []);
      await page.keyboard.press("Escape");
      await page.locator(".stage-card").waitFor({ state: "detached" });
    }
  });
});

test("a challenge's goals stay in sight beside a server's card", async (t) => {
  const { page } = await openCluster(t, { query: "?challenge=majority-lost" });
  await advanceUntil(page.locator(".goals"));
  await page.locator('[data-server="S1"]').click();
  await inEachSize(page, async (size) => {
    const [text, goals] = [await page.locator(".lesson-says").boundingBox(), await page.locator(".goals").boundingBox()];
    assert.ok(goals.y + goals.height <= text.y + text.height + 1, `${size}: the goals are cut off`);
    await assertInSight(page, card(page).getByRole("button", { name: "Crash S1" }), size);
  });
});

test("the logs grow with the ring", async (t) => {
  const { page } = await openStage(t, DIVERGED);
  const heights = () => Promise.all([".disc", ".entry rect"].map(async (part) => (await page.locator(part).first().boundingBox()).height));
  const before = await heights();
  await page.setViewportSize({ width: 1920, height: 1080 });
  await settled(page);
  const [ring, logs] = (await heights()).map((height, at) => height / before[at]);
  assert.ok(ring > 1.2 && logs >= ring, `the ring grows by ${ring}, and the logs by ${logs}`);
});

test("Inspect removes no action and changes no symbol", async (t) => {
  const { page, cluster } = await openStage(t, DIVERGED);
  const shown = async () => ({
    actions: await page.locator(".action-bar button:visible").allInnerTexts(),
    // Narrower logs show fewer entries of each kind.
    symbols: new Set(await page.locator("main :is(.server, .crown, .disk, .sender, .glyph, .entry), .tl-knob").filter({ visible: true })
      .evaluateAll((parts) => parts.map((part) => `${part.getAttribute("class").replace(" large", "")} ${getComputedStyle(part).fill}`))),
  });
  const before = await shown();
  assert.deepEqual(before.actions, ["Send a command", "Read", "Crash the leader", "Restart", "Heal the network"]);
  await cluster.button("Inspect").click();
  await page.locator('[data-panel="events"]').waitFor();
  await settled(page);
  assert.deepEqual(await shown(), before);
  assert.deepEqual(await page.locator(".log-row .commit-mark").evaluateAll((marks) => marks.map((mark) => mark.checkVisibility())), Array(5).fill(true));
});

test("a disabled action says why, in the bar, the card, the menu and the palette, and for its key", async (t) => {
  const { page, cluster } = await openStage(t, "?seed=4&paused");
  const notice = () => page.locator(".notice").allInnerTexts();
  const [noLeader, notRunning] = ["There is no leader now. Wait for an election.", "This server is not running. Restart it first."];
  await cluster.button("Crash the leader").click({ force: true });
  await soon(notice, [noLeader]);
  await cluster.act("S2", "Crash S2");
  await soon(notice, []);
  assert.equal(await cluster.button("Reboot S2").getAttribute("title"), notRunning);
  await page.keyboard.press("t");
  await soon(notice, [notRunning]);
  await page.keyboard.press("Control+k");
  await page.locator("dialog [role=combobox]").fill("Partition the network");
  await page.keyboard.press("Enter");
  await soon(notice, [noLeader]);
  await page.locator('[data-server="S2"]').click({ button: "right" });
  await page.getByRole("menuitem", { name: "Reboot S2" }).click({ force: true });
  await soon(notice, [notRunning]);
});

test("a notice goes away while the run plays", async (t) => {
  const { page, cluster } = await openStage(t, `${LED}&paused`);
  await cluster.button("Crash the leader").click();
  await page.keyboard.press("Control+z");
  await cluster.button("Redo it").waitFor();
  await cluster.play();
  await advance(page, 8_000);
  assert.equal(await page.locator(".notice").count(), 1);
  await advance(page, 3_000);
  await soon(() => page.locator(".notice").count(), 0);
});

test("an idle cluster has only dots, and a tick acknowledges an entry", async (t) => {
  const { page, cluster } = await openStage(t, LED);
  const replies = page.locator('[data-message="AppendEntriesReply"]');
  await advanceUntil(replies.first());
  assert.equal(await page.locator("[data-message]:not(.heartbeat), main .unsaved").count(), 0);
  await cluster.button("Send a command").click();
  await advanceUntil(replies.and(page.locator(".append")).first());
  assert.deepEqual(await page.locator('[data-log="S1"] .entry-term').allTextContents(), ["term 1"]);
  assert.deepEqual(await page.locator(".log-head span").allInnerTexts(), ["term", "vote"]);
});
