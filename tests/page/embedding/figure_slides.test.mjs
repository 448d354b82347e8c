// Figures in real reveal.js slides with its own themes, and the web app on a second origin.

import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { rendered, settled } from "../harness/activity.mjs";
import { Cluster } from "../harness/cluster.mjs";
import { FIRST_NOTE, LESSON, assertPrinted, printSheets, showsAllParts } from "../harness/figure.mjs";
import { advance, passing } from "../harness/frames.mjs";
import { openAt } from "../harness/host.mjs";
import { openCluster } from "../harness/open.mjs";
import { serve } from "../harness/server.mjs";
import { PATIENCE, soon, until } from "../harness/soon.mjs";
import { card, shows } from "../harness/tasks.mjs";

const REVEAL = fileURLToPath(new URL("../../../node_modules/reveal.js/dist/", import.meta.url));

const SLIDES = {
  start: "",
  file: '<raft-glass src="crash.raft" speed="10"></raft-glass>',
  text: "<p>A majority is not always enough.</p>",
  cluster: '<raft-glass servers="7" seed="7" title="Seven servers"></raft-glass>',
  summary: "<p>Any questions?</p>",
  builtin: '<raft-glass lesson="figure-8"></raft-glass><p>From the Raft paper</p>',
};

const deck = (app, theme) => `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>A lecture</title>
  <link rel="icon" href="data:,"><link rel="stylesheet" href="reveal.css"><link rel="stylesheet" href="theme/${theme}.css">
  <script type="module" src="${app}embed.js"></script></head><body><div class="reveal"><div class="slides">
  ${Object.entries(SLIDES).map(([id, body]) => `<section id="${id}"><h2>${id}</h2>${body}</section>`).join("")}
  </div></div><script src="reveal.js"></script><script>Reveal.initialize({ hash: true });</script></body></html>`;

/** Opens the slides. `suffix` is the URL's query or fragment. */
async function open(t, suffix, theme = "white") {
  const app = await serve({ headers: { "access-control-allow-origin": "*" } });
  const files = { "slides.html": { headers: { "content-type": "text/html" }, body: deck(app.url, theme) }, "crash.raft": { body: LESSON } };
  const host = await serve({ folder: REVEAL, policy: null, respondInstead: (file) => files[file] });
  const opened = await openAt(t, `${host.url}slides.html${suffix}`, { servers: [host, app], context: { viewport: { width: 1366, height: 768 } } });
  await opened.page.locator(".reveal.ready").waitFor();
  return opened;
}

const currentSlide = (page) => page.evaluate(() => globalThis.Reveal.getCurrentSlide().id);

/** Presses a key, and waits until it has led to `slide`. */
async function turnTo(page, key, slide) {
  await page.keyboard.press(key);
  await soon(() => currentSlide(page), slide);
}

test("after a jump to a distant slide, its figure fits", async (t) => {
  const { page, frameOf } = await open(t, "");
  // The slide is higher than the figure is before it is measured.
  await page.evaluate(() => globalThis.Reveal.configure({ width: 1280, height: 960, transition: "none" }));
  await page.evaluate(() => globalThis.Reveal.slide(5));
  await shows(await frameOf("#builtin"), "(a) S1 leads term 2.");
  const bottom = (selector) => page.locator(selector).evaluate((element) => element.getBoundingClientRect().bottom);
  await soon(async () => (await bottom("#builtin p")) <= (await bottom(".slides")) + 1, true);
});

test("Escape closes a card, and not the slide", async (t) => {
  const { page, frameOf } = await open(t, "#/builtin");
  const frame = await frameOf("#builtin");
  await shows(frame, "(a) S1 leads term 2.");
  await frame.locator('[data-server="S2"]').click();
  await frame.locator(".stage-card").waitFor();
  await page.keyboard.press("Escape");
  await soon(() => frame.locator(".stage-card").count(), 0);
  assert.equal(await page.evaluate(() => globalThis.Reveal.isOverview()), false);
});

test("Pause stays in sight during an experiment in a frame of a slide's size", async (t) => {
  const script = encodeURIComponent("raftglass servers=7\ndisk S1 holds log 1:a\n> Who can win?\ncrash S1\n> Not S1.");
  const { page } = await openCluster(t, { query: `?embed&script=${script}`, context: { viewport: { width: 1228, height: 560 } } });
  await shows(page, "Who can win?");
  await page.locator('[data-server="S5"]').click();
  await page.locator(".stage-card").getByText("Time out").click();
  await page.locator(".narrated:not(.scripted)").waitFor();
  await settled(page);
  await page.evaluate(() => scrollTo(0, 0));
  assert.ok(await page.locator(".deck .play").evaluate((button) => button.getBoundingClientRect().bottom <= innerHeight));
});

