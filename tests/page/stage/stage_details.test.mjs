// The default screen by keyboard and by touch, its moving data, and the ways in which the panels open.

import assert from "node:assert/strict";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { fontsAreThere, withTestFonts } from "../harness/fonts.mjs";
import { advance, advanceUntil } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { after, DIVERGED, LED } from "../harness/scenes.mjs";
import { soon } from "../harness/soon.mjs";
import { card, centre, openStage, sentence } from "../harness/stage.mjs";
import { PHONE, swipe } from "../harness/touch.mjs";
import { dropTrace, voteForOldLog } from "../harness/traces.mjs";

const focused = (page) => page.evaluate(() => document.activeElement.getAttribute("aria-label"));

/** Records the animations that start, as "name server". */
function recordAnimations() {
  window.animations = [];
  document.addEventListener("animationstart", ({ animationName, target }) => {
    if (target.matches(".entry > :not(rect)")) return;
    window.animations.push(`${animationName} ${target.closest("[data-server]")?.dataset.server ?? ""}`.trim());
  });
}

const started = (page, name) => page.evaluate((name) => window.animations.filter((animation) => animation.startsWith(name)).sort(), name);

test("the ring stays where it is when the first entry appears", async (t) => {
  const { page, cluster } = await openStage(t, "?seed=4&paused");
  const ring = await page.locator(".stage").boundingBox();
  await cluster.play();
  await advanceUntil(page.locator(".log-row .entry").first());
  assert.deepEqual(await page.locator(".stage").boundingBox(), ring);
});

test("a card that closes does not take the focus from another control", async (t) => {
  const { page } = await openStage(t, `${LED}&paused`);
  await page.locator('[data-server="S3"]').press("Enter");
  await soon(() => focused(page), "Selection");
  await page.getByRole("button", { name: "Play", exact: true }).press("Escape");
  await page.locator(".stage-card").waitFor({ state: "detached" });
  await settled(page);
  assert.equal(await focused(page), "Play");
});

test("the keyboard reaches a server's card, the field for commands and a link, and comes back", async (t) => {
  const { page, cluster } = await openStage(t, `${LED}&paused`);
  await page.locator('[data-server="S3"]').press("Enter");
  await soon(() => focused(page), "Selection");
  for (const name of ["Show its disk", "Close", "Crash S3"]) {
    await page.keyboard.press("Tab");
    assert.equal(await focused(page), name);
  }
  await page.keyboard.press("Enter");
  await soon(() => focused(page), "Restart S3");
  await page.keyboard.press("Escape");
  await soon(() => focused(page), /^S3\b/);
  await page.keyboard.press("/");
  await page.keyboard.type("set name raft");
  await page.keyboard.press("Enter");
  await cluster.answered(/^set name raft: the client waits for a reply/);
  await page.keyboard.press("Escape");
  await page.locator('[data-link="S1-S2"] .link-hit').press("Enter");
  await card(page).getByRole("button", { name: /^Cut/ }).last().click();
  await page.locator('[data-link="S1-S2"] .link.cut').waitFor({ state: "attached" });
});

test("a click pauses a message; dropping or holding it closes its card and plays on", async (t) => {
  const { page, cluster } = await openStage(t, LED);
  for (const [label, effect] of [["Drop", /was dropped/], ["Hold", /h[eo]ld/]]) {
    await cluster.button("Send a command").click();
    const message = page.locator(".glyph:has(.cargo) [role=button]").last();
    await advanceUntil(message);
    await advance(page, 360);
    await message.click();
    await cluster.until(({ playing }) => !playing, "the pause");
    assert.deepEqual(await violations(page), []);
    await card(page).getByRole("button", { name: new RegExp(`^${label}`) }).click();
    await card(page).waitFor({ state: "detached" });
    await soon(() => sentence(page), effect);
    assert.equal((await cluster.view()).playing, true);
  }
  await page.locator(".glyph.held").waitFor();
});

test("on a phone a finger draws a partition and opens a card, and the bar stays in sight", async (t) => {
  const { page, cluster } = await openStage(t, `${LED}&paused`, PHONE, { respondInstead: withTestFonts });
  await fontsAreThere(page);
  await settled(page);
  const [top, bottom] = await Promise.all(["S1", "S3"].map((id) => centre(page.locator(`[data-server="${id}"]`))));
  await swipe(page, [[top.x + 64, top.y - 40], [top.x - 8, bottom.y + 40]]);
  await cluster.button("Heal the network").waitFor();
  await page.locator('[data-server="S4"]').tap();
  await card(page).getByRole("button", { name: "Crash S4" }).tap();
  for (const name of ["Play", "Send a command", "Restart S4"]) {
    const isOnTop = (button) => {
      const { x, y, width, height } = button.getBoundingClientRect();
      return button.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    };
    assert.ok(await page.locator(".transport, .action-bar").getByRole("button", { name, exact: true }).evaluate(isOnTop), `${name} is covered or out of sight`);
  }
  assert.deepEqual(await page.evaluate(() => [document.documentElement.scrollWidth, document.documentElement.scrollHeight]), [390, 844]);
  assert.deepEqual(await violations(page), []);
});

