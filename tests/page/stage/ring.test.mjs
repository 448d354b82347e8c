// The ring: timers from the real deadlines, messages where their real latency has brought them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { leaderOf } from "../harness/cluster.mjs";
import { openCluster } from "../harness/open.mjs";
import { PHONE, swipe } from "../harness/touch.mjs";
import { soon } from "../harness/soon.mjs";
import { arcOffsets } from "../harness/timers.mjs";

/** "12.3 ms of 45 ms left", or "in 12.3 ms. Latency: 45 ms", as the share that is left. */
function shareLeft(words) {
  const [, left, whole] = words.match(/([\d.]+) ms\D+([\d.]+) ms/);
  return Number(left) / Number(whole);
}

function assertNear(found, expected, tolerance, what) {
  assert.ok(Math.abs(found - expected) <= tolerance, `${what}: ${found}, not ${expected}`);
}

test("a timer's arc is what is left until its deadline", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?speed=1&seed=111", panels: true });
  await cluster.leader();
  await cluster.stop();
  const inspector = page.getByRole("region", { name: "Inspector" });
  const left = new Set();
  for (const { id } of (await cluster.view()).servers) {
    await cluster.inspect(id);
    await inspector.getByRole("heading", { name: id }).waitFor();
    const said = await inspector.getByText(/(Election|Heartbeat) timer: /).innerText();
    // Election timers have one scale, the longest timeout of the settings: the shortest arc runs out first.
    const expected = said.startsWith("Election") ? Number(/([\d.]+) ms/.exec(said)[1]) / 300 : shareLeft(said);
    const [offset] = await arcOffsets(page, `[data-timer="${id}"]`);
    assertNear(1 - Number(offset) / 1000, expected, 0.01, `what is left of ${id}'s timer`);
    left.add(offset);
  }
  assert.ok(left.size > 1, "all timers are alike");
});

test("the arcs move while time passes", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?speed=1/50&seed=112" });
  const offsets = () => arcOffsets(page);
  await cluster.leader();
  const before = await offsets();
  const { timeUs } = await cluster.view();
  await cluster.until((view) => view.timeUs > timeUs + 5_000, "5 ms of virtual time");
  const after = await offsets();
  assert.deepEqual(after.map((offset, at) => offset !== before[at]), Array(5).fill(true), `${before} and then ${after}`);
});

/** Measures, in the page, how much of its way from beside one server to beside the other each message has behind it. */
function measureMessages() {
  const middle = (element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    return [(left + right) / 2, (top + bottom) / 2];
  };
  return [...document.querySelectorAll("[data-message]")].map((element) => {
    const disc = (id) => document.querySelector(`[data-server="${id}"] .timer-track`);
    const [x, y] = middle(element.querySelector(".outline"));
    const [[x1, y1], [x2, y2]] = [middle(disc(element.dataset.from)), middle(disc(element.dataset.to))];
    const length = Math.hypot(x2 - x1, y2 - y1);
    const along = ((x - x1) * (x2 - x1) + (y - y1) * (y2 - y1)) / length;
    const width = (shape) => shape.getBoundingClientRect().width;
    const edge = (width(disc(element.dataset.from)) + width(element.querySelector(".outline"))) / 2;
    const beside = Math.abs((x - x1) * (y2 - y1) - (y - y1) * (x2 - x1)) / length;
    return { share: (along - edge) / (length - 2 * edge), beside };
  });
}

test("messages are on their links, in proportion to their latency", async (t) => {
  // At this moment S5 asks for votes, and three of its messages are on their way, far from each other.
  const { page } = await openCluster(t, { query: "?paused&seed=113&at=171" });
  const measured = await page.evaluate(measureMessages);
  assert.equal(measured.length, 3, "other messages are on their way");
  for (const [at, { share, beside }] of measured.entries()) {
    assert.ok(beside < 15, `message ${at} is ${beside} pixels off its link`);
    const message = page.locator("[data-message]").nth(at);
    await message.locator(".hit").click({ force: true });
    await soon(() => message.getAttribute("class"), /selected/);
    const journey = page.locator(".inspector .journey");
    assertNear(1 - shareLeft(await journey.innerText()), share, 0.05, `the way of message ${at}`);
  }
});

test("kinds of messages and roles of servers are told apart by shape, not by colour alone", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?paused&seed=114" });
  const shapes = new Map();
  const look = async () => {
    const seen = await page.evaluate(() => [...document.querySelectorAll("[data-message]")].map((element) => [
      element.dataset.message, [...element.querySelectorAll("path, rect")].map((shape) => shape.getAttribute("d") ?? shape.tagName).join(" "),
    ]));
    for (const [kind, shape] of seen) shapes.set(kind, (shapes.get(kind) ?? new Set()).add(shape));
    return shapes.size === 4;
  };
  for (let steps = 0; !(await look()); steps += 1) {
    assert.ok(steps < 200, `only ${[...shapes.keys()]} were seen`);
    await page.keyboard.press(".");
    await cluster.view();
  }
  const all = [...shapes.values()].flatMap((drawn) => [...drawn]);
  assert.equal(new Set(all).size, all.length, "two kinds look the same");
  await cluster.stepUntil(leaderOf);
  const drawn = (role) => page.locator(`[data-role="${role}"]`).first().evaluate((server) => server.closest(".server").querySelectorAll("path").length);
  assert.notEqual(await drawn("leader"), await drawn("follower"));
});

test("a finger that goes sideways over the ring does not leave the page, one that goes up scrolls it", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=115", context: PHONE, panels: true });
  await page.evaluate(() => {
    window.taken = 0;
    document.querySelector(".stage").addEventListener("pointercancel", () => { window.taken += 1; });
  });
  const { x, y, width, height } = await page.locator(".stage").boundingBox();
  const [left, middle, right] = [0.2, 0.5, 0.8].map((part) => x + width * part);
  await swipe(page, [[left, y + height / 2], [right, y + height / 2]]);
  assert.equal(await page.evaluate(() => window.taken), 0, "the browser took it for its own");
  await swipe(page, [[middle, y + height * 0.9], [middle, y + height * 0.2]]);
  await page.waitForFunction(() => scrollY > 50);
});
