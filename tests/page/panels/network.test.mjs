// Faults on the page: lines drawn across the ring, links, messages, servers, dials, chaos; each is in the record.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { faultsOf } from "../harness/boxes.mjs";
import { leaderOf } from "../harness/cluster.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { assertReplays, saved } from "../harness/record.mjs";
import { soon } from "../harness/soon.mjs";
import { PHONE, swipe } from "../harness/touch.mjs";

/** Opens the page, and waits until it has a leader and its tools. */
async function openTools(t, query, options) {
  const opened = await openCluster(t, { query, ...options });
  await opened.cluster.leader();
  await opened.page.locator(".tl-strip").waitFor();
  return opened;
}

/** The middle of a server's disc on the screen. */
async function middle(page, id) {
  const { x, y, width, height } = await page.locator(`[data-server="${id}"] .disc`).boundingBox();
  return [x + width / 2, y + height / 2];
}

/** The point between two servers. */
async function between(page, one, other) {
  const [[x1, y1], [x2, y2]] = [await middle(page, one), await middle(page, other)];
  return [(x1 + x2) / 2, (y1 + y2) / 2];
}

async function drag(page, from, to) {
  await page.mouse.move(...from);
  await page.mouse.down();
  await page.mouse.move(...to, { steps: 6 });
  await page.mouse.up();
}

