// Several figures on a long page: they leave its scroll position and its swipes alone, and keep their tasks.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Cluster } from "../harness/cluster.mjs";
import { openCourses, showsStep } from "../harness/course-pages.mjs";
import { FIRST_NOTE, LESSON } from "../harness/figure.mjs";
import { advanceUntil, browserFrames } from "../harness/frames.mjs";
import { soon } from "../harness/soon.mjs";
import { answer, card, press, shows } from "../harness/tasks.mjs";
import { PHONE, swipe } from "../harness/touch.mjs";

const PAGE = `<meta name="viewport" content="width=device-width">
  <style>body { max-width: 700px; margin: auto } .dark { color: white; background: black } p { height: 900px; margin: 0 }</style>
  <raft-glass id="lesson" lesson="split-vote" speed="10"></raft-glass>
  <raft-glass id="challenge" challenge="elect-s3"></raft-glass>
  <p id="text">Read this</p>
  <raft-glass id="exam" practice="elected-2-71"></raft-glass>
  <p>More</p>
  <iframe id="plain" src="index.html?embed&seed=7&paused&at=500" width="100%" height="580" loading="lazy" style="border: 0"></iframe>
  <p>More</p><p id="end">The end</p>`;

async function open(t, context, body = PAGE) {
  const opened = await openCourses(t, { "page.html": body }, { context });
  await opened.page.goto(`${opened.url}page.html`);
  return opened;
}

const top = (page, id) => page.locator(id).evaluate((element) => Math.round(element.getBoundingClientRect().top));
const scrollY = (page) => page.evaluate(() => Math.round(scrollY));

/** Scrolls until the element's upper edge is `y` pixels below that of the window. */
async function place(page, id, y) {
  await page.locator(id).evaluate((element, y) => scrollBy(0, element.getBoundingClientRect().top - y), y);
  await browserFrames(page, 2);
}

test("a change of theme or window size leaves the scroll position", async (t) => {
  const { page, frameOf } = await open(t);
  await shows(await frameOf("#lesson"), "1 of 7");
  const frame = await frameOf("#challenge");
  await shows(frame, "0 actions so far");
  await place(page, "#challenge", -220);
  await page.locator("body").evaluate((body) => body.classList.add("dark"));
  await soon(() => frame.locator("html").getAttribute("data-theme"), "dark");
  assert.equal(await scrollY(page), 800);
  await page.setViewportSize({ width: 650, height: 800 });
  await frame.waitForFunction(() => innerWidth === 650);
  await browserFrames(page, 3);
  assert.equal(await scrollY(page), 800);
  assert.equal(await page.locator("html[style], body[style]").count(), 0);
});

for (const anchoring of ["auto", "none"]) {
  test(`figures above the window load and grow without moving the text, with overflow-anchor: ${anchoring}`, async (t) => {
    const more = `<style>html { overflow-anchor: ${anchoring} }</style><iframe id="course" src="about:blank" width="600" height="500"></iframe>`;
    const { page } = await open(t, {}, PAGE + more);
    await place(page, "#text", -100);
    await page.setViewportSize({ width: 500, height: 900 });
    await soon(() => page.locator("#challenge").evaluate((figure) => figure.offsetHeight >= 700), true);
    await page.locator("#challenge").evaluate((figure) => figure.setAttribute("panels", "details;diagram"));
    await Promise.all(["#lesson", "#challenge", "#exam"].map((id) => page.locator(id).evaluate((figure) => figure.state())));
    // This figure opens a dialog by itself.
    await page.locator("#course").evaluate((frame) => frame.setAttribute("src", "index.html?embed&learn"));
    await page.frameLocator("#course").locator("dialog[open]").getByText("A split vote").first().waitFor({ state: "attached" });
    await browserFrames(page, 3);
    assert.equal(await top(page, "#text"), -100);
  });
}

test("working in a figure that is partly visible leaves the scroll position", async (t) => {
  const { page, frameOf } = await open(t, { viewport: { width: 900, height: 500 } });
  await place(page, "#exam", 0);
  const exam = await frameOf("#exam");
  await advanceUntil(card(exam).locator(".choices"));
  await card(exam).locator(".lesson-place").click();
  await place(page, "#exam", 440);
  await page.keyboard.press("1");
  await page.keyboard.press("Enter");
  await advanceUntil(card(exam).locator("[data-taken]").first());
  await browserFrames(page, 3);
  assert.equal(await top(page, "#exam"), 440);

  await place(page, "#challenge", 0);
  const challenge = await frameOf("#challenge");
  await shows(challenge, "0 actions so far");
  const server = await challenge.locator("[data-server=S1]").boundingBox();
  const y = Math.round(480 - server.y - server.height / 2);
  await place(page, "#challenge", y);
  await page.mouse.click(server.x + server.width / 2, 480);
  await challenge.locator(".stage-card").waitFor();
  await page.keyboard.press("/");
  await browserFrames(page, 3);
  assert.equal(await top(page, "#challenge"), y);
});

