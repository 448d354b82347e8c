// The time view, which a script chooses with `show diagram`.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { command, press, shows } from "../harness/tasks.mjs";

const WHO_VOTES = readFileSync(new URL("../../released/scripts/20-time-view.raft", import.meta.url), "utf8");

const words = (page) => page.locator(".time-view svg text").allTextContents();
const counts = (page) => Promise.all([".time-view", ".ring [data-server]"].map((part) => page.locator(part).count()));

for (const [width, height] of [[1280, 720], [800, 580], [390, 664]]) {
  test(`at ${width}×${height}, the figure grows with a key's answer, stays in place, and shrinks with Back`, async (t) => {
    const { page } = await openCluster(t, { query: `?speed=10&script=${encodeURIComponent(WHO_VOTES)}`, context: { viewport: { width, height } } });
    // A phone scrolls to a long text.
    const heads = () => page.locator(".dg-head .disc").evaluateAll((all) => all.map((disc) => {
      const { x, y } = disc.getBoundingClientRect();
      return [x, y + scrollY].map(Math.round);
    }));
    await shows(page, "For whom will S3 vote?");
    await settled(page);
    const [question, places] = [await words(page), await heads()];
    assert.deepEqual(["30 ms", "45 ms", "100 ms", "55"].filter((word) => !question.includes(word)), []);
    assert.equal(await page.locator(".dg-arrow").count(), 0);
    await page.getByRole("group", { name: "Space-time diagram" }).getByText("S1's timer expires in 30 ms.").waitFor({ state: "attached" });

    await page.keyboard.press("2");
    await shows(page, "S4's request arrives");
    await settled(page);
    assert.equal(await page.locator('.dg-arrow[data-kind="RequestVote"]').count(), 6);
    assert.deepEqual(await heads(), places);
    assert.deepEqual(await violations(page), []);

    await press(page, "Back");
    await soon(() => words(page), question);
  });
}

test("Do it performs a prompt, Inspect restores the ring, and the ring stays once the reader has acted", async (t) => {
  const { page } = await openCluster(t, { query: "?lesson=disruptive-server&speed=10" });
  await press(page, "Do it");
  await shows(page, "S5 is now in term 5.");
  await soon(() => counts(page), [1, 0]);
  const inspect = page.getByRole("button", { name: "Inspect", exact: true });
  await inspect.click();
  await soon(() => counts(page), [0, 5]);
  await inspect.click();
  await soon(() => counts(page), [1, 0]);

  await inspect.click();
  await command(page, "crash S3");
  await inspect.click();
  await settled(page);
  assert.deepEqual(await counts(page), [0, 5]);
  await press(page, "Return to this step");
  await soon(() => counts(page), [1, 0]);
});

test("while time passes, the leader's head is not drawn again, which would restart its animation", async (t) => {
  const script = "raftglass seed=3\nelect S1\nwait 100ms\nshow diagram\n> Before.\nwait 200ms\n> After.";
  const { page } = await openCluster(t, { query: `?speed=0.2&script=${encodeURIComponent(script)}` });
  await shows(page, "Before.");
  const crown = await page.locator(".dg-head .crown").elementHandle();
  await press(page, "Next");
  await shows(page, "After.");
  assert.ok((await words(page)).includes("200 ms"));
  assert.ok(await crown.evaluate((element) => element.isConnected));
});
