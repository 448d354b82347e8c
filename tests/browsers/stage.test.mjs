// The pointer on the stage, a lesson, a playable figure and the article's word.

import assert from "node:assert/strict";
import { test } from "node:test";
import { hostPage } from "../page/harness/host.mjs";
import { serve } from "../page/harness/server.mjs";
import { PATIENCE, soon } from "../page/harness/soon.mjs";
import { openBrowser } from "./driver.mjs";

const PAUSED = "?servers=5&seed=3&at=600&paused&persist=none";
const COURSE = hostPage({ body: '<raft-glass src="learn/raft/play/majority.raft"></raft-glass>' });

/** Runs in the page. Finds a server by hit testing, because browsers disagree about rectangles under CSS `zoom`. */
function centreOf(id) {
  const hits = [];
  for (let x = 0; x < innerWidth; x += 24) {
    for (let y = 0; y < innerHeight; y += 24) {
      if (document.elementFromPoint(x, y)?.closest(`[data-server="${id}"]`)) hits.push({ x, y });
    }
  }
  const mean = (axis) => Math.round(hits.reduce((sum, hit) => sum + hit[axis], 0) / hits.length);
  return hits.length > 0 && { x: mean("x"), y: mean("y") };
}

test("the stage", async (t) => {
  const respondInstead = (file) => file === "course.html" && { headers: { "content-type": "text/html" }, body: COURSE };
  const server = await serve({ policy: { "frame-src": "'self'" }, respondInstead });
  t.after(() => server.close());
  const { driver, page } = await openBrowser(t);
  const shows = (selector, text = "") => page.until((selector, text) => document.querySelector(selector)?.textContent.includes(text), selector, text);

  for (const [name, query, width, height] of [["a phone", "", 390, 664], ["a projector", "&present", 1920, 1080], ["a laptop", "", 1440, 900]]) {
    await t.test(`on ${name}, a line partitions the ring, and a menu opens at its server`, async () => {
      await page.resize(width, height);
      await page.goto(server.url + PAUSED + query);
      await shows("[data-boot=running]:not([data-busy]) .stage.divisible");
      const [top, left, right] = await Promise.all(["S1", "S5", "S2"].map((id) => page.until(centreOf, id)));
      const y = Math.round((top.y + left.y) / 2);
      await driver.actions().move({ x: 8, y }).press().move({ x: top.x, y }).move({ x: right.x, y }).release().perform();
      const cutLinks = () => Array.from(document.querySelectorAll(".connection:has(.link.cut)"), ({ dataset }) => dataset.link);
      await soon(() => page.evaluate(cutLinks), ["S1-S2", "S1-S3", "S1-S4", "S1-S5"]);

      // After a right click, WebKit's driver no longer drags with the left button.
      await page.evaluate(({ x, y }) => {
        document.elementFromPoint(x, y).dispatchEvent(new MouseEvent("contextmenu", { bubbles: true, cancelable: true, button: 2, clientX: x, clientY: y }));
      }, right);
      await page.until(({ x, y }) => {
        const menu = document.querySelector(".menu")?.getBoundingClientRect();
        const distance = menu && Math.max(menu.left - x, x - menu.right, menu.top - y, y - menu.bottom);
        return distance > 0 && distance < 120;
      }, right);
    });
  }

  await t.test("a large message is drawn at its size, because a scaled layer is blurred", async () => {
    await page.goto(`${server.url}?seed=3&persist=none`);
    const [layer, drawing] = await page.until(() => {
      const message = document.querySelector("[data-message]");
      return message && [message.closest("div"), message].map((element) => new DOMMatrix(getComputedStyle(element).transform).a);
    });
    assert.equal(layer, 1);
    assert.ok(drawing > 1.2, `${drawing}`);
  });

  await t.test("a lesson plays to its result code", async () => {
    await page.goto(`${server.url}?lesson=first-election&speed=1`);
    const code = await page.until(() => {
      const result = document.querySelector(".result-code input");
      if (result) return result.value;
      const card = document.querySelector(".lesson-card:not(.passing)");
      (card?.querySelector(".choices button:enabled") ?? card?.querySelector(".main"))?.click();
    });
    assert.match(code, /^answers=first-election-1\.1-/);
  });

  await t.test("in the log view, each server is level with its log, also on a projector", async () => {
    for (const [query, width, height] of [["&present", 1920, 1080], ["", 1440, 900]]) {
      await page.resize(width, height);
      await page.goto(`${server.url}?lesson=figure-7&speed=10${query}`);
      await shows(".board #entry-S5-12", "7");
      // The server is located anew each time, because it may still be moving to its row.
      await driver.wait(async () => page.evaluate(({ x, y }) => {
        const rightOfServer = Array.from({ length: 40 }, (_, step) => document.elementFromPoint(x + 12 * step, y));
        return rightOfServer.some((element) => element?.closest("#entry-S5-1"));
      }, await page.until(centreOf, "S5")), PATIENCE, `S5 level with its log at ${width} px`);
    }
  });

  await t.test("the time view grows by SVG elements that have a size", async () => {
    const script = "raftglass seed=3\nshow diagram\n> Before.\nelect S1\n> After.\n";
    await page.goto(`${server.url}?speed=1&script=${encodeURIComponent(script)}`);
    await shows("[data-boot=running]:not([data-busy]) .lesson-card:not(.passing)", "Before.");
    await page.click(".lesson-go .main");
    await page.until(() => [".dg-arrow", ".dg-lane .dg-runs", ".dg-sign text"].every((selector) => {
      return document.querySelector(`.time-view ${selector}`)?.getBBox().width > 0;
    }));
  });

  await t.test("a playable figure in a host page ticks its goal", async () => {
    await page.goto(`${server.url}course.html`);
    await driver.switchTo().frame(await page.until(() => document.querySelector("raft-glass").shadowRoot?.querySelector("iframe[src]")));
    await shows("[data-boot=running] .outcome", "S1 is the leader");
    await page.click(".verbs button");
    await shows(".figure-goals .reached", "Commit a write.");
    await driver.switchTo().defaultContent();
  });

  await t.test("the article's word returns after a reload", async () => {
    await page.goto(`${server.url}learn/raft/index.html`);
    await page.click("#typed");
    await page.press("plum");
    await page.press("enter");
    await shows("#word output", "Your word is stored");
    await page.reload();
    await page.until(() => {
      const figure = document.getElementById("your-word");
      figure.scrollIntoView();
      const values = figure.shadowRoot?.querySelector("iframe")?.contentDocument?.querySelectorAll(".stored") ?? [];
      return [...values].filter((value) => value.textContent.includes("plum")).length === 3;
    });
  });
});
