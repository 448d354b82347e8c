// What lessons say is what the page shows at that moment, and what is pressed is seen on a phone, too.

import assert from "node:assert/strict";
import { test } from "node:test";
import { leaderOf } from "../harness/cluster.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { PHONE } from "../harness/touch.mjs";
import { arcOffsets } from "../harness/timers.mjs";

const card = (page) => page.locator(".lesson-card:not(.passing)");
const step = (page, number) => advanceUntil(card(page).getByText(new RegExp(`^${number} of \\d+$`)));
const next = (page) => card(page).getByRole("button", { name: "Next", exact: true }).click();
const server = (page, id) => page.locator(".server", { has: page.locator(`[data-server="${id}"]`) });

test("a disk that loses writes is drawn as one, and so is a server that is cut off from all", async (t) => {
  const { page } = await openCluster(t, { query: "?lesson=saved-too-late&speed=10" });
  await step(page, 1);
  await next(page);
  await step(page, 2);
  await page.locator(".log-name", { hasText: /^S2.*loses writes$/ }).waitFor({ state: "attached" });
  await server(page, "S3").locator(".fault-badge").waitFor({ state: "attached" });
  assert.equal(await page.locator(".stage").locator(".fault-badge, .boundary, .group-letter").count(), 1);
  // The leader has committed the entry, and a crash of S2 would lose it.
  await page.locator('[data-log="S1"] .entry.committed').waitFor({ state: "attached" });
  await page.locator('[data-log="S2"] .entry.in-memory').waitFor({ state: "attached" });
});

test("the timer that runs out first has the shortest arc", async (t) => {
  const { page } = await openCluster(t, { query: "?lesson=first-election&speed=10" });
  await step(page, 1);
  const arcs = (await arcOffsets(page)).map((offset) => 1000 - offset);
  // 70, 80, 30, 90 and 100 of at most 300 ms are left.
  assert.deepEqual(arcs.map((arc) => Math.round(arc * 0.3)), [70, 80, 30, 90, 100]);
});

test("on a phone the cluster stays in sight while something is tried, and a lesson has the logs at hand", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?seed=5&speed=1", context: PHONE });
  await cluster.leader();
  await page.getByRole("button", { name: "Send a command" }).tap();
  const crash = page.getByRole("button", { name: "Crash the leader" });
  await crash.tap();
  const leader = leaderOf(await cluster.view())?.id;
  const ring = await page.locator(".stage").boundingBox();
  assert.ok(ring.y >= 0 && ring.y + ring.height <= (await crash.boundingBox()).y, JSON.stringify(ring));
  await cluster.until((view) => leaderOf(view) && leaderOf(view).id !== leader, "another leader");

  await page.goto(page.url().replace(/\?.*/, "?lesson=one-entry&speed=10"));
  await step(page, 1);
  await next(page);
  await step(page, 2);
  const [says, logs] = [await card(page).boundingBox(), await page.locator(".logs").boundingBox()];
  assert.ok(logs.y - says.y - says.height < 60, "something stands between the lesson and the logs");
});

test("on a phone the logs of Figure 7 are whole, and what a tapped server can do is in sight", async (t) => {
  const { page } = await openCluster(t, { query: "?lesson=figure-7&speed=10", context: PHONE });
  await step(page, 1);
  const entries = page.locator('[data-log="S5"] .entry');
  await soon(() => entries.count(), 12);
  const last = await entries.last().boundingBox();
  assert.ok(last.x + last.width <= PHONE.viewport.width, JSON.stringify(last));
  assert.equal(await entries.locator(".entry-term").last().textContent(), "7");

  await page.locator('[data-server="S2"]').tap();
  const crash = page.getByRole("button", { name: "Crash S2", exact: true });
  await soon(async () => {
    const [ring, button] = [await page.locator(".stage").boundingBox(), await crash.boundingBox()];
    return ring.y >= 0 && button.y > ring.y + ring.height && button.y + button.height < PHONE.viewport.height;
  }, true);
});

test("as a panel of the side dock, the logs have the width, and begin with a whole entry", async (t) => {
  const script = `elect S1\n${["set x 5", "incr x", "set y 7", "set z 1", "del z"].map((command) => `propose S1 "${command}"\nwait 60ms`).join("\n")}`;
  const { page, cluster } = await openCluster(t, { query: `?paused&panels=logs*;events&at=end&script=${encodeURIComponent(script)}` });
  await cluster.until(({ digest }) => digest, "the end of the script");
  const logs = await page.locator(".logs").boundingBox();
  const rows = await page.locator(".log-scroller").boundingBox();
  assert.ok(rows.width > logs.width / 2, `${rows.width} of ${logs.width}`);
  const first = page.locator('[data-log="S1"] .entry rect').first();
  // The logs have a fractional width, and scroll by whole pixels.
  await soon(async () => (await first.boundingBox()).x > rows.x - 0.5, true);
});
