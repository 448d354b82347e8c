// Presenter mode: large type, few controls, steps by a remote control's keys.

import assert from "node:assert/strict";
import { test } from "node:test";
import { rendered, settled } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { leaderOf } from "../harness/cluster.mjs";
import { openFromLearn } from "../harness/course.mjs";
import { showsStep } from "../harness/course-pages.mjs";
import { advance } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { reload } from "../harness/tasks.mjs";

test("a speaker steps from one thing worth telling to the next, and back", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?seed=5&present&speed=1", panels: true });
  await cluster.leader();
  const bar = page.getByRole("region", { name: "Presenter mode" });
  await bar.waitFor();
  await cluster.stop();
  assert.match(await bar.innerText(), /seed 5/);
  assert.equal(await page.locator(".side").isVisible(), false);
  assert.equal(await page.locator(".command").isVisible(), false);
  const size = (selector) => page.locator(selector).first().evaluate((it) => Number.parseFloat(getComputedStyle(it).fontSize));
  assert.ok(await size(".narration > div") >= 26, "the narration is not large");
  assert.deepEqual(await violations(page), []);

  // Each press goes on to the next thing, animated, and stands still there.
  const { timeUs: stood } = await cluster.view();
  await page.keyboard.press("PageUp");
  await cluster.until((view) => !view.playing && view.timeUs < stood, "the step before");
  const narration = () => page.locator(".narration").innerText();
  const times = [];
  for (let press = 0; press < 4; press += 1) {
    const before = await cluster.view();
    await page.keyboard.press("PageDown");
    await cluster.until((view) => !view.playing && view.timeUs > before.timeUs, "the next step");
    times.push((await cluster.view()).timeUs);
    if (press === 0) await cluster.button("Next step").waitFor();
    // Something to tell, soon: a crash, and what comes of it.
    if (press === 1) {
      const { id } = leaderOf(await cluster.view());
      await page.keyboard.press("Control+k");
      await page.getByRole("combobox", { name: "Question or command" }).fill(`crash ${id}`);
      await page.keyboard.press("Enter");
      await page.getByRole("dialog").waitFor({ state: "detached" });
    }
  }
  assert.match(await narration(), /asks? for|vot|leader|term|commit/i);
  const here = times.at(-1);
  await page.keyboard.press("PageUp");
  await cluster.until((view) => view.timeUs === times.at(-2), "the step before");
  await page.getByRole("button", { name: "Now" }).last().click();
  await cluster.until((view) => view.timeUs === here, "the present");

  // Black, and back with any press; the remote control's last key leaves.
  await page.keyboard.press("b");
  await page.locator(".blank").waitFor();
  await page.keyboard.press("PageDown");
  await page.locator(".blank").waitFor({ state: "detached" });
  await page.keyboard.press("Escape");
  await bar.waitFor({ state: "detached" });
  assert.ok(await page.locator(".side").isVisible());
  await page.keyboard.press("p");
  await bar.waitFor();
  await page.getByRole("button", { name: "Exit presenter mode" }).click();
  await bar.waitFor({ state: "detached" });
});

test("on a free run, Page Up undoes each Page Down, even one that still plays or has found nothing", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?servers=3&seed=7&present&paused" });
  const screen = async () => {
    const { timeUs, digest, playing } = await cluster.view();
    return { timeUs, digest, playing, sentence: await page.locator(".narration").innerText() };
  };
  const pageDown = async () => {
    await page.keyboard.press("PageDown");
    await rendered(page);
    await cluster.until(({ playing }) => !playing, "the next stop");
    return screen();
  };
  const pageUpTo = async (expected) => {
    await page.keyboard.press("PageUp");
    await soon(screen, expected);
  };
  const seen = [await screen()];
  while (seen.at(-1).timeUs < 1_500_000) seen.push(await pageDown());
  assert.ok(seen.length > 5, "the election has too few stops");
  for (const expected of seen.toReversed().slice(1)) await pageUpTo(expected);

  await page.keyboard.press("PageDown");
  await advance(page);
  await pageUpTo(seen[0]);
  for (const expected of seen.slice(1, 5)) assert.deepEqual(await pageDown(), expected);
});

test("a reload keeps presenter mode on or off, in any history entry", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?seed=5&paused" });
  const bar = page.getByRole("region", { name: "Presenter mode" });
  const reloadWithBars = async (count) => {
    await soon(() => bar.count(), count);
    await reload(page);
    await cluster.until(({ digest }) => digest, "the tools");
    await soon(() => bar.count(), count);
  };
  await page.keyboard.press("p");
  await reloadWithBars(1);
  await page.keyboard.press("Escape");
  await reloadWithBars(0);

  await cluster.button("Learn").click();
  await openFromLearn(page, "The first election");
  await showsStep(page, /1 of 8/);
  await page.keyboard.press("p");
  await bar.waitFor();
  await page.goBack();
  await page.locator(".action-bar").waitFor();
  await settled(page);
  await reloadWithBars(1);
});

test("a lesson's text and logs grow with the screen, and a remote control passes its questions", async (t) => {
  const { page } = await openCluster(t, { query: "?lesson=figure-8&present&speed=10", context: { viewport: { width: 1024, height: 768 } } });
  await showsStep(page, /1 of 10/);
  const heights = () => settled(page).then(() => page.evaluate(() => [".lesson-says p", ".entry-command"].map((selector) => {
    const range = new Range();
    range.selectNodeContents(document.querySelector(`:is(.lesson-card, .log-row) ${selector}`));
    return range.getClientRects()[0].height;
  })));
  const small = await heights();
  await page.setViewportSize({ width: 1920, height: 1080 });
  for (const [index, height] of (await heights()).entries()) assert.ok(height > 1.3 * small[index], `${small[index]} px grew to ${height} px`);
  for (const [key, step] of [["PageDown", /2 of 10/], ["PageDown", /3 of 10/], ["PageDown", /4 of 10/], ["PageDown", /The answer is/], ["PageUp", /4 of 10/]]) {
    await page.keyboard.press(key);
    await showsStep(page, step);
  }
});