for (const id of ["#challenge", "#plain"]) {
  test(`a vertical swipe over ${id} scrolls the page, and a sideways one after a tap draws a partition`, async (t) => {
    const { page, frameOf } = await open(t, PHONE);
    await place(page, id, 100);
    const frame = id === "#plain" ? await (await page.waitForSelector(id)).contentFrame() : await frameOf(id);
    await frame.locator(".stage.divisible").waitFor();
    const cluster = new Cluster(frame);
    await cluster.until(({ playing, digest }) => !playing && digest, "the start");
    const heal = cluster.button("Heal the network");
    const swipeOverRing = async () => {
      await place(page, id, 100);
      const { x, y, width, height } = await frame.locator(".ring").boundingBox();
      await swipe(page, [[x + width * 0.6, y + height * 0.95], [x + width * 0.6, y + height * 0.05]]);
      await browserFrames(page, 3);
      return { scrolled: (await top(page, id)) < 50, partitioned: await heal.isVisible() };
    };
    const tap = async () => {
      await place(page, id, 100);
      await frame.locator(".texts").tap({ position: { x: 4, y: 4 } });
    };
    const passive = { scrolled: true, partitioned: false };
    assert.deepEqual(await swipeOverRing(), passive);
    if (id === "#plain") {
      await place(page, id, 100);
      const { x, y, height } = await frame.locator(".strip [role=slider]").boundingBox();
      await swipe(page, [[x + 10, y + height / 2], [x + 10, y - 150]]);
      assert.equal((await cluster.view()).timeUs, 500_000, "a swipe over the timeline has moved through time");
    }
    await tap();
    await page.touchscreen.tap(200, 820);
    assert.deepEqual(await swipeOverRing(), passive, "after a tap beside the figure");
    await tap();
    await place(page, "#end", 0);
    await frame.locator("html[data-passive]").waitFor({ state: "attached" });
    assert.deepEqual(await swipeOverRing(), passive, "after the figure has left the screen");
    await tap();
    assert.deepEqual(await swipeOverRing(), passive, "after a tap on the figure");
    await place(page, id, 100);
    const { x, y, width, height } = await frame.locator(".ring").boundingBox();
    await page.touchscreen.tap(x + 4, y + height / 2);
    assert.deepEqual(await swipeOverRing(), passive, "after a tap on the stage");
    await place(page, id, 100);
    await swipe(page, [[x + width * 0.05, y + height * 0.55], [x + width * 0.95, y + height * 0.55]]);
    await heal.waitFor();
  });
}

test("a reader can start a figure's task again, but cannot remove it", async (t) => {
  const { page, frameOf } = await open(t);
  const tasks = [
    ["#lesson", "1 of 7", (frame) => press(frame, "Next").then(() => shows(frame, "2 of 7"))],
    ["#challenge", "Hint 1 of 3", (frame) => press(frame, "Hint 1 of 3").then(() => shows(frame, "Hint 2 of 3"))],
    ["#exam", /^Answer$/, (frame) => answer(frame).then(() => shows(frame, "Next question"))],
  ];
  for (const [id, start, work] of tasks) {
    await place(page, id, 0);
    const frame = await frameOf(id);
    await work(frame);
    assert.equal(await frame.getByRole("button", { name: /^(Leave|Close|Skip.*|Lesson: .*)$/ }).or(frame.locator(".head :is(button, select):not([aria-label=Legend])")).count(), 0, id);
    for (const key of ["Escape", "n", "Control+k"]) await page.keyboard.press(key);
    const field = frame.getByRole("combobox", { name: "Question or command" });
    for (const line of ["New run", "Learn", "Write Raft", "Figure 8"]) {
      await field.fill(line);
      await browserFrames(frame, 2);
      assert.equal(await frame.getByRole("option", { name: new RegExp(`^(Lesson: )?${line}`) }).count(), 0, line);
    }
    await page.keyboard.press("Escape");
    await press(frame, "Start again");
    await shows(frame, start);
    assert.equal(await top(page, id), 0);
  }
});

test("the host page replaces a figure's task, and Start again then starts the new one", async (t) => {
  const { page, frameOf } = await open(t);
  const frame = await frameOf("#lesson");
  const reset = (script) => page.locator("#lesson").evaluate((figure, script) => figure.reset(script), script);
  await shows(frame, "1 of 7");
  await reset(LESSON);
  await press(frame, "Next");
  await shows(frame, "Can S1 commit a command?");
  await press(frame, "Start again");
  await shows(frame, FIRST_NOTE);
  await reset("raftglass servers=2");
  await frame.locator(".texts").click();
  await page.keyboard.press("n");
  await frame.getByRole("dialog", { name: "New run" }).waitFor();
});

test("Start again discards a stored position, but a link to an anchor does not restore one", async (t) => {
  const body = `<a href="#unsaved">Down</a><raft-glass id="saved" lesson="split-vote" speed="10" persist="named"></raft-glass>
    <div style="height: 3000px"></div><raft-glass id="unsaved" lesson="split-vote" speed="10"></raft-glass>`;
  const { page, url, frameOf } = await open(t, {}, body);
  const saved = await frameOf("#saved");
  await press(saved, "Next");
  await showsStep(saved, /2 of 7/);
  await press(saved, "Start again");
  await showsStep(saved, /1 of 7/);
  await page.getByText("Down").click();
  await press(await frameOf("#unsaved"), "Next");
  await showsStep(await frameOf("#unsaved"), /2 of 7/);
  await page.goto("about:blank");
  await page.goto(`${url}page.html`);
  const step = async (id) => {
    const frame = await frameOf(id);
    await showsStep(frame, /\d of 7/);
    return /\d of 7/.exec(await card(frame).innerText())[0];
  };
  assert.equal(await step("#saved"), "1 of 7");
  await page.getByText("Down").click();
  assert.equal(await step("#unsaved"), "1 of 7");
});
