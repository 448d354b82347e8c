// What happened, as a list, and why: filtered, searched, gone to, read back to the beginning of the run.

import assert from "node:assert/strict";
import { test } from "node:test";
import { rendered } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { openCluster, pastOpen } from "../harness/open.mjs";
import { until } from "../harness/soon.mjs";

const QUERY = "?seed=7&paused&speed=0.5&panels=details,events*,network;logs";

/** The rows that are made, from the top of the list on. */
function rows(page) {
  return page.locator(".events-list li").evaluateAll((rows) =>
    rows.map((row) => ({
      time: row.querySelector("time").textContent,
      kind: row.querySelector(".event-kind").textContent,
      told: row.querySelector(".event-told").textContent,
      present: row.classList.contains("present"),
      ahead: row.classList.contains("ahead"),
    })),
  );
}

const untilRows = (page, holds, what) => until(() => rows(page), holds, what);

test("what happened is listed, found again and gone to", async (t) => {
  const { page, cluster } = await openCluster(t, { query: QUERY });
  const why = page.getByRole("region", { name: "Why" });
  const search = page.getByRole("searchbox", { name: "Search events" });
  await cluster.stepUntil((view) => view.servers.some(({ role }) => role === "leader"));

  await t.test("heartbeats are not listed until they are asked for", async () => {
    await cluster.play();
    await cluster.commit("set x 5");
    await cluster.stop();
    const isThere = (found) => found[0]?.present && found.some(({ told }) => /applies entry \d+: set x 5/.test(told));
    const listed = await untilRows(page, isThere, "the command's rows, and the moment's before all others");
    assert.ok(listed.every(({ kind }) => kind !== "Heartbeats"), JSON.stringify(listed));
    await page.getByRole("button", { name: "7/8 types" }).click();
    const heartbeats = page.getByRole("button", { name: "Heartbeats", exact: true });
    await heartbeats.click();
    await untilRows(page, (found) => found.some(({ kind }) => kind === "Heartbeats"), "heartbeats");
    await heartbeats.click();
    await untilRows(page, (found) => found.every(({ kind }) => kind !== "Heartbeats"), "no heartbeats");
  });

  await t.test("words and servers narrow the list, and nothing says so", async () => {
    await search.fill("UP-TO-DATE log");
    const votes = await untilRows(page, (found) => found.length > 1 && found.every(({ told }) => /log .* up-to-date/.test(told)), "votes");
    assert.ok(votes.every(({ kind }) => kind === "Elections"));
    await search.fill("");
    await page.getByRole("combobox", { name: "Show only this server" }).selectOption("S3");
    await untilRows(page, (found) => found.length > 2 && found.every(({ told }) => /\bS3\b/.test(told)), "S3's rows");
    await search.fill("no such thing");
    const nothing = page.getByText("No events match “no such thing”, S3, 7/8 types.");
    await nothing.waitFor();
    await page.getByRole("button", { name: "Clear the filter" }).click();
    await untilRows(page, (found) => found.length > 5, "all rows again");
    assert.equal(await search.inputValue(), "");
  });

  await t.test("a row leads to its moment, and what comes after lies ahead", async () => {
    await search.fill("votes for");
    const [{ time, told }] = await untilRows(page, (found) => found.length > 1 && found.every(({ told }) => /votes/.test(told)), "votes");
    await page.locator(".events-list li button").first().click();
    await search.fill("");
    const here = await untilRows(page, (found) => found.some(({ present }) => present) && found.some(({ ahead }) => ahead), "the past");
    const row = here.find(({ present }) => present);
    assert.deepEqual([row.time, row.told], [time, told]);
    // The newest stand first, so that all before it are ahead, and only those.
    const place = here.indexOf(row);
    assert.deepEqual(here.map(({ ahead }) => ahead), here.map((_, at) => at < place), `the moment is row ${place}`);
    assert.equal(`${((await cluster.view()).timeUs / 1e6).toFixed(6).slice(0, -3)} s`, time);
    // Who voted is selected, and it is its decisions that are gone through.
    const voter = told.slice(0, 2);
    await why.getByText(`${voter} only`).waitFor();
    assert.equal(await page.locator(".events-list [aria-current]").count(), 1);
  });

  await t.test("a decision is laid open, and the ones beside it are reached by keys", async () => {
    const name = why.locator(".why-rule strong");
    for (let steps = 0; !/^Grant the vote/.test(await name.innerText()); steps += 1) {
      assert.ok(steps < 20, `20 decisions, the last: ${await name.innerText()}`);
      await page.locator("body").press("<");
      await cluster.view();
    }
    const decisive = why.locator(".decides");
    assert.equal(await decisive.count(), 1);
    assert.match(await decisive.innerText(), /lastLogIndex.*\s0\s*=\s*0/s);
    assert.match(await why.locator(".why-outcome").innerText(), /votes for S\d in term 1/);
    assert.match(await why.innerText(), /Figure 2, RequestVote 2; §5\.4\.1/);
    const outcome = await why.locator(".why-outcome").innerText();
    await why.getByRole("button", { name: "Next decision" }).click();
    await page.waitForFunction((before) => document.querySelector(".why-outcome").innerText !== before, outcome);
    await page.locator("body").press("<");
    await page.waitForFunction((before) => document.querySelector(".why-outcome").innerText === before, outcome);
  });

  await t.test("rows are reached by keys", async () => {
    const focused = () => page.evaluate(() => document.activeElement.closest("li")?.querySelector(".event-told").textContent);
    await page.locator(".events-list [data-focus] button").focus();
    const before = await focused();
    await page.keyboard.press("ArrowDown");
    await page.waitForFunction((before) => document.activeElement.closest("li")?.innerText !== before, before);
    const after = await focused();
    assert.notEqual(after, before);
    await page.keyboard.press("Enter");
    await untilRows(page, (found) => found.find(({ present }) => present)?.told === after, "the focused row to be the present one");
  });

  assert.deepEqual(await violations(page, ".events"), []);

  await t.test("all of a long run can be scrolled to, and only what is in sight is made", async () => {
    await page.locator("body").press("Escape");
    await page.getByRole("button", { name: "Back to now" }).click();
    for (let times = 0; times < 12; times += 1) await page.locator("body").press("+");
    await cluster.play();
    for (let number = 0; number < 12; number += 1) await cluster.commit(`set y ${number}`);
    await cluster.stop();
    const list = page.getByRole("region", { name: "What happened" });
    const begins = list.getByText("Start of the run.");
    let made = 0;
    for (let tries = 0; !(await begins.isVisible()); tries += 1) {
      assert.ok(tries < 200, "the beginning of the run is not reached");
      made = Math.max(made, (await rows(page)).length);
      await list.evaluate((list) => list.scrollTo(0, list.scrollHeight));
      await rendered(page);
    }
    assert.ok(made < 60, `${made} rows are made`);
    await list.evaluate((list) => list.scrollTo(0, list.scrollHeight));
    await untilRows(page, (found) => /^S1 starts as a follower/.test(found.at(-1).told), "the first happening");
    await page.getByRole("button", { name: "Oldest first" }).click();
    await page.getByRole("button", { name: "Scroll to the current moment" }).click();
    await untilRows(page, (found) => found.at(-1)?.present, "the last row to be the moment's");
    await list.evaluate((list) => list.scrollTo(0, 0));
    await untilRows(page, (found) => /^S1 starts/.test(found[0].told), "the first row to be the first happening");
  });
});

