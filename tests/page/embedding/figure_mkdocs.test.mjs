// Figures in a real MkDocs Material site with instant navigation, below a sub-path, with the web app on a second origin.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { promisify } from "node:util";
import { rendered } from "../harness/activity.mjs";
import { Cluster } from "../harness/cluster.mjs";
import { FIRST_NOTE, LESSON, assertPrinted, printSheets, showsAllParts } from "../harness/figure.mjs";
import { passing } from "../harness/frames.mjs";
import { openAt } from "../harness/host.mjs";
import { serve } from "../harness/server.mjs";
import { PATIENCE, soon, until } from "../harness/soon.mjs";
import { card, press, shows } from "../harness/tasks.mjs";

// The site uses the manual's own line and setting.
const MANUAL = await readFile(new URL("../../../docs/guides/embedding.md", import.meta.url), "utf8");
const [ONE_LINE] = /^<raft-glass src="figure8.raft">.*$/m.exec(MANUAL);
const [, SETTING] = /^\| MkDocs \| `mkdocs.yml`: `(.*?)`/m.exec(MANUAL);

const INLINE = `<raft-glass>\n\n<script type="text/raft">\n${LESSON}</script>\n\n</raft-glass>`;
const inBox = (text) => `!!! example\n\n${text.replace(/^(?=.)/gm, "    ")}`;
const prose = (paragraphs) => "Raft elects one leader for each term.\n\n".repeat(paragraphs);

const PAGES = {
  index: "Welcome.",
  file: ONE_LINE,
  boxed: inBox(ONE_LINE),
  inline: INLINE,
  mangled: inBox(INLINE),
  missing: '<raft-glass src="missing.raft"></raft-glass>',
  builtin: '<raft-glass lesson="figure-8" speed="10">This figure needs JavaScript.</raft-glass>',
  explicit: '<raft-glass id="fixed" paused theme="light" lang="en"></raft-glass>\n\n<raft-glass id="free" paused loading="eager"></raft-glass>',
  // The first figure starts too low on its sheet to fit there.
  handout: [
    prose(22), '<raft-glass id="seen" lesson="figure-8" title="Seen figure"></raft-glass>\n\n',
    prose(45), `${ONE_LINE}\n\n`,
    prose(45), '<raft-glass lesson="split-vote"></raft-glass>\n\n',
    prose(45), '<raft-glass servers="7" title="Seven servers"></raft-glass>',
  ].join(""),
};

let folder, app, site;

before(async () => {
  folder = await mkdtemp(join(tmpdir(), "raftglass-mkdocs-"));
  const built = join(folder, "site");
  const respondInstead = async (file) => file.endsWith("/") &&
    { headers: { "content-type": "text/html" }, body: await readFile(join(built, file, "index.html")) };
  app = await serve({ headers: { "access-control-allow-origin": "*" } });
  site = await serve({ folder: built, policy: null, respondInstead });
  await mkdir(join(folder, "docs"));
  await writeFile(join(folder, "docs/figure8.raft"), LESSON);
  for (const [name, text] of Object.entries(PAGES)) await writeFile(join(folder, `docs/${name}.md`), `# ${name}\n\n${text}\n`);
  await writeFile(join(folder, "mkdocs.yml"), `
site_name: Distributed systems
site_url: ${site.url}
${SETTING.replace("URL", `${app.url}embed.js`)}
plugins: []
markdown_extensions: [admonition, md_in_html]
theme:
  name: material
  font: false
  features: [navigation.instant]
  palette:
    - {scheme: default, toggle: {icon: material/brightness-7, name: Switch to dark}}
    - {scheme: slate, toggle: {icon: material/brightness-4, name: Switch to light}}
`);
  await promisify(execFile)("mkdocs", ["build", "--strict"], { cwd: folder });
});

after(() => Promise.all([app.close(), site.close(), rm(folder, { recursive: true })]));

