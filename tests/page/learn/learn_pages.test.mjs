// The pages about lessons, challenges, rules and short answers: plain HTML, which tools/site/learn-pages.mjs makes.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { copyFile, mkdir, mkdtemp, readFile, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { PNG } from "pngjs";
import { violations } from "../harness/axe.mjs";
import { builtInNames } from "../harness/built-in.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openPage } from "../harness/open.mjs";
import { DIST } from "../harness/server.mjs";

/** A site's address, to be looked up in its files. */
const SITE = "http://site/";

/** The pages below a folder of a site, each with its text. */
async function pages(site) {
  const files = (await readdir(join(site, "learn"), { recursive: true })).filter((file) => file.endsWith(".html"));
  return Promise.all(files.map(async (file) => [`learn/${file}`, await readFile(join(site, "learn", file), "utf8")]));
}

const all = (text, pattern) => [...text.matchAll(pattern)].map(([, found]) => found);

test("there is a page for each lesson and challenge, its links lead somewhere, and nothing in it needs a script", async () => {
  const made = new Map(await pages(DIST));
  for (const kind of ["lessons", "challenges"]) {
    for (const name of builtInNames(kind)) assert.ok(made.has(`learn/${kind}/${name}.html`), `${kind}/${name} has no page`);
  }
  const titles = new Set();
  const linked = new Set();
  for (const [path, html] of made) {
    if (!path.startsWith("learn/raft/")) assert.doesNotMatch(html, /<script|<style|\sstyle=|\son\w+=/, path);
    const [title, ...others] = all(html.replace(/<svg.*?<\/svg>/gs, ""), /<(?:title|h1)>(.+?)</g);
    assert.equal(others.length, 1, path);
    titles.add(title);
    assert.match(html, /<meta name="description" content="[^"]{10,}">/, path);
    for (const address of all(html, /(?:href|src)="([^"]*)"/g).filter((address) => !address.startsWith("https:"))) {
      const { href, pathname, searchParams, hash } = new URL(address.replaceAll("&amp;", "&"), SITE + path);
      assert.ok(href.startsWith(SITE), `${path}: ${address} leads out of the site`);
      const file = pathname.slice(1) || "index.html";
      linked.add(file);
      const [[kind, name] = []] = searchParams;
      const run = { lesson: `lessons/${name}.raft`, challenge: `challenges/${name}.raft`, "script-url": name }[kind] ?? file;
      for (const needed of [file, run]) assert.ok(existsSync(join(DIST, needed)), `${path}: ${address} is not there`);
      if (hash) assert.ok(made.get(file).includes(`id="${hash.slice(1)}"`), `${path}: ${address} has no such place`);
    }
  }
  assert.equal(titles.size, made.size, "two pages have the same title");
  assert.deepEqual([...made.keys()].filter((path) => !linked.has(path)), [], "nothing leads there");
  assert.ok(!existsSync(join(DIST, "api/page/learn/index.html")), "the npm package has them, too");
  const packaged = join(DIST, "api/page/index.html");
  if (existsSync(packaged)) assert.doesNotMatch(await readFile(packaged, "utf8"), /learn\/index.html/, "the npm package links to them");
});

test("without scripts a lesson can be found, read and watched, on a phone, too", async (t) => {
  const { page } = await openPage(t, {
    ready: null,
    context: { javaScriptEnabled: false, viewport: { width: 390, height: 844 } },
  });
  await page.getByRole("link", { name: "Read the lessons without JavaScript" }).click();
  await page.getByRole("link", { name: "Figure 8: a majority is not enough" }).click();
  await page.getByRole("heading", { name: "Figure 8: a majority is not enough" }).waitFor();
  await page.getByText("Will S1 commit x?").waitFor();
  const verdict = page.getByText("S1 does not commit x.");
  assert.equal(await verdict.isVisible(), false, "the step after a question reveals its answer");
  const answer = page.locator("details.answer", { has: verdict });
  await answer.getByText("Answer to step 4").click();
  await answer.getByText("No, x is from an older term").waitFor();
  await verdict.waitFor();
  const shown = await answer.getByRole("img", { name: "moving picture" }).evaluate((image) => image.decode().then(() => image.naturalWidth));
  assert.equal(shown, 640);
  const widths = () => page.evaluate(() => [document.documentElement.scrollWidth, innerWidth]);
  assert.deepEqual(await widths(), [390, 390]);
});