test("a moment of which nothing is listed yet is shown with what was before it", async (t) => {
  const script = 'raftglass servers=5 seed=1\nelect S1\nwait 3s\npropose S1 "set x 5"\nwait 40ms';
  const { page, cluster } = await openCluster(t, { query: `?script=${encodeURIComponent(script)}&at=3080&panels=details*,events;logs` });
  const head = await cluster.until(({ timeUs }) => timeUs >= 3_080_000, "the moment of the address");
  const strip = page.getByRole("slider", { name: "Position in the run" });
  const { x, y, width } = await strip.boundingBox();
  const go = async (part) => {
    await page.mouse.click(x + width * part, y + 38);
    return cluster.until(({ digest }) => digest !== head.digest, "another moment");
  };
  const scale = 0.1 / (await go(0.1)).timeUs;
  await page.getByRole("button", { name: "Back to now" }).click();
  await cluster.until(({ digest }) => digest === head.digest, "the present");
  // Opened only now, the list begins with what the world remembers: the command, and heartbeats before it.
  await page.locator(".tabs").getByRole("button", { name: "Events", exact: true }).click();
  await untilRows(page, (found) => found.length > 5 && found.every(({ ahead }) => !ahead), "the command's rows");
  const { timeUs } = await go(2_900_000 * scale);
  assert.ok(timeUs > 2_800_000 && timeUs < 3_000_000, `${timeUs} µs is not just before the command`);
  const listed = await untilRows(page, (found) => found.some(({ present }) => present), "the row of the moment");
  assert.ok(parseFloat(listed.find(({ present }) => present).time) < 1, JSON.stringify(listed));
  assert.ok(await page.locator(".events-list [aria-current]").isVisible());
});

test("a click on a violation goes to its event and selects its server", async (t) => {
  const script = `raftglass noop=off election-timeout=60..60s heartbeat=60s commit-only-current-term=off
disk S1 holds term 3 log 1:a 2:b
disk S2 holds term 3 log 1:a 2:b
disk S5 holds term 4 log 1:a 3:c
cut S1 S5
elect S1
wait until S1 commit 2
expect violated CommitOwnTerm S1
crash S1
elect S5
expect violated LeaderCompleteness S5`;
  const { page, cluster } = await openCluster(t, { query: `?script=${encodeURIComponent(script)}&at=end&paused&panels=details;events` });
  // The run pauses at the first violation.
  const first = await cluster.until(({ timeUs, digest }) => timeUs > 0 && digest, "the first violation");
  await cluster.button("Play").click();
  await cluster.until((view) => !view.playing && cluster.server(view, "S5").role === "leader", "the end of the script");
  await pastOpen(page);
  await page.getByRole("searchbox", { name: "Search events" }).fill("violat");
  const violationRows = page.locator(".events-list li").filter({ has: page.getByText("Violations", { exact: true }) });
  await violationRows.nth(1).waitFor();
  await violationRows.last().locator("button").first().click();
  await cluster.until(({ timeUs }) => timeUs === first.timeUs, "the time of the first violation");
  await page.getByRole("region", { name: "Why" }).getByText("S1 only").waitFor();
  const listed = (await rows(page)).filter(({ kind }) => kind === "Violations");
  assert.deepEqual([listed[0].ahead, listed.at(-1).present], [true, true]);
});

test("a write is found as the logs abbreviate it", async (t) => {
  const script = 'raftglass servers=3\nelect S1\npropose S1 "set x 7"\nask c2 "set y 7"\nwait 100ms';
  const { page } = await openCluster(t, { query: `?paused&at=end&panels=events;logs&script=${encodeURIComponent(script)}` });
  await page.getByRole("searchbox", { name: "Search events" }).fill("X=7");
  await rendered(page);
  const found = await untilRows(page, (rows) => rows.length > 0, "the write");
  assert.deepEqual(found.filter(({ told }) => !told.includes("set x 7")), []);
});