/** Opens a page of the site. Console errors that match `tolerated` do not fail the test. */
async function open(t, path, { context, tolerated } = {}) {
  let sitemap;
  const notFound = [];
  const opened = await openAt(t, site.url + path, {
    context: { viewport: { width: 1366, height: 768 }, ...context },
    troublesExpected: true,
    before(page) {
      sitemap = page.waitForResponse(/sitemap\.xml$/);
      page.on("response", (response) => response.status() === 404 && notFound.push(response.url()));
    },
  });
  t.after(() => {
    // The element looks for its file in the page's own folder first.
    assert.deepEqual(notFound.filter((url) => !url.endsWith(".raft")), []);
    assert.deepEqual(opened.troubles.filter((text) => !text.includes("status of 404") && !tolerated?.test(text)), []);
  });
  // Instant navigation starts when the theme has read the sitemap.
  await (await sitemap).finished();
  await rendered(opened.page);
  return opened;
}

/** Follows a link in the sidebar, and asserts that the browser did not load a new document. */
async function navigate(page, name) {
  const loadedAt = await page.evaluate(() => performance.timeOrigin);
  await page.locator(".md-nav--primary").getByRole("link", { name, exact: true }).click();
  await page.locator(`h1#${name}`).waitFor();
  assert.equal(await page.evaluate(() => performance.timeOrigin), loadedAt, "the navigation was not instant");
}

/** After instant navigation, the theme runs every inline script as JavaScript, whatever its type. */
const RUN_AS_JAVASCRIPT = /Unexpected (identifier|token)/;

const rootAttribute = (frame, name) => () => frame.locator("html").getAttribute(name);

for (const [name, form] of [["file", "the one line"], ["boxed", "the one line in an admonition"], ["inline", "an inline script"]]) {
  test(`${form} shows its lesson after instant navigation and after a full load`, async (t) => {
    const { page, frameOf } = await open(t, "", { tolerated: name === "inline" ? RUN_AS_JAVASCRIPT : undefined });
    await navigate(page, name);
    await shows(await frameOf("raft-glass"), FIRST_NOTE);
    await page.reload();
    await shows(await frameOf("raft-glass"), FIRST_NOTE);
  });
}

for (const [name, message] of [["missing", /missing\.raft/], ["mangled", /src/]]) {
  test(`a ${name} script shows an error instead of a cluster`, async (t) => {
    const { page } = await open(t, "", { tolerated: name === "mangled" ? RUN_AS_JAVASCRIPT : undefined });
    const listen = () => addEventListener("raft-error", ({ detail }) => (globalThis.raftError = detail.message));
    await page.evaluate(listen);
    await page.addInitScript(listen);
    for (const arrive of [() => navigate(page, name), () => page.reload()]) {
      await arrive();
      await page.locator("raft-glass").getByRole("alert").filter({ hasText: message }).waitFor();
      await soon(() => page.evaluate(() => globalThis.raftError), message);
      assert.equal(await page.locator("iframe").count(), 0);
    }
  });
}

test("Back returns to the lesson's step", async (t) => {
  const { page, frameOf } = await open(t, "builtin/");
  const frame = await frameOf("raft-glass");
  await press(frame, "Next");
  await shows(frame, "(b) S5 won term 3");
  await navigate(page, "index");
  await page.goBack();
  await shows(await frameOf("raft-glass"), "(b) S5 won term 3");
});

/** Returns the servers' labels that reach beyond a side of the stage. */
const clippedLabels = (frame) => frame.locator(".ring text:visible").evaluateAll((captions) => captions.filter((caption) => {
  const [box, stage] = [caption, caption.closest(".stage")].map((element) => element.getBoundingClientRect());
  return box.left < stage.left - 1 || box.right > stage.right + 1;
}).map((caption) => caption.textContent));

test("Page Down plays all of Figure 8, which fits the column at one height", async (t) => {
  const { page, frameOf } = await open(t, "builtin/");
  const frame = await frameOf("raft-glass");
  const text = async () => (await card(frame).allTextContents()).join("");
  await shows(frame, "(a) S1 leads term 2.");
  await card(frame).locator(".lesson-says").click();
  for (;;) {
    const step = await text();
    await showsAllParts(frame);
    await soon(() => clippedLabels(frame), []);
    const { width, height } = await page.locator("raft-glass").boundingBox();
    assert.deepEqual([Math.round(width), height], [688, 580], step);
    if (step.includes("only of entries from its own term.")) break;
    await page.keyboard.press("PageDown");
    await until(text, (next) => next && next !== step, "the next step", PATIENCE, passing(page));
  }
});

