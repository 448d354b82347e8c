// A duration without a unit is an error in new input, and is in microseconds in stored data.

import assert from "node:assert/strict";
import { test } from "node:test";
import { dropFile } from "../harness/drop.mjs";
import { advanceDuring, advanceUntil } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";

const OFFER = /a unit: ms, or us to keep the run as it was/;
/** Reaches its note only if 2000 is in microseconds. Unlike other lines, one with a role is stored as it was typed. */
const LESSON = "raftglass servers=3\nelect S1\ntimer follower 2000\nwait until any candidate within 3ms\n> In time.\n> Done.\n";
const reachesNote = (scope) => advanceUntil(scope.getByText("In time.").first());

test("the palette and a dropped script need units", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=5" });
  await page.keyboard.press("Control+k");
  const line = page.getByRole("combobox", { name: "Question or command" });
  await line.fill("wait until leader within 2000");
  await page.getByRole("option", { name: "2000us" }).waitFor();
  await page.keyboard.press("Enter");
  await soon(async () => (await line.inputValue()).trim(), "wait until leader within 2000ms");
  await page.keyboard.press("Escape");
  await dropFile(page, LESSON, "quiz.raft");
  await page.getByText(OFFER).first().waitFor();
});

test("a link, a reload and a saved page read microseconds", async (t) => {
  const { page } = await openCluster(t, { query: `?speed=10&script=${encodeURIComponent(LESSON)}` });
  await reachesNote(page);
  await page.reload();
  await reachesNote(page);

  const other = await openCluster(t, { query: "?speed=10&seed=5" });
  const content = JSON.stringify({ name: "quiz", script: LESSON });
  await dropFile(other.page, `<!doctype html><script id="page-content">${content}</script>`, "quiz.html");
  await reachesNote(other.page);
});

test("the calls of a figure's host need units", async (t) => {
  const { page, frameOf } = await openHost(t, { body: `<raft-glass id="one" speed="10" loading="eager" script="${LESSON.replace("2000", "2000us")}"></raft-glass>` });
  await reachesNote(await frameOf("#one"));
  const messages = await advanceDuring(page, page.locator("#one").evaluate(async (glass) => {
    const message = (promise) => promise.then(() => "done", (error) => error.message);
    return [await message(glass.run("wait 2000")), await message(glass.reset("wait 2000"))];
  }));
  for (const message of messages) assert.match(message, OFFER);
});
