// The article "Raft in ten minutes": its figures, the word that survives a reload, its cost, and its still pictures.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { brotliCompressSync } from "node:zlib";
import { withoutCustomSections } from "../../../tools/site/wasm-opt.mjs";
import { violations } from "../harness/axe.mjs";
import { advance, advanceUntil, passing } from "../harness/frames.mjs";
import { openPage } from "../harness/open.mjs";
import { DIST } from "../harness/server.mjs";
import { soon } from "../harness/soon.mjs";
import { clearedBanner, fillStorage } from "../harness/storage.mjs";
import { card, shows } from "../harness/tasks.mjs";

const FOLDER = "learn/raft/";
const PHONE = { viewport: { width: 390, height: 844 } };
const MAX_BYTES = 1_000_000;
const MAX_WORDS = 1_800;

const open = (t, file, options) => openPage(t, { query: FOLDER + file, ready: null, policy: { "frame-src": "'self'" }, ...options });
const notesOf = (script) => readFileSync(DIST + FOLDER + script, "utf8").match(/(?<=^> ).*/gm) ?? [];

const sizes = new Map();

/**
 * Returns a file's size with Brotli. The quick round builds its own site without wasm-opt, which removes the debug names.
 * They are not counted there, and the rest is an upper bound.
 */
function downloadSize(name) {
  if (!sizes.has(name)) {
    const bytes = readFileSync(DIST + name);
    const hasDebugNames = process.env.RAFTGLASS_DIST && name.endsWith(".wasm");
    sizes.set(name, brotliCompressSync(hasDebugNames ? withoutCustomSections(bytes) : bytes).length);
  }
  return sizes.get(name);
}

/** Scrolls to a figure, and returns its frame once that runs the element's script. */
async function visit(figure) {
  await figure.evaluate((element) => element.scrollIntoView({ block: "center" }));
  await figure.locator("raft-glass").evaluate((element) => element.state());
  return (await figure.locator("iframe").elementHandle()).contentFrame();
}

/** Steps through a figure by keyboard. */
async function read(figure) {
  const frame = await visit(figure);
  const notes = notesOf(await figure.locator("raft-glass").getAttribute("src"));
  for (const note of notes) {
    await shows(frame, note);
    const controls = await frame.locator("button:visible:not(.logs *)").count() + await figure.locator("input").count();
    assert.ok(controls <= 3, `${controls} controls at “${note}”`);
    if (note !== notes.at(-1)) await card(frame).locator(".main").press("Enter");
  }
  // The rules for a whole page, such as having a heading, apply to the article.
  assert.deepEqual(await violations(frame, "body"), []);
}

async function store(page, word) {
  await page.getByRole("textbox").fill(word);
  await page.keyboard.press("Enter");
  await advanceUntil(page.locator("output").getByText(/three disks|Not stored/));
  return page.locator("output").textContent();
}

for (const [file, context] of [["index.html", {}], ["zh.html", { ...PHONE, colorScheme: "dark" }]]) {
  test(`${file} can be read by keyboard, shifts nothing, and downloads the program once`, async (t) => {
    const requests = [];
    const respondInstead = (name) => void requests.push(name);
    const { page } = await open(t, file, { context, respondInstead, headers: { "cache-control": "max-age=600" } });
    assert.deepEqual(await violations(page), []);
    for (const figure of await page.locator("section > figure").all()) {
      await read(figure);
      if (await figure.locator("[data-src]").count() === 0) continue;
      await figure.locator("[data-src]").press("Space");
      await read(figure);
    }
    const { shifts, overflow } = await page.evaluate(() => {
      const observer = new PerformanceObserver(() => {});
      observer.observe({ type: "layout-shift", buffered: true });
      return { shifts: observer.takeRecords().length, overflow: document.documentElement.scrollWidth - innerWidth };
    });
    assert.deepEqual({ shifts, overflow }, { shifts: 0, overflow: 0 });
    await page.evaluate(() => scrollTo(0, 0));
    await soon(() => advance(page), false);

    const modules = requests.filter((name) => name.endsWith(".wasm"));
    assert.deepEqual(modules, [...new Set(modules)]);
    const bytes = requests.reduce((sum, name) => sum + downloadSize(name), 0);
    t.diagnostic(`${bytes} bytes with Brotli`);
    assert.ok(bytes <= MAX_BYTES, `${bytes} bytes`);
  });
}

