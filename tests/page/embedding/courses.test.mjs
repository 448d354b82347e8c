// The snippets of docs/guides/embedding.md and of released manuals: built by the tools that make course pages, and played by the element.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { evaluate } from "@mdx-js/mdx";
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import * as jsx from "react/jsx-runtime";
import { Cluster } from "../harness/cluster.mjs";
import { advanceDuring } from "../harness/frames.mjs";
import { openAt } from "../harness/host.mjs";
import { DIST, serve } from "../harness/server.mjs";

const run = promisify(execFile);
const DOCS = await readFile(new URL("../../../docs/guides/embedding.md", import.meta.url), "utf8");
const RELEASED = await readFile(new URL("../fixtures/inline-recipes.md", import.meta.url), "utf8");

/** The blocks of code in the section with this heading, in this language or all, without their fences. */
function blocks(heading, language = "\\w+", manual = DOCS) {
  const section = manual.split(/^#{2,3} /m).find((text) => text.startsWith(`${heading}\n`));
  assert.ok(section, `there is no section “${heading}”`);
  const found = section.matchAll(new RegExp(`^(\`{3,})${language}\\n(.*?)^\\1$`, "gms"));
  return [...found].map(([, , code]) => code.replace("SCRIPT\n", () => SCRIPT));
}

const recipe = (tool) => blocks(tool, "\\w+", RELEASED);

/** The script that replaces the line SCRIPT in a recipe. */
const [, SCRIPT] = /^```raftglass\n(.*?)^```$/ms.exec(RELEASED);
/** The forms that are the same everywhere: a frame, and an element with a lesson. */
const EVERYWHERE = blocks("Element or iframe", "html").join("\n");
const [MDBOOK] = recipe("HTML, mdBook and MkDocs");

const page = (body, head = "") => `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>A lesson</title>
  <link rel="icon" href="data:,">${head}</head><body>${body}</body></html>`;

/**
 * Opens the page that `make(text, folder)` writes into a folder, as `lesson.html` or the name that it returns, with the addresses of a Raftglass that is
 * there and of another origin.
 */
async function openMade(t, text, make) {
  const raftglass = await serve({ headers: { "access-control-allow-origin": "*" } });
  const folder = await mkdtemp(join(tmpdir(), "raftglass-lesson-"));
  t.after(() => rm(folder, { recursive: true }));
  const made = await make(text.replaceAll("https://raftglass.example/", raftglass.url), folder).catch(async (error) => {
    await raftglass.close();
    throw error;
  });
  const host = await serve({ folder, policy: null });
  /** What the first element's script expects, from its beginning on. */
  const before = (page) => page.addInitScript(() => {
    globalThis.expectations = [];
    addEventListener("raft-expectation", ({ target, detail }) => {
      if (target === document.querySelector("raft-glass")) globalThis.expectations.push([detail.expected, detail.met]);
    });
  });
  return openAt(t, `${host.url}${made ?? "lesson.html"}`, { servers: [host, raftglass], before });
}

/** Sees the first element play the script to its end, and the two other forms show the lesson. */
async function assertLesson({ page }) {
  const glass = page.locator("raft-glass");
  await page.evaluate(() => customElements.whenDefined("raft-glass"));
  const address = new URL(await glass.first().evaluate(({ address }) => address));
  assert.equal(address.searchParams.get("script").trim(), SCRIPT.trim());
  await glass.first().evaluate((glass) => glass.setAttribute("speed", "10"));
  const expected = [...SCRIPT.matchAll(/^expect (.*)$/gm)].map(([, condition]) => [condition, true]);
  await advanceDuring(page, page.waitForFunction((count) => globalThis.expectations.length >= count, expected.length, { timeout: 60_000 }));
  assert.deepEqual(await page.evaluate(() => globalThis.expectations), expected);

  assert.equal(await glass.count(), 2);
  await glass.last().scrollIntoViewIfNeeded();
  assert.equal((await glass.last().evaluate((glass) => glass.state())).servers.length, 5);
  const frame = page.locator('iframe[title="Figure 8"]');
  await frame.scrollIntoViewIfNeeded();
  assert.equal((await new Cluster(await (await frame.elementHandle()).contentFrame()).drawn()).servers.length, 5);
}

test("the recipes' script has all that Markdown changes", () => {
  for (const sign of ["\n\n", '"', "<", "&", "*"]) assert.ok(SCRIPT.includes(sign), JSON.stringify(sign));
});

test("the quick start's HTML file shows its lesson when opened from the file system", async (t) => {
  const raftglass = await serve({ headers: { "access-control-allow-origin": "*" } });
  const folder = await mkdtemp(join(tmpdir(), "raftglass-lesson-"));
  t.after(() => rm(folder, { recursive: true }));
  const file = join(folder, "lesson.html");
  await writeFile(file, blocks("Quick start", "html").join("").replace("http://127.0.0.1:8080/", raftglass.url));
  const { page, frameOf } = await openAt(t, pathToFileURL(file).href, { servers: [raftglass] });
  const frame = await frameOf("raft-glass");
  await advanceDuring(page, frame.getByRole("button", { name: /^Next/ }).waitFor());
  assert.match(await frame.locator(".lesson").innerText(), /The first election/);
});

test("mdBook", async (t) => {
  const make = async (text, folder) => {
    await mkdir(join(folder, "src"));
    await writeFile(join(folder, "book.toml"), '[book]\ntitle = "A course"\n');
    await writeFile(join(folder, "src/SUMMARY.md"), "- [A lesson](lesson.md)\n");
    await writeFile(join(folder, "src/lesson.md"), text);
    await run("mdbook", ["build", folder]);
    return "book/lesson.html";
  };
  await assertLesson(await openMade(t, `# A lesson\n\n${MDBOOK}\n${EVERYWHERE}`, make));
});

test("a chapter of an mdBook has the element and a frame", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "raftglass-book-"));
  t.after(() => rm(folder, { recursive: true }));
  await cp(DIST, folder, { recursive: true });
  await run("mdbook", ["build", join(folder, "examples/mdbook")]);
  const server = await serve({ folder, policy: null });
  const { page, frameOf } = await openAt(t, `${server.url}examples/mdbook/book/chapter.html`, { servers: [server] });
  await page.evaluate(() => customElements.whenDefined("raft-glass"));
  assert.equal((await page.locator("raft-glass").evaluate((glass) => glass.state())).servers.length, 3);
  await page.locator("raft-glass").evaluate((glass) => glass.play());
  await new Cluster(await frameOf("raft-glass")).until(({ servers }) => servers[1].role === "leader", "the script to elect S2");
  await page.locator("main > iframe, p > iframe").first().scrollIntoViewIfNeeded();
  await new Cluster(await (await page.waitForSelector("main > iframe, p > iframe")).contentFrame()).drawn();
});

