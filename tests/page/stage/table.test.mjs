// The table of disks says what it shows and stays still, and each mark has one meaning.

import assert from "node:assert/strict";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { fontsAreThere, withTestFonts } from "../harness/fonts.mjs";
import { advance, advanceUntil } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { DIVERGED, LED, after } from "../harness/scenes.mjs";
import { soon } from "../harness/soon.mjs";
import { card, openStage } from "../harness/stage.mjs";
import { Student } from "../harness/student.mjs";

const SMALL = { viewport: { width: 800, height: 580 } };
const texts = (locator) => () => locator.filter({ visible: true }).allTextContents();

test("the first index is named, an empty column has no number, and a command without effect is quoted", async (t) => {
  const { page } = await openStage(t, after('raftglass\nelect S1\npropose S1 "set x 5"\npropose S1 "x=7"\nwait 100ms'));
  await soon(texts(page.locator(".log-indexes > text")), ["index 1", "2", "3"]);
  await soon(texts(page.locator('[data-log="S1"] .entry-command')), ["no-op", "x=5", "“x=7”"]);
  await page.locator('[data-server="S2"]').click();
  await soon(() => page.locator(".log-key").innerText(), /^In memory\s+commitIndex/);
});

test("the columns stay in place throughout a lesson", async (t) => {
  const { page } = await openCluster(t, { query: "?lesson=figure-8&speed=10" });
  const places = new Set();
  const onCard = async () => {
    await settled(page);
    places.add((await page.locator('.entry[data-index="2"] rect').first().boundingBox()).x);
  };
  await new Student(page, { onCard }).finishTask();
  assert.equal(places.size, 1, [...places].join());
});

test("during playback, the table neither moves nor blinks", async (t) => {
  const { page, cluster } = await openStage(t, "?servers=5&seed=2&at=600", SMALL, { respondInstead: withTestFonts });
  await fontsAreThere(page);
  const look = () => {
    const logs = document.querySelector(".logs");
    const { top, height } = logs.getBoundingClientRect();
    return [top, height, logs.querySelector(".heading").innerText, logs.querySelectorAll(".log-name .unsaved").length].join();
  };
  const looks = new Set();
  for (const button of ["Crash the leader", "Send a command"]) {
    await cluster.button(button).click();
    for (let frame = 0; frame < 50; frame += 1) {
      await advance(page, 200, 100);
      looks.add(await page.evaluate(look));
    }
  }
  assert.equal(looks.size, 1, [...looks].join("\n"));
});

test("an entry in flight is not filled, and its arrowhead is on the side of its receiver", async (t) => {
  const { page } = await openStage(t, DIVERGED);
  const found = await page.locator(".glyph:has(.cargo)").first().evaluate((message) => {
    const centre = (element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return { x: x + width / 2, y: y + height / 2 };
    };
    const receiver = centre(document.querySelector(`[data-server="${message.dataset.to}"]`));
    const distance = (element) => Math.hypot(centre(element).x - receiver.x, centre(element).y - receiver.y);
    const entry = message.querySelector(".cargo rect + rect");
    const { fill } = getComputedStyle(entry);
    entry.style.fill = "var(--panel)";
    return {
      isOutlined: fill === getComputedStyle(entry).fill,
      pointsForward: distance(message.firstElementChild) < distance(entry),
    };
  });
  assert.deepEqual(found, { isOutlined: true, pointsForward: true });
});

test("a lesson has the legend, which fits its dialog", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?lesson=one-entry&speed=10" });
  await advanceUntil(page.locator(".lesson-card"));
  await cluster.button("Legend").click();
  const dialog = page.getByRole("dialog");
  for (const mark of ["no-op", /^client/, /^retry/, "not the leader's entry", /^old$/, /^outdated/]) await dialog.getByText(mark).waitFor();
  // Some samples have no term, and so no colour of their own.
  const fills = await dialog.locator(".entry rect").evaluateAll((boxes) => boxes.map((box) => getComputedStyle(box).fill));
  assert.ok(fills.length > 0 && !fills.includes("rgb(0, 0, 0)"), fills.join());
  const onStage = await dialog.locator("ul").first().locator("span").allTextContents();
  assert.deepEqual(onStage.slice(0, 3), ["leader", "follower", "each term has a colour"]);
  assert.ok(!onStage.includes("network partition") && onStage.length < 12, onStage.join());
  for (const width of [1440, 800, 360]) {
    await page.setViewportSize({ width, height: 580 });
    assert.equal(await dialog.evaluate((box) => box.scrollWidth - box.clientWidth), 0, `at ${width} px`);
  }
  assert.deepEqual(await violations(page, "dialog"), []);
});

test("the disks stay beside the diagram, which a button closes", async (t) => {
  const { page, cluster } = await openCluster(t, { query: `${LED}&paused`, panels: true });
  await soon(texts(page.locator(".bottom button")), ["Diagram"]);
  await cluster.button("Diagram").click();
  await page.locator(".shows-diagram").waitFor();
  assert.ok(await page.locator(".logs").isVisible());
  await cluster.button("Close the panel").click();
  await soon(texts(page.locator(".bottom button")), ["Diagram"]);
});

test("a challenge labels its goal, keeps Hint in place, and opens each card at its title", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?challenge=forgotten-vote", context: SMALL });
  await advanceUntil(page.locator('[data-playing="false"] .goals'));
  assert.match(await page.locator(".goals").ariaSnapshot(), /Goal: Election Safety/);
  await page.locator('[data-server="S1"]').click();
  await card(page).getByRole("button", { name: "Time out S1" }).click();
  await cluster.button("Start again").waitFor();
  assert.match(await page.locator(".lesson-go button").first().innerText(), /^Hint/);
  await card(page).getByText("More").click();
  await card(page).evaluate((box) => box.scrollBy(0, 100));
  assert.ok(await card(page).evaluate((box) => box.scrollTop > 0));
  await page.locator('[data-server="S2"]').click();
  await soon(() => card(page).evaluate((box) => box.scrollTop), 0);
});

test("Learn begins with the article for a newcomer", async (t) => {
  const { page } = await openCluster(t, { query: "?learn" });
  await soon(() => page.locator("dialog header + *").innerText(), /^Raft in ten minutes/);
});
