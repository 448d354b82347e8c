// Lessons and challenges on the stage: one text, a picture of what it discusses, and actions for the reader.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { card as selection, counts } from "../harness/stage.mjs";
import { card, press, shows } from "../harness/tasks.mjs";

const LESSON = `raftglass servers=3 noop=off election-timeout=60..60s heartbeat=60s
elect S1
wait 30ms
propose S1 "set x 5"
wait 1ms
show entry S1 1 entry S2 1 message AppendEntries S1 S2 client
> S1 has appended an entry.
? Does the client get a reply?
answer "Yes" when request answered ok
because "Only S1 could send it."
answer "Later" when request waits
because "Nobody else knows the client."
answer "No" when request unknown
! Crash S1.
crash S1
wait 30ms
> The client got no reply.
! Restart S1.
restart S1
> The end.`;

function open(t, task = `script=${encodeURIComponent(LESSON)}`, more = {}) {
  return openCluster(t, { query: `?${task}&speed=10`, context: { viewport: { width: 1366, height: 768 } }, ...more });
}

const roles = (page) => page.locator("[data-server]").evaluateAll((servers) => servers.map(({ dataset }) => dataset.role));
const data = (locator, name) => locator.evaluateAll((elements, name) => elements.map(({ dataset }) => dataset[name]), name);

async function actOn(page, server, action) {
  await page.locator(`[data-server="${server}"]`).click();
  await selection(page).getByRole("button", { name: action }).click();
}

test("a step has one text, highlights what it names, and keeps its note with the question", async (t) => {
  const { page, cluster } = await open(t);
  await shows(page, "S1 has appended an entry.");
  await soon(() => data(page.locator("[data-highlight]"), "highlight"), ["S1"]);
  await soon(() => data(page.locator(".log-row:has(.highlight)"), "log"), ["S1", "S2"]);
  await soon(() => data(page.locator(".glyph.marked"), "to"), ["S2"]);
  assert.equal(await page.locator(".sender").textContent(), "set x 5waiting for S1");
  assert.equal(await page.locator(".narration, .dock").count(), 0);
  await press(page, "Next");
  await shows(page, "Does the client get a reply?");
  await shows(page, "S1 has appended an entry.");
  assert.deepEqual(await violations(page), []);
  await cluster.button("Inspect").click();
  await page.locator(".dock.side").waitFor();
  await shows(page, "Does the client get a reply?");
});

test("the reader performs the action; another one changes nothing; a wrong answer gets its reason", async (t) => {
  const { page } = await open(t);
  await press(page, "Next");
  await press(page, "Later");
  await shows(page, "Crash S1.");
  await page.reload();
  await shows(page, "Crash S1.");
  await soon(() => data(page.locator(".highlight.target"), "highlight"), ["S1"]);
  await actOn(page, "S2", "Crash");
  await shows(page, "That is another action");
  assert.deepEqual(await roles(page), ["leader", "follower", "follower"]);
  await actOn(page, "S1", "Crash");
  await shows(page, "The client got no reply.");
  assert.deepEqual(await roles(page), ["stopped", "follower", "follower"]);
  assert.deepEqual(await card(page).locator(".lesson-says p").allInnerTexts(), [
    "Does the client get a reply? Your answer: Later",
    "Not quite. The answer is: No",
    "Nobody else knows the client.",
    "The client got no reply.",
  ]);
  assert.deepEqual(await violations(page), []);
  await press(page, "Back");
  await shows(page, "Crash S1.");
  await actOn(page, "S1", "Crash");
  await shows(page, "The client got no reply.");
  await press(page, "Next");
  await shows(page, "Restart S1.");
  await press(page, "Next");
  await shows(page, "0 of 1 questions answered correctly");
  assert.deepEqual(await roles(page), ["follower", "follower", "follower"]);
});

test("the reader can experiment at a note, and return to the lesson", async (t) => {
  const { page, cluster } = await open(t, "lesson=saved-too-late");
  await shows(page, "S1 leads, and S3 is cut off.");
  await actOn(page, "S1", "Crash");
  await soon(() => roles(page), ["stopped", "follower", "follower"]);
  await cluster.button("Pause").waitFor();
  await press(page, "Return to this step");
  await soon(() => roles(page), ["leader", "follower", "follower"]);
});

test("the verdict survives reloads on a machine that replays one line per frame", async (t) => {
  const slowClock = () => {
    let now = 0;
    performance.now = () => (now += 7);
  };
  const { page } = await open(t, undefined, { before: (page) => page.addInitScript(slowClock) });
  await press(page, "Next");
  await press(page, "Yes");
  await press(page, "Next");
  for (let reloads = 0; reloads < 3; reloads += 1) {
    if (reloads > 0) await page.reload();
    await shows(page, "The client got no reply.");
    assert.match(await card(page).locator(".feedback").innerText(), /Your answer: Yes[^]*Only S1 could send it\./);
  }
});

test("a challenge offers only the actions that it allows", async (t) => {
  const { page } = await open(t, "challenge=lost-read");
  await shows(page, "The read is lost");
  await advanceUntil(page.locator('.page[data-playing="false"] .action-bar'));
  assert.ok((await counts(page)).controls <= 12);
  await page.locator('[data-server="S1"]').click();
  await selection(page).getByText("More").click();
  const offered = await selection(page).getByRole("button").allInnerTexts();
  assert.deepEqual(["Disconnect", "Read", "Crash", "Reboot"].filter((label) => offered.includes(label)), ["Disconnect", "Read"]);
  assert.deepEqual(await violations(page), []);
});
