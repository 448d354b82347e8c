// The reason for a decision: its marks in the logs and on the ring, and the sentence that points at them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { advance, advanceUntil, passing } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { LED, after } from "../harness/scenes.mjs";
import { soon } from "../harness/soon.mjs";
import { centre, counts, openStage, sentence } from "../harness/stage.mjs";

const QUIET = "raftglass noop=off election-timeout=60..60s heartbeat=60s backtracking=one-by-one";
const holds = (servers, log) => servers.map((server) => `disk S${server} holds term 3 log ${log}\n`).join("");
const repeat = (entry, count) => Array(count).fill(entry).join(" ");

/** S4 has an entry of term 2 where the others have two of term 3. */
const CONFLICT = `${QUIET}\n${holds([1, 2, 3, 5], "1:a 1:b 3:e 3:f")}${holds([4], "1:a 1:b 2:c")}`;

const words = (page) => page.locator("main .reason-words > *").allTextContents();

/** Returns the IDs of the entries that have a frame around them. */
function framed(page) {
  return page.evaluate(() => {
    const frames = [...document.querySelectorAll("main .operand-frame")].map((frame) => frame.getBoundingClientRect());
    const isFramed = (entry) => {
      const box = entry.getBoundingClientRect();
      return frames.some((frame) => ["left", "right", "top", "bottom"].every((edge) => Math.abs(frame[edge] - box[edge]) < 5));
    };
    const name = (entry) => `${entry.closest("[data-log]").dataset.log}:${entry.dataset.index}`;
    return [...document.querySelectorAll("main .entry[data-index]")].filter((entry) => isFramed(entry.querySelector("rect"))).map(name);
  });
}

test("Step stops at a refused vote, whose two last entries are framed, within the screen's budgets", async (t) => {
  const { page, cluster } = await openStage(t, after(`${CONFLICT}timeout S4`));
  await cluster.button("Step to the next important event").click();
  await soon(() => sentence(page), /^S1 does not vote for S4, whose log ends in an older term/);
  await soon(() => framed(page), ["S1:4", "S4:3"]);
  assert.deepEqual(await words(page), ["Vote refused, since S4's log is older", "Last entries of S4 and S1: term 2 < term 3"]);
  const found = await counts(page);
  assert.ok(found.controls <= 18 && found.words <= 130 && found.smallestText >= 14, JSON.stringify(found));
  assert.deepEqual(await violations(page), []);
  await page.locator(".ask-why").click();
  assert.match(await page.locator(".why-compared .decides").innerText(), /lastLogTerm.*2\s*<\s*3/s);
  assert.deepEqual(await framed(page), ["S1:4", "S4:3"]);
});

test("at the automatic pace a repair is one story, and its marks go afterwards", async (t) => {
  const { page, cluster } = await openStage(t, after(`${CONFLICT.replace("noop=off ", "")}elect S1`));
  await cluster.button("Play").click();
  await soon(() => sentence(page), /^S4 has no entry 4, so S1 steps back/, passing(page));
  await soon(() => framed(page), ["S1:3", "S4:3"], passing(page));
  assert.match(await sentence(page), /^S4 has no entry 4/);
  await soon(() => sentence(page), /^S4 deletes what conflicts, and appends .* from S1/, passing(page));
  assert.deepEqual(await framed(page), ["S1:2", "S4:2"]);
  assert.match((await words(page))[1], /^It deletes its entry 3/);
  await advanceUntil(page.locator(".logs .operands"), { state: "detached" });
});

test("the tally fills as replies arrive", async (t) => {
  const { page, cluster } = await openStage(t, LED);
  await cluster.button("Send a command").click();
  const tally = () => page.locator("main .reason-words b").evaluateAll(([title]) =>
    title && [...title.querySelectorAll("i")].map((dot) => (dot.matches(".got") ? "●" : "○")).join("") + title.textContent);
  await soon(tally, "●○○Entry 2 needs 2 more confirmations", passing(page));
  await soon(tally, "●●●Entry 2 is committed", passing(page));
  await soon(() => page.locator(".logs .yes > .operand-badge").count(), 3);
  assert.match(await sentence(page), /commits entry 2/);
});

test("a word in the sentence has its part's colour, and highlights it", async (t) => {
  const { page } = await openStage(t, after(`${CONFLICT}elect S1\nwait until S4 last 4`));
  const style = (locator, name) => locator.evaluate((element, name) => getComputedStyle(element).getPropertyValue(name), name);
  const [leader, entry] = ["S1", "entries 3 to 4"].map((text) => page.locator(".mention").getByText(text, { exact: true }));
  const [disc, cell] = [page.locator('[data-server="S1"] .disc'), page.locator('[data-log="S4"] [data-index="4"] rect')];
  await soon(() => style(disc, "fill"), await style(leader, "background-color"));
  assert.equal(await style(entry, "--term"), await style(cell, "--term"));
  await leader.hover();
  await page.locator('[data-highlight="S1"]').waitFor();
  await entry.hover();
  await page.locator("[data-highlight]").waitFor({ state: "detached" });
  const [highlight, first, last] = await Promise.all([page.locator(".operands .highlight"), page.locator("#entry-S4-3 rect"), cell].map(centre));
  const expected = { x: (first.x + last.x) / 2, y: last.y };
  assert.ok(Math.hypot(highlight.x - expected.x, highlight.y - expected.y) < 3);
  await page.mouse.move(0, 0);
  await page.locator(".highlight").waitFor({ state: "detached" });
});

test("the crown falls, but with reduced motion it only appears", async (t) => {
  for (const [reducedMotion, animation] of [["no-preference", "fall"], ["reduce", "none"]]) {
    const { page } = await openStage(t, after("raftglass\nelect S1\nwait 40ms\ntimeout S2\nwait until S1 term 2"), { reducedMotion });
    await soon(() => words(page), ["S1 steps down", "Its term 1 < S2's term 2"]);
    assert.equal(await page.locator(".falling").evaluate((crown) => getComputedStyle(crown).animationName), animation);
  }
});

test("with 9 servers and 200 entries, the logs follow the probe, also on a phone", async (t) => {
  const logs = holds([1, 2, 3, 4, 5], `${repeat("1:ab", 100)} ${repeat("3:ab", 100)}`) + holds([7], repeat("1:ab", 150));
  const query = after(`${QUIET} servers=9\n${logs}disconnect S6\ndisconnect S8\ndisconnect S9\nelect S2\nwait until S2 next S7 140`);
  for (const viewport of [{ width: 1366, height: 768 }, { width: 390, height: 844 }]) {
    const { page } = await openStage(t, query, { viewport });
    await soon(() => framed(page), ["S2:140", "S7:140"]);
    const [label, area] = await Promise.all([".reason-words", ".logs"].map((part) => page.locator(part).boundingBox()));
    assert.ok(label.x >= area.x && label.x + label.width <= area.x + area.width + 1, JSON.stringify([label, area]));
  }
});

test("a lesson draws a reason with its note, but not with a question", async (t) => {
  const script = `${CONFLICT}timeout S4\nwait 40ms\nshow reason\n> Refused.\n? Again?\nanswer "Yes" when no leader\nanswer "No" when S4 leader\nwait 1ms`;
  const { page, cluster } = await openCluster(t, { query: `?script=${encodeURIComponent(script)}` });
  await advanceUntil(page.getByText("Refused."));
  await advance(page);
  assert.ok((await words(page))[1].endsWith("term 2 < term 3"));
  await cluster.button("Next").click();
  await advanceUntil(page.getByText("Again?"));
  await soon(() => words(page), []);
});
