// The article "Raft in ten minutes": its figures, the word that survives a reload, its cost, and its still pictures.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { brotliCompressSync } from "node:zlib";
import { BUDGETS } from "../../../tools/site/budgets.mjs";
import { FOLDER, PHONE, open, store, visit } from "../harness/article.mjs";
import { violations } from "../harness/axe.mjs";
import { openCourses } from "../harness/course-pages.mjs";
import { advance, advanceUntil, browserFrames, passing } from "../harness/frames.mjs";
import { openPage } from "../harness/open.mjs";
import { DIST } from "../harness/server.mjs";
import { soon } from "../harness/soon.mjs";
import { clearedBanner, fillStorage } from "../harness/storage.mjs";
import { card, shows } from "../harness/tasks.mjs";

const MAX_BYTES = BUDGETS.articleKb * 1_000;
const MAX_WORDS = 1_500;

const goalsOf = (script) => readFileSync(DIST + FOLDER + script, "utf8").match(/(?<=^goal ").*(?=" when)/gm) ?? [];
const STORED = "Your word is stored for an experiment further down.";

const sizes = new Map();

/** Returns a file's size with Brotli. */
function downloadSize(name) {
  if (!sizes.has(name)) sizes.set(name, brotliCompressSync(readFileSync(DIST + name)).length);
  return sizes.get(name);
}

/** Presses a playable figure's first button by keyboard. */
async function read(figure) {
  const frame = await visit(figure);
  if (await figure.locator("raft-glass[src*='/']").count() > 0) {
    const sentence = frame.locator(".outcome");
    await advanceUntil(sentence.filter({ hasText: /\S/ }));
    const before = await sentence.innerText();
    await frame.locator(".verbs > .main").press("Enter");
    await sentence.filter({ hasNotText: before.trim() }).waitFor();
    assert.equal(await frame.locator(".verbs > .main").count(), 0, "no button looks like the next step");
    assert.equal(await frame.evaluate(() => document.documentElement.scrollHeight - innerHeight), 0, before);
  }
  // The rules for a whole page, such as having a heading, apply to the article.
  assert.deepEqual(await violations(frame, "body"), []);
}

/** Runs in the page. Returns the names of the moved elements for each layout shift so far. */
function shiftedElements() {
  const observer = new PerformanceObserver(() => {});
  observer.observe({ type: "layout-shift", buffered: true });
  return observer.takeRecords().map(({ sources }) => sources.map(({ node }) => node?.nodeName));
}

for (const [file, context] of [["index.html", {}], ["zh.html", { ...PHONE, colorScheme: "dark" }]]) {
  test(`${file} shifts nothing if it is painted while it is parsed`, async (t) => {
    const html = readFileSync(DIST + FOLDER + file, "utf8").replace(/<script.*<\/script>/g, "");
    const [head, firstScreen] = html.split(/<body>|<section/);
    const respondInstead = (name) => name.endsWith(file) && { headers: { "content-type": "text/html" }, body: head };
    const { page } = await open(t, file, { context, respondInstead });
    await page.evaluate((head) => {
      document.write(`${head}<body>`);
      return new Promise((resolve) => document.querySelector("[rel=stylesheet]").addEventListener("load", resolve));
    }, head);
    for (const line of firstScreen.split(/(?=\n)/)) {
      await page.evaluate((line) => document.write(line), line);
      await browserFrames(page, 2);
    }
    assert.deepEqual(await page.evaluate(shiftedElements), []);
  });

  test(`${file} can be read by keyboard, shifts nothing, and downloads the program once`, async (t) => {
    const requests = [];
    const respondInstead = (name) => void requests.push(name);
    const { page } = await open(t, file, { context, respondInstead, headers: { "cache-control": "max-age=600" } });
    assert.deepEqual(await violations(page), []);
    for (const figure of await page.locator(":is(main, section) > figure:has(raft-glass)").all()) await read(figure);
    assert.deepEqual(await page.evaluate(shiftedElements), []);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), 0);
    // No figure runs while only text is in sight.
    await page.setViewportSize({ ...page.viewportSize(), height: 200 });
    await page.evaluate(() => document.getElementById("questions").scrollIntoView());
    await soon(() => advance(page), false);

    const modules = requests.filter((name) => name.endsWith(".wasm"));
    assert.deepEqual(modules, [...new Set(modules)]);
    const bytes = requests.reduce((sum, name) => sum + downloadSize(name), 0);
    t.diagnostic(`${bytes} bytes with Brotli`);
    assert.ok(bytes <= MAX_BYTES, `${bytes} bytes`);
  });
}