test("a figure follows the site's palette and language, not the browser's, without reloading", async (t) => {
  const { page, frameOf } = await open(t, "builtin/", { context: { colorScheme: "dark", locale: "zh-CN" } });
  const frame = await frameOf("raft-glass");
  await shows(frame, "(a) S1 leads term 2.");
  const identity = () => frame.evaluate(() => [location.href, performance.timeOrigin]);
  const first = await identity();
  assert.doesNotMatch(frame.url(), /theme=|lang=/);
  await soon(rootAttribute(frame, "data-theme"), "light");
  for (const theme of ["dark", "light"]) {
    await page.getByTitle(`Switch to ${theme}`).click();
    await soon(rootAttribute(frame, "data-theme"), theme);
  }
  await page.evaluate(() => (document.documentElement.lang = "zh"));
  await soon(rootAttribute(frame, "lang"), /^zh/);
  await shows(frame, /任期/);
  assert.deepEqual(await identity(), first);
});

test("the attributes theme and lang override the page", async (t) => {
  const { page, frameOf } = await open(t, "explicit/");
  const [fixed, free] = [await frameOf("#fixed"), await frameOf("#free")];
  await new Cluster(fixed).drawn();
  await page.getByTitle("Switch to dark").click();
  await page.evaluate(() => (document.documentElement.lang = "zh"));
  await soon(rootAttribute(free, "data-theme"), "dark");
  await soon(rootAttribute(free, "lang"), /^zh/);
  await rendered(fixed);
  assert.deepEqual([await rootAttribute(fixed, "data-theme")(), await rootAttribute(fixed, "lang")()], ["light", "en"]);
});

test("the reader's theme overrides the page", async (t) => {
  const { page, frameOf } = await open(t, "file/");
  const frame = await frameOf("raft-glass");
  await shows(frame, FIRST_NOTE);
  await frame.getByText(FIRST_NOTE).click();
  await page.keyboard.press("Control+k");
  await frame.getByRole("combobox", { name: "Question or command" }).fill("Theme: dark");
  await page.keyboard.press("Enter");
  await soon(rootAttribute(frame, "data-theme"), "dark");
  for (const theme of ["dark", "light"]) {
    await page.getByTitle(`Switch to ${theme}`).click();
    await rendered(page);
  }
  // Messages arrive in order, so the new language proves that the iframe has received the page's theme.
  await page.evaluate(() => (document.documentElement.lang = "zh"));
  await soon(rootAttribute(frame, "lang"), /^zh/);
  assert.equal(await rootAttribute(frame, "data-theme")(), "dark");
});

test("every figure prints on one sheet with its title and link, whether or not it was seen", async (t) => {
  const { page, frameOf } = await open(t, "handout/");
  await page.locator("#seen").scrollIntoViewIfNeeded();
  const frame = await frameOf("#seen");
  await shows(frame, "(a) S1 leads term 2.");
  // The ring appears after the text, once the stage has been measured.
  await soon(() => frame.locator(".stage .server-name:visible").count(), 5);
  await rendered(frame);
  assert.equal(await page.locator("iframe").count(), 1, "distant figures have loaded");
  const sheets = await printSheets(page, { format: "A4" });
  assertPrinted(sheets, { title: "Seen figure", servers: 5, hidesRing: true });
  assert.match(sheets.find((sheet) => sheet.includes("Seen figure")), /S1 leads term 2/);
  assertPrinted(sheets, { title: "A follower crashes", servers: 3 });
  assertPrinted(sheets, { title: "A split vote", servers: 5 });
  assertPrinted(sheets, { title: "Seven servers", servers: 7 });
  assert.equal(sheets.filter((sheet) => /S\d/.test(sheet)).length, 4, "a figure is split across sheets");
});
