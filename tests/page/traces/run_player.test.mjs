// The player that shows a traced run on the ring, as a part of the trace viewer.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { advance, advanceUntil } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { dropTrace, labElection, voteForOldLog, voteForgotten } from "../harness/traces.mjs";
import { arcOffsets } from "../harness/timers.mjs";

async function openPlayer(t, trace, context = {}) {
  const { page } = await openCluster(t, { query: "?paused&seed=180", context });
  await dropTrace(page, trace);
  const player = page.getByRole("region", { name: "Playback" });
  await player.waitFor();
  return { page, player, caption: () => player.locator(".player-caption").textContent() };
}

test("an election of the lab plays with its timers and messages, and the event list follows", async (t) => {
  const { page, player, caption } = await openPlayer(t, labElection());
  const elapsed = () => arcOffsets(player);
  await soon(caption, "The run begins.");
  await soon(elapsed, [500, 334, 0]);
  await player.getByRole("button", { name: "Play" }).click();
  await advance(page, 600);
  assert.deepEqual((await elapsed()).map((arc) => Math.round(arc / 10)), [67, 50, 17], "100 ms have passed");
  const request = player.getByRole("listitem").filter({ has: page.getByRole("button", { name: "RequestVote from S1 to S2", exact: true }) });
  await advanceUntil(request);
  const before = await request.boundingBox();
  await advance(page, 200);
  assert.notDeepEqual(await request.boundingBox(), before);
  assert.match(await player.locator(".clock").textContent(), /0\.300 s$/, "the clock shows the true time");
  await advanceUntil(player.getByRole("button", { name: /^S1: leader, term 1/ }));
  const waitingDiagram = page.locator(".around-lanes.is-behind");
  await waitingDiagram.waitFor();
  await advanceUntil(player.getByText("The run ends: the test passed."));
  await waitingDiagram.waitFor({ state: "detached" });
  assert.match(await page.locator(".around-list [aria-current]").textContent(), /S1 sends S3 a heartbeat/);
  assert.equal(await advance(page), false, "no frames are requested after the end");
});

test("a print leads to its server's event and answer, and keys step through the run", async (t) => {
  const { page, player, caption } = await openPlayer(t, labElection());
  await player.getByRole("button", { name: "0.300 s S2 <b>voted" }).click();
  const texts = () => player.getByRole("definition").allTextContents();
  await soon(texts, ["<b>voted", 'event: "request"\nfrom: 1\nrpc: "RequestVote"', "term: 1"]);
  assert.deepEqual(await violations(page, ".player"), []);
  await player.getByRole("button", { name: "Previous event of S2" }).click();
  await soon(texts, ['event: "start"', "timer: 400"]);
  await page.keyboard.press("Home");
  await page.keyboard.press("ArrowRight");
  await soon(caption, "S1's timer fires. S1 starts an election in term 1.");
  await page.keyboard.press(" ");
  await player.getByRole("button", { name: "Pause" }).waitFor();
  await player.evaluate((element) => element.style.setProperty("display", "none"));
  await page.locator(".player [aria-label=Play]").waitFor({ state: "attached" });
});

test("a failed run opens in sight just before its wrong step, and playback stops there", async (t) => {
  const { page, player, caption } = await openPlayer(t, voteForgotten(), { viewport: { width: 800, height: 580 }, reducedMotion: "reduce" });
  const next = "The next step is the first wrong one. S2 asks S1 for its vote in term 1: granted.";
  await soon(caption, next);
  const { y, height } = await player.locator(".stage").boundingBox();
  assert.ok(y + height <= 580, "the ring is seen without scrolling");
  assert.deepEqual(await arcOffsets(player), [1000, 1000, 1000], "no timer is guessed");
  await player.getByRole("button", { name: /^S1: follower/ }).click();
  const inspector = player.getByRole("region", { name: "Inspector" });
  await inspector.getByText("The trace has no timers, answers or prints here.").waitFor();
  await soon(() => inspector.evaluate((element) => Math.floor(element.getBoundingClientRect().bottom) <= innerHeight), true);
  await player.getByRole("slider").fill("0");
  await player.getByRole("combobox").selectOption("10×");
  await player.getByRole("button", { name: "Play" }).click();
  await advanceUntil(player.getByText(/^S1 votes for S2 in term 1\. According to Figure 2/));
  await player.getByRole("button", { name: /^S1: follower.*vote: S2/ }).waitFor();
  assert.equal(await advance(page), false);
  await player.getByRole("button", { name: "First step that breaks Figure 2" }).click();
  await soon(caption, next);
  await page.getByRole("heading", { name: "The servers just before line 19" }).waitFor();
});

test("the wrong step is drawn with the comparison that Figure 2 requires", async (t) => {
  const { page, player } = await openPlayer(t, voteForOldLog());
  const words = () => player.locator(".reason-words > *").allTextContents();
  await soon(async () => (await words()).join(" "), /^Figure 2 requires: Vote refused.*shorter .*length 1 < 3/);
  assert.deepEqual(await player.locator(".heading").allInnerTexts(), ["Logs"]);
  assert.equal(await player.locator(".disk, .disk-term, .unsaved").count(), 0, "the trace shows no disk");
  await player.getByRole("slider").fill("0");
  await soon(words, []);
  await dropTrace(page, voteForgotten(), "other");
  await soon(async () => (await words()).join(), /^Figure 2 requires: S\d does not vote twice,It voted for S0 in term 1$/);
});

test("a run that the lab fails has its verdict and story, even if the scenario passed", async (t) => {
  const report = { failure: "a step can break safety", remarks: ["S1 votes twice. (§5.2)"], story: ["on 3 new servers:", "  1. S1's timer fires"] };
  const { page } = await openPlayer(t, labElection().replace('"failed":false', `$&,"report":${JSON.stringify(report)}`));
  await page.getByRole("heading", { name: /· test failed$/ }).waitFor();
  await page.getByText("A step can break safety.").waitFor();
  await page.getByText("S1 votes twice. (§5.2)", { exact: true }).waitFor();
  await page.getByText("1. S1's timer fires").waitFor();
});