test("the first screen of a phone has a still, and then a cluster that takes the word", async (t) => {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  const before = (page) => page.route("**/word.raft", (route) => released.then(() => route.continue()));
  const { page } = await open(t, "index.html", { context: PHONE, before });
  const figure = page.locator("main > figure");
  await figure.locator(".stills svg").waitFor();
  assert.match(await figure.locator(".stills").evaluate((still) => getComputedStyle(still, "::after").content), /is starting/);
  assert.equal(await figure.locator(".stills").evaluate((still) => still.scrollHeight - still.clientHeight), 0);
  release();
  await figure.locator(".stills").waitFor({ state: "hidden" });
  assert.ok(await page.locator("#word").evaluate((form) => form.getBoundingClientRect().bottom <= innerHeight));

  const frame = figure.frameLocator("iframe");
  const isShownBy = (word, servers) => soon(() => frame.locator(".stored", { hasText: word }).count(), servers, passing(page));
  assert.equal(await store(page, "zebra"), STORED);
  await isShownBy("zebra", 3);
  assert.ok((await frame.locator(".flights text").allTextContents()).includes("zebra"));
  await frame.getByRole("button", { name: "Crash the leader" }).click();
  assert.equal(await store(page, "plum"), STORED);
  await isShownBy("plum", 2);
  await frame.getByRole("button", { name: "Crash the leader" }).click();
  assert.match(await store(page, "pear"), /^Not stored. Restart a server/);
  await frame.getByRole("button", { name: "Restart one" }).click();
  await soon(() => page.locator("output").textContent(), "", passing(page));
  await page.getByRole("textbox").fill("   ");
  assert.equal(await page.locator("#typed:invalid").count(), 1);
});

test("a copied section works with its script alone", async (t) => {
  const [section] = readFileSync(`www/${FOLDER}index.html`, "utf8").match(/<section id="fsync">.*?<\/section>/s);
  const script = readFileSync(`www/${FOLDER}play/lying-disk.raft`);
  const courses = await openCourses(t, { "notes/page.html": section, "notes/play/lying-disk.raft": script });
  const frame = await courses.visit("notes/page.html");
  for (const [sentence, name] of [["So far", "Turn fsync off"], ["cache", "Write x = 2"], ["committed", "Cut the power"]]) {
    await advanceUntil(frame.locator(".outcome", { hasText: sentence }));
    await frame.getByRole("button", { name }).click();
  }
  await advanceUntil(frame.locator(".reached", { hasText: "Lose a write" }));
});

test("a figure that cannot load leaves its stills", async (t) => {
  const before = (page) => page.route("**/*.wasm", (route) => route.abort());
  const { page } = await open(t, "index.html#majority", { before, troublesExpected: true });
  await soon(() => page.locator("#majority .stills svg:visible").count(), 4);
  assert.equal(await page.locator("#majority .stills").evaluate((still) => getComputedStyle(still, "::after").content), "none");
  assert.equal(await page.locator("#majority iframe:visible").count(), 0);
});

