// A page that the browser translates: it puts elements of its own in the place of texts, and the page goes on changing.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { leaderOf } from "../harness/cluster.mjs";
import { passing } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { builtPath, DIST } from "../harness/server.mjs";
import { soon } from "../harness/soon.mjs";

/** What Chromium's translator does to each text that it may translate. Here capitals are the other language. */
function translate() {
  const texts = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const text = walker.currentNode;
    if (text.data.trim() && !text.parentElement.closest("svg, script, textarea, font, [translate=no]")) texts.push(text);
  }
  for (const text of texts) {
    const [outer, inner] = [document.createElement("font"), document.createElement("font")];
    inner.textContent = text.data.toUpperCase();
    outer.append(inner);
    text.replaceWith(outer);
  }
}

/** What it does when the original is wanted again: the texts that it puts there are new ones. */
function original(said) {
  for (const font of document.querySelectorAll("font:not(font font)")) font.replaceWith(said[font.textContent]);
}

const sentence = (page) => page.locator(".narration").innerText();

/** For the server: a script in the head holds back the page's body until `translated.js` has run, as a slow connection can. */
function withLateBody() {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  const script = (body) => ({ headers: { "content-type": "text/javascript" }, body });
  return (file) => {
    if (file === "") {
      const scripts = '<script type="module" async src="watch.js"></script><script src="block.js"></script>';
      const body = readFileSync(`${DIST}index.html`, "utf8").replace("</head>", `${scripts}</head>`);
      return { headers: { "content-type": "text/html; charset=utf-8" }, body };
    }
    if (file === "watch.js") return script(`import("./${builtPath("translated.js")}").finally(() => fetch("release"));`);
    if (file === "release") release();
    if (file === "release" || file === "block.js") return released.then(() => script(""));
  };
}

for (const [form, query, respondInstead] of [["whole", ""], ["embedded", "&embed&panels=details;logs"], ["slowly loaded", "", withLateBody()]]) {
  test(`the ${form} page says what is so after it was translated`, async (t) => {
    const { page, cluster } = await openCluster(t, { query: `?speed=10&seed=131${query}`, respondInstead });
    const { id } = await cluster.leader();
    await soon(() => sentence(page), new RegExp(`${id} is leader`), passing(page));
    await page.evaluate(translate);
    assert.match(await sentence(page), new RegExp(`${id} IS LEADER`));
    await cluster.commit("set x 5");
    await cluster.untilStates(Array(5).fill("x=5"));
    await cluster.act(id, `Crash ${id}`);
    const { id: next } = leaderOf(await cluster.until((view) => leaderOf(view), "another leader"));
    await soon(() => sentence(page), new RegExp(`${next} is leader`, "i"), passing(page));
    assert.doesNotMatch(await sentence(page), new RegExp(`${id} is leader`, "i"));
    // What is new is translated, too.
    await page.evaluate(translate);
    await cluster.act(id, `Restart ${id}`);
    await cluster.commit("set x 7");
    await cluster.untilStates(Array(5).fill("x=7"));
  });
}

test("the original comes back, and goes on as well", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?paused&seed=132" });
  // The timeline has measured its room.
  await page.locator(".tl-scale").first().waitFor({ state: "attached" });
  await settled(page);
  const before = await page.locator("#app").innerText();
  const said = await page.evaluate(() => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const texts = {};
    while (walker.nextNode()) texts[walker.currentNode.data.toUpperCase()] = walker.currentNode.data;
    return texts;
  });
  await page.evaluate(translate);
  assert.notEqual(await page.locator("#app").innerText(), before);
  await page.evaluate(original, said);
  assert.equal(await page.locator("#app").innerText(), before);
  await cluster.stepUntil(leaderOf);
  await soon(() => sentence(page), new RegExp(`${leaderOf(await cluster.view()).id} is leader`));
});