test("entries appear in their rows, a crash drains memory, and a restart or a reload reads it back", async (t) => {
  const { page, cluster } = await openStage(t, LED, {}, { before: (page) => page.addInitScript(recordAnimations) });
  await cluster.button("Send a command").click();
  await cluster.untilStates(Array(5).fill("x=1"));
  await soon(async () => (await started(page, "append")).length, 5);
  const { id } = await cluster.leader();
  await cluster.button("Crash the leader").click();
  await soon(() => started(page, "drain"), [`drain ${id}`]);
  await cluster.button(`Restart ${id}`).click();
  await soon(() => started(page, "read-back"), [`read-back ${id}`]);
  await page.reload();
  await soon(() => started(page, "read-back"), [1, 2, 3, 4, 5].map((number) => `read-back S${number}`));
});

test("with reduced motion nothing is animated", async (t) => {
  const { page, cluster } = await openStage(t, LED, { reducedMotion: "reduce" }, { before: (page) => page.addInitScript(recordAnimations) });
  await cluster.button("Send a command").click();
  await cluster.untilStates(Array(5).fill("x=1"));
  await cluster.button("Crash the leader").click();
  await cluster.leader();
  assert.deepEqual(await started(page, ""), []);
});

test("an entry says that it can never commit", async (t) => {
  const { page } = await openStage(t, DIVERGED);
  const doomed = await page.locator(".log-row .entry", { hasText: "can never commit" }).evaluateAll((entries) => entries.map(({ id }) => id));
  assert.deepEqual(doomed, ["S1", "S2"].flatMap((server) => [4, 5, 6].map((index) => `entry-${server}-${index}`)));
  await page.locator("#entry-S1-5").click();
  await card(page).getByText(/^Can never commit/).waitFor();
  assert.deepEqual(await violations(page), []);
});

test("a lagging log says where it ends", async (t) => {
  const commands = Array.from({ length: 40 }, (_, number) => `propose S1 "set x ${number}"`).join("\n");
  const { page } = await openStage(t, after(`raftglass seed=4\nelect S1\nwait 60ms\ncrash S5\n${commands}\nwait 100ms`));
  await soon(() => page.locator(".log-row:has(.log-end)").evaluateAll((rows) => rows.map((row) => `${row.dataset.log} ${row.querySelector(".log-end").textContent}`)), ["S5 ← ends at 1"]);
});

test("the panels are open for panels=, hide= and a layout that an earlier release has saved", async (t) => {
  const saved = (page) => page.addInitScript(() => localStorage.setItem("raftglass/preference/panels", "details,script*;logs"));
  for (const [query, before, tabs] of [["&panels=events;logs", undefined, 2], ["&hide=head", undefined, 8], ["", saved, 3]]) {
    const { page } = await openCluster(t, { query: `${LED}&paused${query}`, before });
    assert.equal(await page.locator("button[data-panel]").count(), tabs, query);
  }
});

test("a trace that is dropped during the introduction shows its logs and terms", async (t) => {
  const { page } = await openCluster(t);
  await page.locator(".before-terms .introduction").waitFor();
  await dropTrace(page, voteForOldLog());
  await page.locator(".player .server-term").first().waitFor();
  await page.locator(".player .log-row .entry").first().waitFor();
});

test("long logs show their newest entries", async (t) => {
  const { page } = await openStage(t, after(`elect S2\n${'propose S2 "incr x"\n'.repeat(200)}wait 100ms`));
  await settled(page);
  assert.equal(await page.locator(".log-indexes > text").last().textContent(), "201");
  assert.equal(await page.locator(".logs .follow").count(), 0);
});

test("in a small window, the card of each server is whole", async (t) => {
  const { page } = await openStage(t, `${LED}&paused`, { viewport: { width: 800, height: 580 } });
  for (const digit of "12345") {
    await page.keyboard.press(digit);
    await card(page).getByRole("heading", { name: `S${digit}` }).waitFor();
    await soon(() => card(page).evaluate((shown) => shown.scrollHeight <= shown.clientHeight + 1), true);
  }
});