/** The lines of the record, each without its place. */
async function actions(page, cluster) {
  await cluster.stop();
  const { actions } = await saved(page);
  return actions.map((line) => line.replace(/^@\d+ #\d+ /, ""));
}

test("a drawn line parts the servers on its two sides: the majority elects, the minority does not", async (t) => {
  const { page, cluster } = await openTools(t, "?speed=10&seed=71");
  await cluster.stop();
  await drag(page, await between(page, "S1", "S5"), await between(page, "S2", "S3"));
  await page.locator(".boundary").waitFor({ state: "attached" });
  assert.deepEqual(await page.locator(".group-letter").allTextContents(), ["A", "A", "B", "B", "B"]);
  // Space still plays.
  await page.keyboard.press("Space");
  const view = await cluster.until(({ servers }) => {
    const [minority, majority] = [servers.slice(0, 2), servers.slice(2)];
    const leads = majority.find(({ role }) => role === "leader");
    return leads && majority.every(({ term, commitIndex }) => term === leads.term && commitIndex > Math.max(...minority.map((it) => it.commitIndex)));
  }, "a leader among S3, S4 and S5 that commits");
  assert.ok(["S3", "S4", "S5"].includes(leaderOf(view).id));
  const minority = view.servers.slice(0, 2).filter(({ role }) => role === "leader");
  assert.ok(minority.every(({ term }) => term === 1), "somebody was elected by a minority");

  // Dragged to the others, S2 hears the new leader.
  await drag(page, await middle(page, "S2"), await middle(page, "S3"));
  await cluster.until((now) => cluster.server(now, "S2").commitIndex >= leaderOf(view).commitIndex, "S2 to catch up");
  await cluster.button("Heal the network").click();
  await cluster.until(({ servers }) => servers.every(({ term }) => term === servers[0].term), "one term");
  const lines = await actions(page, cluster);
  assert.deepEqual(lines, ["partition S1 S2 | S3 S4 S5", "partition S1 | S2 S3 S4 S5", "heal-all"]);
});

test("with Shift held a line can be drawn at any time, and by taps on servers the network is split, too", async (t) => {
  const { page, cluster } = await openTools(t, "?speed=10&seed=72", { panels: true });
  await page.keyboard.down("Shift");
  const [x, y] = await middle(page, "S1");
  await drag(page, [x - 150, y + 75], [x + 150, y + 75]);
  await page.keyboard.up("Shift");
  // Lines are for groups: a single server shows by itself that it is cut off.
  await page.locator(".stage .cut .fault-badge").waitFor({ state: "attached" });
  assert.equal(await page.locator(".stage :is(.boundary, .group-letter)").count(), 0);
  await cluster.button("Network").click();
  await cluster.button("Heal all links").click();
  for (const id of ["S2", "S4"]) await cluster.button(`${id} in group A`).click();
  await soon(() => page.locator("p.planned").innerText(), /^S1 S3 S5 \| S2 S4\s+S1, S3 and S5 are a majority of 5/);
  await cluster.button("Partition").click();
  // No line parts servers that are no neighbours.
  await page.locator(".links .group-tint").nth(1).waitFor({ state: "attached" });
  assert.equal(await page.locator(".stage .boundary").count(), 0);
  await cluster.button("Isolate the leader").click();
  const lines = await actions(page, cluster);
  assert.deepEqual(lines.slice(0, 3), ["partition S1 | S2 S3 S4 S5", "heal-all", "partition S1 S3 S5 | S2 S4"]);
  assert.match(lines[3], /^partition (S1 \| S2 S3 S4 S5|S1( S\d){3} \| S\d)/);
});

test("a finger draws a line, too, and the page stands still under it", async (t) => {
  const { page, cluster } = await openTools(t, "?speed=10&seed=71", { context: PHONE });
  await cluster.stop();
  const before = await page.evaluate(() => scrollY);
  // Up and to the side: as a page is scrolled, and as one goes back to the page before.
  await swipe(page, [await between(page, "S2", "S3"), await between(page, "S1", "S5")]);
  await page.locator(".boundary").waitFor({ state: "attached" });
  assert.equal(await page.evaluate(() => scrollY), before, "the page was scrolled");
  assert.deepEqual(await faultsOf(page), []);
  // After the line, a tap still chooses a server.
  await page.locator('[data-server="S4"] .disc').tap();
  await page.getByRole("heading", { name: "S4" }).waitFor();
  assert.deepEqual(await actions(page, cluster), ["partition S1 S2 | S3 S4 S5"]);
});

test("a line changes nothing if it parts no servers, is cancelled by Escape, or repeats the partition", async (t) => {
  const { page, cluster } = await openTools(t, "?speed=10&seed=79");
  await cluster.stop();
  const [x, y] = await middle(page, "S1");
  // Beside all servers.
  await drag(page, [x + 150, y - 20], [x + 220, y]);
  await page.mouse.move(...await between(page, "S1", "S5"));
  await page.mouse.down();
  await page.mouse.move(...await between(page, "S2", "S3"), { steps: 6 });
  await soon(() => page.locator(".stage-hint").innerText(), /^S1 S2 \| S3 S4 S5/);
  await page.keyboard.press("Escape");
  await page.locator(".stage .stroke").waitFor({ state: "detached" });
  await page.mouse.up();
  await page.locator('[data-server="S1"] .disc').click();
  await page.getByRole("heading", { name: "S1" }).waitFor();
  for (const line of [[[x - 150, y + 75], [x + 150, y + 75]], [[x + 150, y + 75], [x - 150, y + 75]]]) {
    await drag(page, ...line);
    await page.locator(".stage .cut .fault-badge").waitFor({ state: "attached" });
  }
  assert.deepEqual(await actions(page, cluster), ["partition S1 | S2 S3 S4 S5"]);
});

test("a line may begin at a message and end at a server, and neither is chosen by that", async (t) => {
  const { page, cluster } = await openTools(t, "?speed=10&seed=78");
  await cluster.stepUntil(({ messages }) => messages.length > 0);
  const under = await page.locator("[data-message]").first().boundingBox();
  const from = [under.x + under.width / 2, under.y + under.height / 2];
  assert.ok(await page.evaluate(([x, y]) => Boolean(document.elementFromPoint(x, y).closest("[data-message]")), from));
  const parted = page.locator(".stage").locator(".boundary, .cut .fault-badge");
  await page.keyboard.down("Shift");
  for (const id of ["S2", "S3", "S4", "S5"]) {
    await drag(page, from, await middle(page, id));
    if (await parted.count()) break;
  }
  await page.keyboard.up("Shift");
  await parted.first().waitFor({ state: "attached" });
  assert.equal(await page.locator(".stage .selected").count(), 0, "something was chosen");
});

test("one direction of a link is cut, slow or healed, in the table and at the link itself", async (t) => {
  const { page, cluster } = await openTools(t, "?speed=10&seed=73", { panels: true });
  const { id } = await cluster.leader();
  const other = id === "S1" ? "S2" : "S1";
  await cluster.stop();
  await cluster.button("Network").click();
  await cluster.button(`${id} → ${other}: working`).press("Enter");
  await page.locator(`[data-way="${id}-${other}"].cut`).waitFor({ state: "attached" });
  await page.locator(`[data-way="${other}-${id}"].whole`).waitFor({ state: "attached" });
  const first = (await cluster.view()).servers[0].term;
  await cluster.play();
  await cluster.until(({ servers }) => servers.some(({ term }) => term > first), "who is not heard from to be given up");
  await cluster.stop();
  await cluster.button(`${id} → ${other}: cut`).click();
  await cluster.button(`${id} → ${other}: slow, 50 to 100 ms longer`).waitFor();

  const [one, two] = [id, other].sort();
  await page.locator(`[data-link="${one}-${two}"] .link-hit`).dispatchEvent("click");
  await page.getByRole("heading", { name: `Link ${one} – ${two}` }).waitFor();
  await cluster.button(`Heal ${id} → ${other}`).click();
  await cluster.button(`Cut ${one} – ${two}, both directions`).click();
  await page.locator(`[data-link="${one}-${two}"] .link.cut`).waitFor({ state: "attached" });
  assert.deepEqual(await actions(page, cluster), [
    `cut ${id} ${other}`, `heal ${id} ${other}`, `slow ${id} ${other} 50..100ms`, `heal ${id} ${other}`,
    `cut ${one} ${two}`, `cut ${two} ${one}`,
  ]);
});

test("a message is held, released, doubled and dropped, by buttons and by keys", async (t) => {
  const { page, cluster } = await openTools(t, "?speed=10&seed=74", { panels: true });
  await cluster.stepUntil(({ messages }) => messages.length > 0);
  const held = page.locator("[data-message].held");
  const messages = async () => (await cluster.view()).messages.length;
  await page.keyboard.press("m");
  await page.getByRole("button", { name: /^Hold .+ from S\d to S\d$/ }).click();
  await held.waitFor({ state: "attached" });
  const place = await held.getAttribute("transform");
  for (let steps = 0; steps < 12; steps += 1) await page.keyboard.press(".");
  assert.equal(await held.getAttribute("transform"), place, "it has moved");
  await page.keyboard.press("h");
  await held.waitFor({ state: "detached" });
  const before = await messages();
  await page.getByRole("button", { name: /^Duplicate / }).click();
  await soon(messages, before + 1);
  await page.keyboard.press("u");
  await soon(messages, before + 2);
  await page.getByRole("button", { name: /^Drop / }).click();
  await soon(messages, before + 1);
  const lines = await actions(page, cluster);
  assert.deepEqual(lines.map((line) => line.split(" ")[0]), ["hold", "release", "duplicate", "duplicate", "drop"]);
  assert.equal(new Set(lines.map((line) => line.split(" ")[1])).size, 1, "not the same message");
});

test("a server is paused, its timers are frozen and set, its disk fails, it hands over and is read from", async (t) => {
  const { page, cluster } = await openTools(t, "?speed=10&seed=75", { panels: true });
  const { id } = await cluster.leader();
  const other = id === "S1" ? "S2" : "S1";
  await cluster.commit("set x 5");
  await cluster.inspect(id);
  await page.getByText("More", { exact: true }).click();
  await cluster.button(`Read from ${id}`).click();
  await advanceUntil(page.getByText(/^x: 5 \(read at index \d+/));
  await page.getByRole("combobox", { name: `Transfer ${id}'s leadership to` }).selectOption(other);
  await cluster.button(`Transfer the leadership of ${id}`).click();
  await cluster.until((view) => leaderOf(view)?.id === other, `${other} to lead`);
  await cluster.button(`Freeze timers of ${id}`).click();
  await cluster.button(`Unfreeze timers of ${id}`).click();
  await page.getByRole("spinbutton", { name: `Milliseconds until ${id}'s timer runs out` }).fill("12.5");
  await cluster.button(`Set timer of ${id}`).click();
  await cluster.button(`Suspend ${id}`).click();
  await cluster.button(`Resume ${id}`).click();
  await cluster.button("Show its disk").click();
  for (const name of ["Slow disk of", "Normal speed for the disk of", "Fake fsync on", "Restore fsync on", "Fail disk of"]) {
    await page.getByRole("button", { name: new RegExp(`^${name} ${id}`) }).click();
  }
  const lines = await actions(page, cluster);
  assert.deepEqual(lines.slice(1), [
    `read ${id} "x"`, `transfer ${id} ${other}`, `freeze ${id}`, `thaw ${id}`, `timer ${id} 12500us`, `pause ${id}`, `resume ${id}`,
    `disk ${id} slow 50..150ms`, `disk ${id} slow 0..0ms`, `disk ${id} fake-fsync`, `disk ${id} real-fsync`, `disk ${id} fail`,
  ]);
});

/** Of each dial: its name and unit, a value, its line in the record, what is said of it. */
const DIALS = [
  ["Latency in ms", "200", "dial latency 200..210ms", /No election can succeed: .* up to 430 ms.* after 300 ms/],
  ["Jitter in ms", "120", "dial latency 5..125ms", /heartbeats arrive up to 170 ms apart, but a follower may start an election after 150 ms/],
  ["Loss in %", "40", "dial loss 400000", /40 % of all messages are lost, so about every .* a follower misses 3 or more heartbeats in a row/],
  ["Duplication in %", "12.5", "dial duplication 125000", /A leader can last with these settings: heartbeats arrive at most 60 ms apart/],
  ["Election timeout in ms", "30", "dial election-timeout 30..180ms", /a follower may start an election after 30 ms/],
  ["Timeout range in ms", "0", "dial election-timeout 150..150ms", /Votes will be split: election timeouts differ by at most 0 ms/],
  ["Heartbeat in ms", "400", "dial heartbeat 400ms", /No leader can last: heartbeats arrive up to 410 ms apart/],
  ["Disk latency in ms", "80", "dial disk 80..84ms", /Some elections may fail: .* up to 198 ms/],
  ["Disk jitter in ms", "100", "dial disk 1..101ms", /Some elections may fail: .* up to 232 ms/],
];

test("each dial has its line in the record and its hint, and all go back to how it began", async (t) => {
  const { page, cluster } = await openTools(t, "?speed=10&seed=76", { panels: true });
  await cluster.stop();
  await cluster.button("Network").click();
  const hints = page.locator(".hints");
  for (const [name, value, , hint] of DIALS) {
    const field = page.getByRole("spinbutton", { name, exact: true });
    await field.fill(value);
    await field.press("Enter");
    await hints.getByText(hint).waitFor();
    await cluster.button("Reset").click();
    await hints.getByText("A leader can last with these settings").waitFor();
  }
  const lines = await actions(page, cluster);
  assert.deepEqual(lines.filter((_, at) => at % 2 === 0), DIALS.map(([, , line]) => line));
  await page.getByRole("slider", { name: "Heartbeat" }).press("ArrowRight");
  await soon(async () => (await actions(page, cluster)).at(-1), "dial heartbeat 75ms");
});

test("a number means the same however it is typed, and one that no dial can take is told and not taken", async (t) => {
  const { page, cluster } = await openTools(t, "?speed=10&seed=76", { panels: true });
  await cluster.stop();
  await cluster.button("Network").click();
  const field = page.getByRole("spinbutton", { name: "Latency in ms", exact: true });
  const shown = (value) => soon(() => field.inputValue(), value);
  const type = async (text) => {
    await field.selectText();
    await page.keyboard.type(text);
    await page.keyboard.press("Enter");
  };
  const TAKEN = { "0,5": "0.5", "1,5": "1.5", "7.25": "7.25", "０，５": "0.5", "1 500": "1500", "2 s": "2000" };
  for (const [text, value] of Object.entries(TAKEN)) {
    await type(text);
    await shown(value);
  }
  const told = page.locator(".knobs").getByRole("alert");
  for (const [text, why] of Object.entries({ "-5": "from 0 to 60000 ms", "100000": "from 0 to 60000 ms", "1,500": "1500 or 1.5", "fast": "not a number in ms" })) {
    await type(text);
    await told.filter({ hasText: `“${text}”` }).filter({ hasText: why }).waitFor();
    await shown("2000");
  }
  await field.press("ArrowUp");
  await shown("2001");
  await told.waitFor({ state: "detached" });
  const lines = await actions(page, cluster);
  const least = lines.map((line) => line.replace(/^dial latency (\d+)\.\.\d+(\w+)$/, "$1$2"));
  assert.deepEqual(least, ["500us", "1500us", "7250us", "500us", "1500ms", "2000ms", "2001ms"]);
});

test("chaos is seeded and in the record, which replays without it; then everything heals", async (t) => {
  const { page, cluster } = await openTools(t, "?speed=10&seed=77", { panels: true });
  await cluster.button("Network").click();
  await page.getByRole("textbox", { name: "Chaos seed" }).fill("4711");
  await page.getByRole("textbox", { name: "Chaos seed" }).press("Enter");
  const chaos = page.getByRole("slider", { name: "Chaos" });
  await chaos.press("End");
  await soon(() => chaos.getAttribute("aria-valuetext"), "wild");
  const { timeUs } = await cluster.view();
  await cluster.until((view) => view.timeUs > timeUs + 3_000_000, "three seconds of chaos");
  await chaos.press("Home");
  const actions = await assertReplays(page, cluster);
  assert.ok(actions.length > 8, `${actions.length} actions`);
  await cluster.button("Heal everything").click();
  await cluster.button("Heal everything").and(page.locator(":disabled")).waitFor();
  await cluster.play();
  await cluster.until((view) => leaderOf(view) && view.servers.every(({ term, role }) => role !== "stopped" && term === leaderOf(view).term), "a leader of all");
  await assertReplays(page, cluster);
});

test("axe finds nothing in the faults", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?speed=10&seed=78", panels: true });
  await cluster.leader();
  await cluster.button("Network").click();
  await cluster.button("Isolate the leader").click();
  await cluster.button("S1 in group A").click();
  await page.locator(".boundary").first().waitFor({ state: "attached" });
  await cluster.stop();
  assert.deepEqual(await violations(page), [], "the tab");
  await page.locator('[data-link="S1-S2"] .link-hit').dispatchEvent("click");
  await page.getByRole("heading", { name: "Link S1 – S2" }).waitFor();
  assert.deepEqual(await violations(page, ".side"), [], "a link");
  await cluster.inspect("S1");
  await page.getByText("More", { exact: true }).click();
  await cluster.button("Suspend S1").click();
  assert.deepEqual(await violations(page, "main, .side"), [], "a paused server");
});
