// The page's part in what the random reader of crates/view tests: drawing a detour, and connecting tasks to URLs and hosts.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { rendered } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { leaderOf } from "../harness/cluster.mjs";
import { advance, advanceUntil } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { openCluster } from "../harness/open.mjs";
import { card, press, shows } from "../harness/tasks.mjs";

const FIGURE = `// An election
raftglass servers=5 noop=off election-timeout=60..60s heartbeat=60s
elect S1
wait 30ms
> S1 leads.
crash S1
elect S2
wait 100ms
> S2 has taken over.
wait 1ms
> S2 still leads.`;

const openFigure = (t, query = "") => openCluster(t, { query: `?embed&hide=controls&script=${encodeURIComponent(FIGURE)}${query}` });
const narrates = (page, text) => advanceUntil(page.locator(".narration", { hasText: text }));

test("Next acts at once and narrates the election, and a crash at the last step has consequences", async (t) => {
  const { page, cluster } = await openFigure(t);
  await press(page, "Next");
  await advance(page, 50, 16);
  assert.equal(cluster.server(await cluster.view(), "S1").role, "stopped");
  await narrates(page, "S2 is leader of term 2");
  assert.match(await page.locator(".lesson-card").innerText(), /A moment ago.*S1 leads/s);
  await press(page, "Next");
  await shows(page, "S2 still leads.");
  const { digest } = await cluster.view();

  await cluster.act("S2", "Crash S2");
  await narrates(page, /S[345] is leader of term/);
  assert.match(await card(page).innerText(), /A moment ago.*S2 still leads/s);
  assert.deepEqual(await violations(page, "body"), []);
  // A message's card pauses the detour, and must not start the script's cluster later.
  await cluster.until(({ messages }) => messages.length > 0, "a message");
  await page.keyboard.press("m");
  await cluster.until(({ playing }) => !playing, "the pause");
  await press(page, "Return to this step");
  await cluster.inspect("S3");
  await cluster.until((view) => view.digest === digest, "the cluster of the last step");
  assert.match(await card(page).innerText(), /^An election/);
});

test("a half-played figure continues or starts again after a reload", async (t) => {
  const { page, cluster } = await openFigure(t, "&persist=named&id=figure&speed=1");
  await press(page, "Next");
  await shows(page, "S2 has taken over.");
  for (const [button, text, leader] of [["Continue", "S2 has taken over.", "S2"], ["Watch from the beginning", "S1 leads.", "S1"]]) {
    await page.reload();
    await press(page, button);
    await shows(page, text);
    assert.equal(leaderOf(await cluster.view()).id, leader);
  }
});

test("a linked script with a task has its title, resumes, and recovers when it plays on", async (t) => {
  const body = readFileSync(new URL("../../../crates/view/tests/reader/scripts/prompt.raft", import.meta.url), "utf8");
  const respondInstead = (file) => file === "prompt.raft" && { headers: { "content-type": "text/plain" }, body };
  const { page, cluster } = await openCluster(t, { query: "?script-url=prompt.raft&speed=1", respondInstead });
  await shows(page, "A follower crashes");
  await press(page, "Next");
  await shows(page, "Step two");
  await page.reload();
  await shows(page, "Step two");
  await press(page, "Next");
  await shows(page, "Step three");
  assert.equal(cluster.server(await cluster.view(), "S3").role, "stopped");
  await cluster.play();
  await cluster.until((view) => cluster.server(view, "S3").role === "follower", "S3 to restart");
});

test("the host's actions start no detour, and the script continues with them", async (t) => {
  const { page, frameOf } = await openHost(t, { body: `<raft-glass speed="1"><script type="text/raft">${FIGURE}</script></raft-glass>` });
  const frame = await frameOf("raft-glass");
  await shows(frame, "S1 leads.");
  await page.locator("raft-glass").evaluate((element) => element.run("crash S1"));
  await press(frame, "Next");
  await shows(frame, "Line 6 failed");
});

test("returning from a lesson's mistake repeats no answer or result", async (t) => {
  const script = `window.heard = [];
    for (const name of ["raft-answer", "raft-result"]) addEventListener(name, () => heard.push(name));`;
  const { page, frameOf } = await openHost(t, { body: '<raft-glass lesson="heartbeat" speed="10"></raft-glass>', script });
  const frame = await frameOf("raft-glass");
  const readUntil = async (name) => {
    const button = card(frame).locator(".choices button:enabled, .lesson-go .main").first();
    const target = card(frame).getByRole("button", { name });
    for (await advanceUntil(button); !await target.isVisible(); await advanceUntil(button.or(target).first())) {
      await button.click();
      await rendered(frame);
    }
  };
  // The reply to a call follows all earlier events.
  const heard = () => page.locator("raft-glass").evaluate((element) => element.state().then(() => window.heard));
  await readUntil("Watch it go wrong");
  const before = await heard();
  assert.deepEqual(before.slice(-2), ["raft-answer", "raft-result"]);
  await press(frame, "Watch it go wrong");
  await shows(frame, /^1 of \d+$/);
  await readUntil("Your result");
  await press(frame, "Your result");
  await shows(frame, "Watch it go wrong");
  assert.deepEqual(await heard(), before);
});
