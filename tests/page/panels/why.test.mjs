// The values in the Why card: only comparisons have column headings, for each kind of decision.

import assert from "node:assert/strict";
import { test } from "node:test";
import { rendered, settled } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { openCluster } from "../harness/open.mjs";

const SETUP = "raftglass servers=3 noop=off election-timeout=60..60s heartbeat=40s latency=10..10ms disk=1..1ms";
const FIGURE_2 = `${SETUP}
disk S1 holds term 2 log 1:a 2:b
disk S2 holds term 2 log 1:a 1:c
disk S3 holds term 2 log 1:a
timeout S1
wait 2ms
timeout S2
wait 100ms
disconnect S3
propose S1 "set x 5"
wait 50ms
read S1 "x"
wait 50ms
connect S3
timeout S3
timeout S1
wait 15ms`;
const EXTENSIONS = `${SETUP} pre-vote=on check-quorum=on
elect S1
wait 50ms
timeout S3
wait 50ms
transfer S1 S2
wait 100ms
crash S1
crash S3
wait until S2 follower within 200s`;

const LOGS = "lastLogTerm [sender | own], lastLogIndex [sender | own]";
const VOTES = "votes [has | needs], from";
/** The rows of each rule's card, with the column headings that apply to them. */
const ROWS = {
  "Start an election": "currentTerm, votes",
  "Start an election at once": "currentTerm, votes",
  "Ask for pre-votes": "currentTerm, votes",
  "Give a pre-vote": LOGS,
  "Grant the vote": `votedFor, ${LOGS}`,
  "Refuse the vote: already voted": "term [sender | own], votedFor [sender | own]",
  "Refuse the vote: older log": LOGS,
  "Vote not granted": VOTES,
  "Count a vote": VOTES,
  "Win the election": VOTES,
  "Adopt a higher term": "term [sender | own]",
  "Accept the leader": "term [sender | own]",
  "Reject an older term": "term [sender | own]",
  "Check that the logs match": "prevLogIndex [sender | own], prevLogTerm [sender | own], new entries, matchIndex",
  "Delete conflicting entries": "term at 2 [leader | own], deleted",
  "Reject AppendEntries": "prevLogIndex [sender | own], prevLogTerm [sender | own]",
  "Lower nextIndex": "prevLogIndex, term at that index, nextIndex",
  "Commit by counting replicas": "commitIndex, majority: 2 of 3, matchIndex, the entry's term [is | against]",
  "Wait for an entry of its own term": "N, on the disks of, the entry's term [is | against]",
  "Advance commitIndex": "leaderCommit [leader | own], last new entry, commitIndex",
  "Step down without a majority": "heard from [has | needs], from",
  "Transfer leadership": "",
  "Answer a read": "readIndex, from",
  "Nothing to do": "",
};

/** Runs in the page. A screen reader applies a table's column headings to each of its rows, whatever cells they span. */
function readCard() {
  const card = document.querySelector(".why .why-card");
  const texts = (parent, selector) => [...parent.querySelectorAll(selector)].map((cell) => cell.textContent);
  const rows = [...card.querySelectorAll("tbody tr")].map((row) => ({
    name: row.cells[0].firstChild.textContent,
    headings: texts(row.closest("table"), "th[scope=col]"),
    values: texts(row, "td"),
  }));
  return { rule: card.querySelector(".why-rule strong").textContent, rows };
}

/**
 * Returns the cards of all decisions of a script, from the last to the first.
 * @param {import("node:test").TestContext} t
 * @param {string} script
 */
async function cardsOf(t, script) {
  const query = `?paused&at=end&panels=events;logs&script=${encodeURIComponent(script)}`;
  const { page, cluster } = await openCluster(t, { query });
  await page.locator(".why .why-card").waitFor();
  const cards = [await page.evaluate(readCard)];
  // Both scripts begin with a decision at time 0.
  while ((await cluster.view()).timeUs > 0) {
    assert.ok(cards.length < 200, "the first decision is not reached");
    await page.keyboard.press("<");
    await rendered(page);
    const card = await page.evaluate(readCard);
    cards.push(card);
    if (card.rule === "Commit by counting replicas") assert.deepEqual(await violations(page, ".why"), []);
  }
  return cards;
}

test("each value of each kind of decision stands under a true heading, or under none", async (t) => {
  const cards = [...await cardsOf(t, FIGURE_2), ...await cardsOf(t, EXTENSIONS)];
  assert.deepEqual([...new Set(cards.map(({ rule }) => rule))].sort(), Object.keys(ROWS).sort());
  for (const { rule, rows } of cards) {
    const described = rows.map(({ name, headings }) =>
      (headings.length > 0 ? `${name} [${headings.join(" | ").replace(/S\d/, "sender")}]` : name));
    assert.equal(described.join(", "), ROWS[rule], rule);
    for (const { name, headings, values } of rows) {
      assert.match(values.join("|"), headings.length > 0 ? /^[^|]+\|[<=>≠≥]\|[^|]+$/ : /^[^|]+$/, `${rule}: ${name}`);
    }
  }
  const valuesOf = (wanted) => cards.find(({ rule }) => rule === wanted).rows.map(({ values }) => values.join(" "));
  assert.deepEqual(valuesOf("Advance commitIndex"), ["3 > 0", "3", "0 → 3"]);
  assert.deepEqual(valuesOf("Commit by counting replicas"), ["0 → 3", "matchIndex ≥ 3", "S1:\u00A03, S2:\u00A03, S3:\u00A02", "3 = 3"]);
});

/** Runs in the page. Returns the texts of the parts of a card that are cut off by one of its ancestors. */
function cutOff(parts) {
  const isInSight = (part) => {
    const { left, bottom } = part.getBoundingClientRect();
    return part.contains(document.elementFromPoint(left + 12, bottom - 4));
  };
  return parts.filter((part) => !isInSight(part)).map((part) => part.textContent);
}

for (const servers of [5, 9]) {
  test(`with ${servers} servers, a commit's result and its reason are in sight without scrolling`, async (t) => {
    const script = `raftglass servers=${servers} seed=3\nelect S1\nwait 50ms\npropose S1 "set x 5"\nwait until S1 commit 2`;
    const query = `?panels=details,events*,clients,network,script,promises;logs&script=${encodeURIComponent(script)}`;
    const { page, cluster } = await openCluster(t, { query, context: { viewport: { width: 1280, height: 800 } } });
    await cluster.until(({ playing, timeUs }) => timeUs > 0 && !playing, "the end of the script");
    const result = page.locator(".why-card tr", { hasText: /commitIndex|majority/ });
    const assertInSight = async (parts, count, where) => {
      await settled(page);
      assert.deepEqual([await parts.count(), await parts.evaluateAll(cutOff)], [count, []], where);
    };
    await page.locator(".why .why-card").waitFor();
    await assertInSight(servers === 5 ? result.or(page.locator(".why-outcome")) : result, servers === 5 ? 3 : 2, "in Events");
    await cluster.button("Inspect").click();
    await page.getByRole("button", { name: "Why?" }).click();
    for (const [width, height] of servers === 5 ? [[1280, 800], [800, 580], [390, 664]] : [[1280, 800]]) {
      await page.setViewportSize({ width, height });
      await assertInSight(result, 2, `on the stage at ${width}×${height}`);
    }
  });
}