test("the pages have the order of the course in Learn, and lead through it", async (t) => {
  const { page, url } = await openPage(t, { query: "?learn" });
  await page.locator(".course").waitFor();
  const title = (row) => `${row.querySelector(".course-number").textContent} ${row.querySelector("b").textContent}`.trim();
  const inLearn = await Promise.all((await page.locator("button.course-row").all()).map((row) => row.evaluate(title)));
  await page.goto(new URL("learn/index.html", url).href);
  assert.deepEqual(await page.locator(".chapter li a").allTextContents(), inLearn);

  await page.getByRole("link", { name: "Start lesson 1" }).click();
  const numbered = inLearn.filter((name) => /^\d/.test(name));
  const linked = [numbered[0]];
  while (page.url().includes("/learn/")) {
    const next = page.locator(".next a");
    await next.first().waitFor();
    linked.push(...(await next.allTextContents()));
    await page.goto(await next.last().evaluate((link) => link.href));
  }
  assert.deepEqual(linked, numbered);
  await page.locator("code-editor").waitFor();
});

test("axe finds nothing in them, and a rule's run opens", async (t) => {
  const { page, url } = await openPage(t, { query: "learn/index.html", ready: null });
  for (const path of ["index", "lessons/figure-8", "rules/persist-vote"]) {
    await page.goto(new URL(`${path}.html`, url).href);
    await page.evaluate(() => document.querySelectorAll("details").forEach((details) => { details.open = true; }));
    assert.deepEqual(await violations(page), [], path);
  }
  await page.getByRole("link", { name: "Run it" }).click();
  await advanceUntil(page.getByText("S3 asks for votes in term 1. Its message to S2 is delayed", { exact: false }).first());
});

test("with the site's address they name it and their preview to chats, and there is a sitemap", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "raftglass-learn-"));
  t.after(() => rm(folder, { recursive: true }));
  const [kept, site] = ["kept", "site"].map((name) => join(folder, name));
  await mkdir(join(kept, "lessons"), { recursive: true });
  await copyFile(join(DIST, "learn/lessons/figure-7.svg"), join(kept, "lessons/a.svg"));
  const lesson = { name: "a", title: 'Terms < 3 & "votes"', about: "What it is about.", minutes: 3, parts: [], picture: { file: "lessons/a.svg", width: "640", height: "500" } };
  const course = [{ number: "1", title: "Terms", steps: [{ ...lesson, number: "1.1", duration: "3 min", page: "lessons/a.html" }], optional: [] }];
  await writeFile(join(kept, "pages.json"), JSON.stringify({ course, sections: [{ name: "lessons", title: "Lessons", pages: [lesson] }] }));
  await mkdir(site);
  await copyFile(join(DIST, "index.html"), join(site, "index.html"));
  const make = (address) => promisify(execFile)("node", ["tools/site/learn-pages.mjs", kept, site], { env: { ...process.env, RAFTGLASS_SITE_URL: address } });

  await make("https://raft.example.org/glass");
  const html = await readFile(join(site, "learn/lessons/a.html"), "utf8");
  assert.match(html, /<title>Terms &lt; 3 &amp; &quot;votes&quot; – Raftglass<\/title>/);
  const address = "https://raft.example.org/glass/learn/lessons/a";
  for (const tag of [`rel="canonical" href="${address}.html"`, `property="og:url" content="${address}.html"`, `property="og:image" content="${address}.png"`]) {
    assert.ok(html.includes(tag), tag);
  }
  const front = await readFile(join(site, "index.html"), "utf8");
  assert.ok(front.includes('property="og:image" content="https://raft.example.org/glass/learn/index.png"'));
  for (const tag of ['og:title" content="Raftglass"', 'og:type" content="website"', 'og:url" content="https://raft.example.org/glass/"', 'og:description" content="A real']) {
    assert.ok(front.includes(tag), tag);
  }
  assert.equal(all(front, /<a href="(.\/learn\/index.html)">/g).length, 1);
  const { width, height, data } = PNG.sync.read(await readFile(join(site, "learn/lessons/a.png")));
  assert.deepEqual([width, height], [1200, 630]);
  const colours = new Set(new Uint32Array(data.buffer, data.byteOffset, data.length / 4));
  assert.ok(colours.size > 500, `the preview has ${colours.size} colours`);
  const sitemap = await readFile(join(site, "sitemap.xml"), "utf8");
  assert.match(sitemap, /^<\?xml version="1.0" encoding="UTF-8"\?>\n<urlset xmlns="http:\/\/www.sitemaps.org\/schemas\/sitemap\/0.9">\n/);
  const places = all(sitemap, /<url><loc>(.*?)<\/loc><\/url>/g);
  assert.deepEqual(places, ["", "learn/index.html", "learn/lessons/a.html", "learn/raft/index.html", "learn/raft/zh.html"].map((path) => `https://raft.example.org/glass/${path}`));

  assert.ok(!existsSync(join(site, "robots.txt")), "crawlers ignore it in a folder");
  await make("https://raft.example.org");
  assert.equal(await readFile(join(site, "robots.txt"), "utf8"), "Sitemap: https://raft.example.org/sitemap.xml\n");

  await assert.rejects(make("raft.example.org"), /RAFTGLASS_SITE_URL has to be an address such as/);
});