test("a figure takes the rest of its slide, and grows with the screen", async (t) => {
  const { page, frameOf } = await open(t, "#/builtin");
  const frame = await frameOf("#builtin");
  await shows(frame, "(a) S1 leads term 2.");
  const measure = () => page.evaluate(() => {
    const [slide, heading, figure, footer] = [".slides", "#builtin h2", "#builtin raft-glass", "#builtin p"]
      .map((selector) => document.querySelector(selector).getBoundingClientRect());
    return {
      fits: heading.top >= slide.top - 1 && footer.bottom <= slide.bottom + 1 && slide.bottom <= innerHeight,
      fills: footer.bottom - heading.top > 0.85 * innerHeight && figure.height > 0.6 * innerHeight,
    };
  });
  for (const [width, height, minTextPixels] of [[1024, 768, 15], [1920, 1080, 22]]) {
    await page.setViewportSize({ width, height });
    await soon(measure, { fits: true, fills: true });
    await showsAllParts(frame);
    const textShare = await card(frame).locator(".lesson-says p").first().evaluate((text) => parseFloat(getComputedStyle(text).fontSize) / innerWidth);
    const pixels = textShare * (await page.locator("#builtin iframe").boundingBox()).width;
    assert.ok(pixels >= minTextPixels, `the text has ${pixels} px at ${width} × ${height}`);
  }
});

test("a figure is dark in a dark deck", async (t) => {
  const { frameOf } = await open(t, "#/file", "black");
  const frame = await frameOf("#file");
  await soon(() => frame.locator("html").getAttribute("data-theme"), "dark");
});

for (const [forward, back] of [["PageDown", "PageUp"], ["ArrowRight", "ArrowLeft"]]) {
  for (const clicked of [false, true]) {
    test(`${forward} and ${back} step through a lesson and then the slides${clicked ? ", after a click inside" : ""}`, async (t) => {
      const { page, frameOf } = await open(t, "#/file");
      const frame = await frameOf("#file");
      const step = async (key, text) => {
        await page.keyboard.press(key);
        await shows(frame, text);
        assert.equal(await currentSlide(page), "file");
      };
      const arrive = async () => {
        await shows(frame, FIRST_NOTE);
        // The element takes keys once it is ready, which can be just after its frame shows the lesson.
        await page.locator("#file raft-glass").evaluate((glass) => glass.state());
        if (clicked) await card(frame).getByText(FIRST_NOTE).click();
      };
      await arrive();
      await turnTo(page, back, "start");
      await turnTo(page, forward, "file");
      await arrive();
      await step(forward, "Can S1 commit a command?");
      await frame.locator('[data-server="S3"][data-role="stopped"]').waitFor();
      await step(back, "Crash S3.");
      await frame.locator('[data-server="S3"][data-role="follower"]').waitFor();
      await step(forward, "Can S1 commit a command?");
      await step(forward, "Two copies are enough.");
      await shows(frame, "Yes, with S2");
      await step(forward, "A leader needs a majority.");
      await turnTo(page, forward, "text");
      await turnTo(page, forward, "cluster");
    });
  }
}

test("a plain cluster leaves the clicker to the slides, and runs only on the current one", async (t) => {
  const { page, frameOf } = await open(t, "#/cluster");
  const frame = await frameOf("#cluster");
  const now = async () => (await page.locator("#cluster raft-glass").evaluate((glass) => glass.state())).now;
  await new Cluster(frame).until(({ timeUs }) => timeUs > 0, "the cluster to run");
  await frame.locator(".ring").click({ position: { x: 2, y: 2 } });
  for (const [away, slide, back] of [["PageDown", "summary", "PageUp"], ["PageUp", "text", "PageDown"]]) {
    await turnTo(page, away, slide);
    await soon(() => advance(frame), false);
    const stoppedAt = await now();
    await rendered(page);
    await advance(frame, 1000);
    assert.equal(await now(), stoppedAt);
    await turnTo(page, back, "cluster");
    await until(now, (time) => time > stoppedAt, "the cluster to resume", PATIENCE, passing(page));
  }
});

test("the PDF export has each figure on its slide's sheet, with its title and link", async (t) => {
  const { page } = await open(t, "?print-pdf");
  const count = Object.keys(SLIDES).length;
  await soon(() => page.locator(".pdf-page").count(), count);
  await rendered(page);
  const sheets = await printSheets(page, { preferCSSPageSize: true });
  assert.equal(sheets.length, count);
  assertPrinted([sheets[1]], { title: "A follower crashes", servers: 3 });
  assertPrinted([sheets[3]], { title: "Seven servers", servers: 7 });
  assertPrinted([sheets[5]], { title: "Figure 8", servers: 5, hidesRing: true });
  assert.match(sheets[5], /From the Raft paper/);
});
