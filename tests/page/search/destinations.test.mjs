// Words that lead to a place in the page, without changing the run.

import assert from "node:assert/strict";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { openCluster } from "../harness/open.mjs";
import { command } from "../harness/tasks.mjs";

const DESTINATIONS = {
  print: ".dialog.learn .practice-print",
  chaos: ".dock.shows-network",
  "random faults": ".dock.shows-network",
  "Ask 1000 runs": ".dock.shows-rules",
  linearizable: ".dock.shows-clients",
  "space-time diagram": ".dock.shows-diagram",
  "hide logs": ".dialog .arranging",
  "hide the logs": ".dialog .arranging",
  "result code": ".dialog .share",
  "get started": ".dialog.learn .course-article",
  "Getting started": ".dialog.learn .course-article",
  "get help": ".dialog.learn",
  python: ".dialog .debugging",
  lab: ".dialog .debugging",
  "MIT lab": ".dialog .debugging",
  inspect: ".page.with-panels",
  svg: ".dialog:has-text('For slides and paper')",
  csv: ".dock.shows-rules",
  chinese: "html:lang(zh)",
};

/** Searches for a word, and chooses the first result. */
async function goTo(page, word) {
  await page.keyboard.press("Control+k");
  const field = page.getByRole("combobox", { name: "Question or command" });
  await field.fill(word);
  await settled(page);
  await field.press("Enter");
  await settled(page);
}

for (const [word, selector] of Object.entries(DESTINATIONS)) {
  test(`“${word}” leads to its place, and leaves the run as it is`, async (t) => {
    const { page, cluster } = await openCluster(t, { query: "?seed=33&paused&at=400" });
    const before = await cluster.view();
    await goTo(page, word);
    assert.ok(await page.locator(selector).isVisible());
    const after = await cluster.view();
    assert.deepEqual([after.digest, after.timeUs], [before.digest, before.timeUs]);
  });
}

for (const viewport of [{ width: 1366, height: 650 }, { width: 390, height: 664 }]) {
  test(`a section that is found is scrolled into sight, at a width of ${viewport.width} px`, async (t) => {
    const { page } = await openCluster(t, { query: "?seed=33&paused&at=400", context: { viewport } });
    for (const [word, heading] of [["chaos", "Chaos"], ["latency loss", "Settings"], ["Ask 1000 runs", "Ask 1000 runs"]]) {
      await goTo(page, word);
      const isInSight = await page.getByRole("heading", { name: heading, exact: true }).evaluate((element) => {
        const { x, y, height } = element.getBoundingClientRect();
        return element.contains(document.elementFromPoint(x + 4, y + height / 2));
      });
      assert.ok(isInSight, word);
    }
  });
}

test("“exam” still leads to practice questions first", async (t) => {
  const { page } = await openCluster(t, { query: "?seed=33&paused" });
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Question or command" }).fill("exam");
  await settled(page);
  assert.match(await page.getByRole("dialog").getByRole("option").first().innerText(), /^Practice/);
});

test("a client's command is sent although its words are search words", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?seed=33&speed=10" });
  await cluster.leader();
  for (const line of ["get course", "del seed"]) {
    await command(page, line);
    await cluster.answered(new RegExp(`^${line}: `));
  }
});
