// Finding things: the reason beside the sentence, the next important event, and one field for whatever somebody types.

import assert from "node:assert/strict";
import { test } from "node:test";
import { leaderOf } from "../harness/cluster.mjs";
import { advanceUntil, passing } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";

const FAST = { query: "?speed=10&seed=33" };
const SPLIT = `raftglass servers=3 noop=off
crash S3
freeze S1
freeze S2
timeout S1
timeout S2
wait 20ms`;

test("a sentence has its reason beside it, and time waits for whoever reads it", async (t) => {
  const { page, cluster } = await openCluster(t, FAST);
  await cluster.leader();
  const why = page.getByRole("button", { name: "Why?" });
  const reason = page.locator(".reason .why-card");
  await why.click();
  await reason.waitFor();
  assert.match(await reason.innerText(), /§/);
  const link = reason.getByRole("link").first();
  assert.match(await link.getAttribute("href"), /raft\.pdf#page=\d+$/);
  await cluster.until((view) => !view.playing, "the pause");
  await page.keyboard.press("Escape");
  await reason.waitFor({ state: "detached" });
  await cluster.until((view) => view.playing, "playing");
});

test("a phone shows the reason, too", async (t) => {
  const { page, cluster } = await openCluster(t, { ...FAST, context: { viewport: { width: 390, height: 844 } } });
  await cluster.leader();
  await page.getByRole("button", { name: "Why?" }).click();
  const card = await page.locator(".reason .why-card").boundingBox();
  assert.ok(card.x >= 0 && card.x + card.width <= 390, `from ${card.x}, ${card.width} wide`);
});

test("a step leads to the next important event, and one back to the one before", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?seed=5&paused" });
  const told = () => page.locator(".narration > div").innerText();
  const step = cluster.button("Step to the next important event");
  const sentences = [];
  for (let times = 0; times < 3; times += 1) {
    const before = await told();
    await step.click();
    await soon(async () => (await told()) !== before, true);
    sentences.push(await told());
  }
  assert.match(sentences[0], /asks for votes in term 1/);
  const { timeUs } = await cluster.view();
  await page.keyboard.press(",");
  const back = await cluster.until((view) => view.timeUs < timeUs, "the event before");
  await page.keyboard.press(".");
  await cluster.until((view) => view.timeUs === timeUs, "the same event again");
  await page.keyboard.press("Shift+ArrowLeft");
  await cluster.until((view) => view.timeUs < timeUs && view.timeUs >= back.timeUs, "a single event");
});

test("the command line takes client commands and script lines, and opens no search", async (t) => {
  const { page, cluster } = await openCluster(t, FAST);
  const { lastIndex } = await cluster.leader();
  const line = page.getByRole("textbox", { name: "Command" });
  const enter = async (text) => {
    await line.fill(text);
    await line.press("Enter");
  };
  await enter("set x 7");
  await cluster.until((view) => leaderOf(view)?.lastIndex > lastIndex, "the entry");
  await enter("crash S2");
  await cluster.until((view) => cluster.server(view, "S2").role === "stopped", "S2 to crash");
  await enter("figure 8");
  await soon(() => page.locator(".answer").innerText(), /“figure” is not a client command/);
  assert.equal(await page.getByRole("dialog").count(), 0);
});

test("a client's command is sent from the palette, too, and a lesson is opened", async (t) => {
  const { page, cluster } = await openCluster(t, FAST);
  const { lastIndex } = await cluster.leader();
  const palette = page.getByRole("combobox", { name: "Question or command" });
  await page.keyboard.press("Control+k");
  await palette.fill("set x 9");
  await palette.press("Enter");
  await cluster.until((view) => leaderOf(view)?.lastIndex > lastIndex, "the entry");
  await palette.waitFor({ state: "detached" });
  await page.keyboard.press("Control+k");
  await palette.fill("lesson split vote");
  await palette.press("Enter");
  await advanceUntil(page.locator(".lesson-card"));
});

test("the article's title leads to its link", async (t) => {
  const { page } = await openCluster(t, FAST);
  const palette = page.getByRole("combobox", { name: "Question or command" });
  await page.keyboard.press("Control+k");
  await palette.fill("Raft in ten minutes");
  await palette.press("Enter");
  await page.getByRole("link", { name: "Raft in ten minutes" }).waitFor();
});

test("a split vote is called one", async (t) => {
  const { page } = await openCluster(t, { query: `?at=end&script=${encodeURIComponent(SPLIT)}` });
  await soon(() => page.locator(".leads").allInnerTexts(), ["Split vote: no candidate has 2 of 3 votes"], passing(page));
});
