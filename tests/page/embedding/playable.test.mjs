// A playable figure in a host page without a script of its own. Its logic is tested in crates/view/tests/reader.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { openCourses } from "../harness/course-pages.mjs";
import { advance, advanceUntil, passing } from "../harness/frames.mjs";
import { openPage } from "../harness/open.mjs";
import { offlineProfile, savePage } from "../harness/single-file.mjs";
import { soon } from "../harness/soon.mjs";

const SCRIPT = readFileSync("www/learn/raft/play/majority.raft", "utf8");
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true };

const button = (frame, name) => frame.locator(".figure-bar").getByRole("button", { name });
const says = (frame, text) => advanceUntil(frame.getByRole("status").filter({ hasText: text }));
const hasTicks = (frame, count) => soon(() => frame.locator(".figure-goals .reached").count(), count, passing(frame));
const focusedName = (frame) => frame.evaluate(() => document.activeElement.ariaLabel ?? document.activeElement.textContent);

async function open(t, context, script = SCRIPT) {
  const files = { "page.html": `<raft-glass src="own.raft"></raft-glass><p style="height: 300vh">`, "own.raft": script };
  const { page, visit } = await openCourses(t, files, { context });
  const frame = await visit("page.html");
  await says(frame, "S1 is the leader");
  return { page, frame };
}

test("the keyboard reaches every goal, and the host gets the result", async (t) => {
  const { page, frame } = await open(t, {});
  await page.evaluate(() => addEventListener("raft-result", ({ detail }) => (window.points = detail.points)));
  const names = [];
  while (names.length < 6) {
    await page.keyboard.press("Tab");
    names.push(await focusedName(frame));
  }
  assert.deepEqual(names, ["Write x = 2", "Crash a follower", "Restart one", "Pause", "Start again", "Show me"]);

  const press = (name) => button(frame, name).press("Enter");
  await press("Restart one");
  await says(frame, "All servers are running.");
  await press("Write");
  await hasTicks(frame, 1);
  await press("Show me");
  await advanceUntil(frame.locator(".acting", { hasText: "Crash a follower" }));
  await soon(() => focusedName(frame), "Try it yourself");
  await page.keyboard.press("Enter");
  await advanceUntil(button(frame, "Show me"));
  await hasTicks(frame, 1);

  // No frame passes between the press and the picture.
  await press("Crash a follower");
  await soon(() => frame.locator(".server.stopped").count(), 1);
  await page.keyboard.press("Space");
  await press("Write");
  await hasTicks(frame, 2);
  for (const name of ["Crash a follower", "Write", "Restart one"]) await press(name);
  await hasTicks(frame, 3);
  await soon(() => page.evaluate(() => window.points), 3, passing(frame));
  assert.match(await frame.locator(".texts").ariaSnapshot(), /S1: leader, x = 4[^]*S5: crashed[^]*x=4, so it is committed/);
  assert.doesNotMatch(await frame.locator("main").innerText(), /term|\bT1\b|vote|memory|disk|§/i);
  assert.deepEqual(await violations(frame, "body"), []);
  await press("Start again");
  await hasTicks(frame, 0);
});

test("it fits a phone, runs only in sight, and under reduced motion from the first press", async (t) => {
  const { page, frame } = await open(t, { ...PHONE, reducedMotion: "reduce" });
  await soon(() => advance(page), false);
  await button(frame, "Write").tap();
  await hasTicks(frame, 1);
  assert.equal((await page.locator("raft-glass").boundingBox()).height, 580);
  const edges = await frame.evaluate(() => {
    const parts = [".stage", ".logs", ".reason-words", ".outcome", ".verbs", ".figure-goals"];
    const boxes = parts.map((part) => document.querySelector(part).getBoundingClientRect());
    return [0, ...boxes.flatMap(({ top, bottom }) => [top, bottom]), innerHeight].map(Math.round);
  });
  assert.deepEqual(edges, edges.toSorted((a, b) => a - b));
  await page.evaluate(() => scrollTo(0, 1_200));
  await soon(() => advance(page), false);
});

test("a figure with nine servers grows after a press", async (t) => {
  const { frame } = await open(t, PHONE, 'raftglass servers=9\nelect S1\nbutton write\ngoal "Write." when request waits\npress write');
  await button(frame, "Write").tap();
  await soon(() => frame.evaluate(() => document.querySelector(".figure-bar").getBoundingClientRect().bottom <= innerHeight + 1), true);
});

test("a figure with five buttons grows as it loads, and keeps the size of its ring", async (t) => {
  const ringHeight = async (frame) => (await frame.locator(".stage").boundingBox()).height;
  const { frame: usual } = await open(t, PHONE);
  const buttons = 'button partition\nbutton "Write to the old leader" write outdated\nbutton write';
  const { frame } = await open(t, PHONE, SCRIPT.replace("button write", buttons));
  await soon(() => frame.evaluate(() => innerHeight > 580 && document.documentElement.scrollHeight <= innerHeight), true, passing(frame));
  assert.ok(await ringHeight(frame) >= 0.95 * await ringHeight(usual));
});

test("Space scrolls the page after a click on the picture", async (t) => {
  const { page, frame } = await open(t, {});
  await frame.locator(".outcome").click();
  await page.keyboard.press("Space");
  await soon(() => page.evaluate(() => scrollY > 0), true);
  assert.ok(await button(frame, "Pause").isVisible());
  await page.keyboard.press("Shift+Space");
  await soon(() => page.evaluate(() => scrollY), 0);
});

test("a mistake in a button or in the solution is shown with its line", async (t) => {
  for (const [script, message] of [
    ['elect S1\nbutton "Crash" crash S9', /Line 2.*There is no S9/],
    ['elect S1\nbutton write\ngoal "Write." when write commits', /Line 3.*This goal has no solution/],
  ]) {
    const { page } = await openPage(t, { query: `?embed&script=${encodeURIComponent(script)}`, ready: null });
    await page.getByText(message).waitFor();
  }
});

test("a saved page keeps the buttons, and its ticks after a reload", async (t) => {
  const { page } = await openPage(t, { query: `?script=${encodeURIComponent(SCRIPT)}` });
  await says(page, "S1 is the leader");
  await page.getByRole("button", { name: "Share" }).click();
  const openFile = await offlineProfile(t);
  const saved = await openFile(await savePage(t, page));
  await says(saved, "S1 is the leader");
  await button(saved, "Write").click();
  await hasTicks(saved, 1);
  await saved.reload();
  await says(saved, "S1 is the leader");
  await hasTicks(saved, 1);
});
