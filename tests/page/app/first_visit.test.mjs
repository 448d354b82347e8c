// What somebody sees who has never been here, once the introduction is over.

import assert from "node:assert/strict";
import { test } from "node:test";
import { leaderOf } from "../harness/cluster.mjs";
import { advanceDuring } from "../harness/frames.mjs";
import { openCluster, openPage } from "../harness/open.mjs";
import { arcOffsets } from "../harness/timers.mjs";

/** The usual speed, which an address without an introduction asks for. */
const USUAL = { query: "?speed=1/50" };

test("a cluster without an introduction shows an election under way within two seconds, and then a leader", async (t) => {
  const { page, cluster } = await openCluster(t, USUAL);
  const waited = await page.evaluate(async () => {
    const { frameClock } = globalThis;
    while (!document.querySelector('[data-message], [data-role="candidate"]') && (await frameClock.advance(16)));
    return frameClock.now();
  });
  await page.locator('[data-message], [data-role="candidate"]').first().waitFor({ state: "attached" });
  assert.ok(waited < 2_000, `${waited} ms`);
  const view = await cluster.until(leaderOf, "a leader");
  assert.deepEqual(view.servers.map(({ id }) => id), ["S1", "S2", "S3", "S4", "S5"]);
  assert.ok(view.playing);
  const { id, term } = leaderOf(view);
  await page.getByText(`${id} is leader of term ${term}`).first().waitFor();
});

test("a vote can be followed by eye at the speed of the first visit", async (t) => {
  // Looked for from the beginning: on a slow machine the vote may be over before the page is said to be there.
  const before = (page) => page.addInitScript(() => {
    new MutationObserver(() => { window.voteSeen ||= Boolean(document.querySelector("[data-message].vote.asks")); })
      .observe(document, { subtree: true, childList: true });
  });
  const { page, cluster } = await openCluster(t, { ...USUAL, before });
  await advanceDuring(page, page.waitForFunction(() => window.voteSeen));
  const { speed } = await cluster.view();
  // A message is under way for at least 5 ms of virtual time.
  assert.ok(5 / speed >= 200, `at ${speed} a message is seen for ${5 / speed} ms`);
});

test("the arc around a server is what is left of its real election timeout", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?speed=0.1&seed=5", panels: true });
  const leader = await cluster.leader();
  const view = await cluster.stop();
  const { id } = view.servers.find((server) => server.role === "follower" && server.id !== leader.id);
  await page.getByRole("button", { name: new RegExp(`^${id}: follower`) }).click();
  const said = await page.getByText(/Election timer: [\d.]+ ms of [\d.]+ ms left/).first().textContent();
  const [, left, whole] = said.match(/: ([\d.]+) ms of ([\d.]+) ms/).map(Number);
  const [offset] = await arcOffsets(page, `[data-timer="${id}"]`);
  assert.ok(left < whole, `${left} of ${whole} ms are left`);
  // A whole arc is the longest timeout of the settings, so that the shortest one runs out first.
  assert.ok(Math.abs(1 - offset / 1000 - left / 300) < 0.005, `${left} of ${whole} ms, drawn ${offset} of 1000`);
});

test("messages say what they are and who sends them to whom", async (t) => {
  const { page, cluster } = await openCluster(t, USUAL);
  const { messages, servers } = await cluster.until(({ messages }) => messages.length > 0, "a message");
  const names = servers.map(({ id }) => id);
  for (const { kind, from, to } of messages) {
    assert.match(kind, /^(RequestVote|RequestVoteReply|AppendEntries|AppendEntriesReply)$/);
    assert.ok(names.includes(from) && names.includes(to) && from !== to, `${kind} from ${from} to ${to}`);
  }
  const list = page.getByRole("list", { name: "Messages in flight" });
  await list.getByRole("button", { name: /^(RequestVote|AppendEntries).* from S\d to S\d, term \d/ }).first().waitFor();
});

test("the accessibility tree names each server's role, term and commit index", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?speed=10&seed=3" });
  await cluster.leader();
  const view = await cluster.stop();
  for (const { id, role, term, commitIndex } of view.servers) {
    await page.getByRole("button", { name: `${id}: ${role}, term ${term}, commit index ${commitIndex}` }).waitFor();
  }
});

test("nothing is asked of any other origin while the cluster runs", async (t) => {
  const foreign = [];
  const before = (page) => page.on("request", (request) => {
    if (!/^(http:\/\/127\.0\.0\.1:|data:|blob:)/.test(request.url())) foreign.push(request.url());
  });
  const { cluster } = await openCluster(t, { query: "?speed=10", before });
  await cluster.commit("set x 5");
  assert.deepEqual(foreign, []);
});

test("version and engine are on the page", async (t) => {
  const { page } = await openPage(t, { ...USUAL, panels: true });
  await page.getByText(/\b\d+\.\d+\.\d+, engine \d+/).first().waitFor();
});
