// The page where its colours and movements are not its own: on paper, in high contrast, for who wants nothing to move.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { passing } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { arcOffsets } from "../harness/timers.mjs";

/** The page with all of its style sheets. */
async function openWhole(t, options) {
  const opened = await openCluster(t, options);
  await opened.page.waitForFunction(() => document.querySelector('link[href^="later-"]')?.sheet);
  return opened;
}

const colour = (page, selector, property) =>
  page.locator(selector).first().evaluate((element, name) => getComputedStyle(element)[name], property);

test("on paper a dark page is dark letters on white, and nothing of it is cut off", async (t) => {
  const { page, cluster } = await openWhole(t, { query: "?speed=10&seed=141&theme=dark", panels: true });
  await cluster.commit("set x 5");
  await cluster.stop();
  await page.emulateMedia({ media: "print" });
  assert.equal(await colour(page, "html", "backgroundColor"), "rgb(255, 255, 255)");
  assert.deepEqual(await violations(page), []);
  const cut = await page.evaluate(() => [...document.querySelectorAll(".stage, .logs, .details")]
    .filter((part) => part.scrollHeight > part.clientHeight + 1)
    .map((part) => part.className));
  assert.deepEqual(cut, []);
});

test("in high contrast a leader is told from its followers in the logs as well", async (t) => {
  const { page, cluster } = await openWhole(t, { query: "?speed=10&seed=142", context: { forcedColors: "active" } });
  const { id } = await cluster.leader();
  await cluster.stop();
  const dots = await page.locator(".log-name").evaluateAll((names) => names.map((name) =>
    [name.textContent.trim().slice(0, 2), getComputedStyle(name, "::before").backgroundColor]));
  const [, leads] = dots.find(([name]) => name === id);
  assert.deepEqual(dots.filter(([, background]) => background === leads).map(([name]) => name), [id]);
});

test("nothing glides any more as soon as somebody wants that", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?speed=0.01&seed=143" });
  // Then the arcs go in tenths.
  const glides = async () => (await arcOffsets(page)).some((offset) => offset % 100);
  await cluster.until(({ playing }) => playing, "the start");
  await soon(glides, true, passing(page));
  await page.emulateMedia({ reducedMotion: "reduce" });
  await soon(glides, false, passing(page));
});