test("the word returns after a reload, at the reader's place, and only from the disks", async (t) => {
  const { page } = await open(t, "index.html#word");
  const figure = page.locator("#disk > figure");
  const showsWord = (frame, word) => soon(() => frame.locator(".stored", { hasText: word }).count(), 3, passing(page));
  await showsWord(await visit(figure), "hello");
  await page.getByLabel("Pause").check();
  for (const word of ['"\\ <b>', "Zebra"]) assert.equal(await store(page, word), STORED);
  await showsWord(await visit(figure), "Zebra");
  const place = await page.evaluate(() => scrollY);
  await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Reload this page" }).click()]);
  await soon(() => page.evaluate(() => scrollY), place);
  assert.equal(await page.getByRole("textbox").inputValue(), "");
  await showsWord(await visit(figure), "Zebra");
  // The second visit works like the first, and the later of two quick words wins.
  await page.getByRole("textbox").fill("first");
  await page.keyboard.press("Enter");
  assert.equal(await store(page, "Zebras"), STORED);
  await showsWord(await visit(figure), "Zebras");

  await page.evaluate(() => localStorage.clear());
  await advanceUntil(clearedBanner(await visit(figure)));
  await page.reload();
  await showsWord(await visit(figure), "hello");
  assert.equal(await store(page, "Zebras"), STORED);

  const other = await page.context().newPage();
  await other.goto(page.url());
  assert.match(await store(other, "Other"), /^Not stored.*other tabs/);
  await other.close();

  await page.goto(new URL("article.css", page.url()).href);
  await page.evaluate(() => Object.keys(localStorage).filter((key) => /\/S\d\//.test(key)).forEach((key) => localStorage.removeItem(key)));
  await page.goBack();
  const frame = await visit(figure);
  await advance(page, 20_000);
  assert.equal(await frame.locator(".stored", { hasText: "Zebra" }).count(), 0);
});

test("the reload plays in sight, and a six-letter word stays whole on the disks", async (t) => {
  const { page } = await open(t, "index.html");
  await store(page, "banana");
  const button = page.getByRole("button", { name: "Reload this page" });
  await button.evaluate((element) => element.scrollIntoView());
  await Promise.all([page.waitForEvent("load"), button.click()]);
  await soon(async () => Math.abs((await page.locator("#your-word").boundingBox()).y) < 1, true);
  const frame = await visit(page.locator("#disk > figure"));
  await soon(() => frame.locator(".stored", { hasText: "banana" }).count(), 3, passing(page));
  assert.equal(await frame.locator(".logs .entry-command", { hasText: "banana" }).count(), 3);
});

test("the word is not called stored if the storage is blocked or full", async (t) => {
  const block = () => Object.defineProperty(window, "localStorage", { get() { throw new DOMException("", "SecurityError"); } });
  const { page: blocked } = await open(t, "index.html", { before: (page) => page.addInitScript(block) });
  assert.match(await store(blocked, "Zebra"), /^Not stored.*blocked or full/);

  const { page: full } = await open(t, "index.html");
  await fillStorage(full);
  assert.match(await store(full, "Zebra"), /^Not stored.*blocked or full/);
});

test("if the browser cannot run the figures, the form gives that reason", async (t) => {
  const before = (page) => page.addInitScript(() => delete globalThis.WebAssembly);
  const { page } = await open(t, "index.html", { before, troublesExpected: true });
  assert.match(await store(page, "Zebra"), /^Not stored. Raftglass cannot run in this browser. It needs WebAssembly[^.]*. Reload, or try/);

  const isOld = (page) => page.addInitScript(() => { CSS.supports = () => false; });
  const { page: old } = await open(t, "zh.html", { before: isOld, troublesExpected: true });
  await old.getByRole("textbox").fill("斑马");
  await old.keyboard.press("Enter");
  await soon(() => old.locator("output").textContent(), /^未能存储。此浏览器版本过旧，无法运行 Raftglass。它缺少/);
});

test("a figure that cannot run leaves the focus in the form", async (t) => {
  const before = (page) => page.addInitScript(() => {
    delete globalThis.WebAssembly;
    addEventListener("DOMContentLoaded", () => document.querySelector("#word input")?.focus({ preventScroll: true }));
  });
  const { page } = await open(t, "index.html", { before, troublesExpected: true });
  await page.locator("#first-cluster").evaluate((figure) => figure.state().catch(() => {}));
  assert.equal(await page.evaluate(() => document.activeElement.name), "word");
});

test("the open text is short, and has at most three new words before each figure", async (t) => {
  const { page } = await open(t, "index.html");
  for (const section of await page.locator("section:has(> figure)").all()) {
    const wordsAndFigures = await section.locator("p:has(~ figure) dfn, figure").evaluateAll((all) =>
      all.map((element) => (element.localName === "figure" ? null : element.textContent)));
    let newWords = [];
    for (const word of wordsAndFigures) {
      newWords = word === null ? [] : [...newWords, word];
      assert.ok(newWords.length <= 3, newWords.join());
    }
  }
  await page.locator("figure").evaluateAll((figures) => figures.forEach((figure) => figure.replaceChildren()));
  const text = await page.locator("body").innerText();
  assert.doesNotMatch(text, /tries again from further back/);
  const words = text.split(/\s+/).length;
  t.diagnostic(`${words} words`);
  assert.ok(words <= MAX_WORDS, `${words} words`);
});

test("without JavaScript and in print, every goal has its picture and text", async (t) => {
  const { page } = await open(t, "index.html", { context: { javaScriptEnabled: false } });
  const scripts = (await page.content()).match(/[\w/-]+\.raft/g);
  const goals = scripts.flatMap(goalsOf);
  assert.equal(await page.locator(".stills > li > svg:visible").count(), scripts.length + goals.length);
  const text = await page.locator("body").innerText();
  assert.deepEqual(goals.filter((goal) => !text.includes(goal)), []);
  await page.emulateMedia({ media: "print" });
  assert.match(await page.locator("#partition").innerText(), /tries again from further back/);

  const { page: printed } = await open(t, "zh.html", { troublesExpected: true });
  // The width of A4 with the default margins.
  await printed.setViewportSize({ width: 718, height: 1_000 });
  await printed.emulateMedia({ media: "print" });
  assert.equal(await printed.locator(".stills > li > svg:visible").count(), scripts.length + goals.length);
  assert.equal(await printed.locator(":is(iframe, button, input):visible").count(), 0);
  const points = await printed.locator(".stills text").evaluateAll((labels) =>
    labels.map((label) => 0.75 * Number.parseFloat(getComputedStyle(label).fontSize) * label.getScreenCTM().a));
  assert.ok(Math.min(...points) >= 6.5, `${Math.min(...points)} pt`);
});

test("without `show consequences`, a violation stops a figure", async (t) => {
  const { page } = await open(t, "index.html");
  const figure = page.locator("#fsync > figure");
  const frame = await visit(figure);
  const script = readFileSync(`${DIST}${FOLDER}fake-fsync.raft`, "utf8").replace(" consequences", "");
  await figure.locator("raft-glass").evaluate((element, script) => element.reset(script), script);
  await shows(frame, "The client was told that x is 2.");
  await card(frame).locator(".main").click();
  await advanceUntil(frame.getByText("Stopped at event"));
});

test("Learn links to the article in the reader's language", async (t) => {
  const { page } = await openPage(t, { query: "?learn&lang=zh" });
  assert.equal(await page.getByRole("link", { name: "十分钟读懂 Raft" }).getAttribute("href"), `${FOLDER}zh.html`);
});