test("Docusaurus: MDX, shown by React", async (t) => {
  const [config, lesson] = recipe("Docusaurus");
  const make = async (text, folder) => {
    const [config, lesson] = text.split("\0");
    const { default: { scripts } } = await import(`data:text/javascript,${encodeURIComponent(config)}`);
    const head = scripts.map((attributes) => renderToStaticMarkup(createElement("script", attributes))).join("");
    const { default: Lesson } = await evaluate(lesson, jsx);
    await writeFile(join(folder, "lesson.html"), page(renderToStaticMarkup(createElement(Lesson)), head));
  };
  await assertLesson(await openMade(t, `${config}\0${lesson}\n${EVERYWHERE}`, make));
});

/** A chapter as Quarto's Pandoc makes it. */
async function chapter(text, folder) {
  const source = join(folder, "lesson.qmd");
  await writeFile(source, text);
  const { stdout } = await run("pandoc", ["--from", "markdown", "--to", "html", source]);
  await writeFile(join(folder, "lesson.html"), page(stdout));
}

test("Quarto: Pandoc's Markdown", async (t) => {
  await assertLesson(await openMade(t, `${recipe("Quarto")[0]}\n${EVERYWHERE}`, chapter));
});

test("Quarto: a chapter in one file", async (t) => {
  const make = async (text, folder) => {
    await chapter(text, folder);
    const made = await readFile(join(folder, "lesson.html"), "utf8");
    // Quarto takes such a file from the disk, whatever its address is.
    assert.doesNotMatch(made, /<script[^>]*\bsrc=/);
    // Then Pandoc takes in what the page refers to. Older ones know this option only by its first name.
    await writeFile(join(folder, "raw.md"), `\`\`\`\`\`\`{=html}\n${made}\n\`\`\`\`\`\`\n`);
    await writeFile(join(folder, "only.html"), "$body$");
    const options = ["--self-contained", "--template", join(folder, "only.html"), "--metadata", "title=A lesson"];
    await run("pandoc", ["--from", "markdown", "--to", "html", ...options, "--output", join(folder, "lesson.html"), join(folder, "raw.md")]);
  };
  const frames = EVERYWHERE.replace("<iframe ", '<iframe data-external="1" ');
  await assertLesson(await openMade(t, `${recipe("Quarto")[0]}\n${frames}`, make));
});