test("the word returns after a reload, at the reader's place, and only from the disks", async (t) => {
  const { page } = await open(t, "index.html#word");
  const figure = page.locator("#disk > figure");
  const showsWord = (frame, word) => soon(() => frame.locator(".stored", { hasText: word }).count(), 3, passing(page));
  await showsWord(await visit(figure), "hello");
  await page.getByLabel("Pause").check();
  for (const word of ['"\\ <b>', "Zebra"]) assert.equal(await store(page, word), "It is on three disks.");
  await showsWord(await visit(figure), "Zebra");
  const place = await page.evaluate(() => scrollY);
  await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Reload this page" }).click()]);
  await soon(() => page.evaluate(() => scrollY), place);
  assert.equal(await page.getByRole("textbox").inputValue(), "");
  await showsWord(await visit(figure), "Zebra");
  // The second visit works like the first.
  assert.equal(await store(page, "Zebras"), "It is on three disks.");
  await showsWord(await visit(figure), "Zebras");

  await page.evaluate(() => localStorage.clear());
  await advanceUntil(clearedBanner(await visit(figure)));
  await page.reload();
  await showsWord(await visit(figure), "hello");
  assert.equal(await store(page, "Zebras"), "It is on three disks.");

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

test("the word is not called stored if the storage is blocked or full", async (t) => {
  const block = () => Object.defineProperty(window, "localStorage", { get() { throw new DOMException("", "SecurityError"); } });
  const { page: blocked } = await open(t, "index.html", { before: (page) => page.addInitScript(block) });
  assert.match(await store(blocked, "Zebra"), /^Not stored.*blocked or full/);

  const { page: full } = await open(t, "index.html");
  await fillStorage(full);
  assert.match(await store(full, "Zebra"), /^Not stored.*blocked or full/);
});

test("without JavaScript and in print, every step has its picture and text", async (t) => {
  const { page } = await open(t, "index.html", { context: { javaScriptEnabled: false } });
  const notes = (await page.content()).match(/[\w-]+\.raft/g).flatMap(notesOf);
  assert.equal(await page.locator(".stills > li > svg:visible").count(), notes.length + 1);
  const text = await page.evaluate(() => {
    document.querySelectorAll("svg").forEach((picture) => picture.remove());
    return document.body.innerText;
  });
  assert.deepEqual(notes.filter((note) => !text.includes(note)), []);
  const words = text.split(/\s+/).length;
  t.diagnostic(`${words} words`);
  assert.ok(words <= MAX_WORDS, `${words} words`);

  const { page: printed } = await open(t, "zh.html", { troublesExpected: true });
  await printed.emulateMedia({ media: "print" });
  assert.equal(await printed.locator(".stills > li > svg:visible").count(), notes.length + 1);
  assert.equal(await printed.locator(":is(raft-glass, button, input):visible").count(), 0);
});

test("without `show consequences`, a violation stops a figure", async (t) => {
  const { page } = await open(t, "index.html");
  const figure = page.locator("#fsync > figure");
  const frame = await visit(figure);
  const script = readFileSync(`${DIST}${FOLDER}fake-fsync.raft`, "utf8").replace(" consequences", "");
  await figure.locator("raft-glass").evaluate((element, script) => element.reset(script), script);
  await shows(frame, notesOf("fake-fsync.raft")[0]);
  await card(frame).locator(".main").click();
  await advanceUntil(frame.getByText("Stopped at event"));
});

test("Learn links to the article in the reader's language", async (t) => {
  const { page } = await openPage(t, { query: "?learn&lang=zh" });
  assert.equal(await page.getByRole("link", { name: "十分钟读懂 Raft" }).getAttribute("href"), `${FOLDER}zh.html`);
});