test("Jupyter: a notebook that is run and made a page", async (t) => {
  const make = async (text, folder) => {
    const cell = (source) => ({ cell_type: "code", metadata: {}, outputs: [], execution_count: null, source });
    const notebook = { cells: text.split("\0").map(cell), metadata: {}, nbformat: 4, nbformat_minor: 4 };
    await writeFile(join(folder, "made.ipynb"), JSON.stringify(notebook));
    const options = ["--execute", "--to", "html", "--template", "basic", "--no-input"];
    await run("jupyter", ["nbconvert", ...options, join(folder, "made.ipynb")]);
    await writeFile(join(folder, "lesson.html"), page(await readFile(join(folder, "made.html"), "utf8")));
  };
  const [element, frame] = recipe("Jupyter");
  const { page: lesson } = await openMade(t, `${element}\0${frame}\0%%html\n${EVERYWHERE}`, make);
  // A locator would also count the iframe in the element's shadow root.
  assert.equal(await lesson.evaluate(() => document.querySelectorAll("iframe[src$='&lesson=figure-8']").length), 2);
  await assertLesson({ page: lesson });
});

test("the manual shows the exercise as it is", async () => {
  const shown = blocks("Build an exercise");
  assert.equal(shown.length, 1);
  const file = await readFile(new URL("../../../www/examples/exercise.html", import.meta.url), "utf8");
  assert.ok(file.includes(shown[0]), "exercise.html is not what the manual shows");
});

test("an exercise: its start state, wrong answers, and two ways to a right one", async (t) => {
  const host = await serve({ policy: { "frame-src": "'self'" } });
  const { page } = await openAt(t, `${host.url}examples/exercise.html`, { servers: [host] });
  const glass = page.locator("#exercise");
  /** Time passes by itself: nobody but the reader does anything. */
  const until = (...conditions) => advanceDuring(page, glass.evaluate(async (glass, lines) => {
    while (!await glass.run(lines).then(() => true, () => false));
  }, conditions.map((condition) => `expect ${condition}`).join("\n")));
  const press = (name) => page.getByRole("button", { name, exact: true }).click();
  const check = async (text) => {
    await press("Check");
    await page.locator("#verdict").filter({ hasText: text }).waitFor();
  };
  await glass.evaluate((glass) => glass.setAttribute("speed", "10"));

  await until("S1 leader", "all key x 5", "all term 1");
  await check("Not yet: S1 is not a follower.");
  await press("Crash S1");
  await check("Not yet: S1 has stopped.");
  await until("leader");
  await press("Restart S1");
  await until("all key x 5");
  await check("Right!");

  await press("Start again");
  await until("S1 leader", "all key x 5", "all term 1");
  await press("Disconnect S1");
  await until("majority term >= 2", "leader");
  await check("Not yet: S1 is not a follower.");
  await press("Connect S1");
  await until("S1 follower", "leader");
  await check("Right!");
});
