// What comes from outside stays what it is: no markup from input, no code from text, no network but the page's own host.

import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { rendered } from "../harness/activity.mjs";
import { dropFile } from "../harness/drop.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openCluster, speak } from "../harness/open.mjs";
import { DIST } from "../harness/server.mjs";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));

/** Markup that would be noticed: it marks the window, and asks a host that is not the page's. */
const MARKUP = `<img src=https://elsewhere.example/x onerror=globalThis.hacked=1><svg onload=globalThis.hacked=1></svg><b id=injected>b</b>`;
const HOSTILE = `"'>${MARKUP}</script><!-- javascript:globalThis.hacked=1 \${7*7} {{7*7}}`;

/** The same as one word, which a key-value store takes for a value. */
const WORD = HOSTILE.replace(/\s+/g, "_").replace(/["']/g, "");

/** No text becomes markup, code or a script's address: the browser refuses each way in which it could. */
const NO_SINKS = { "require-trusted-types-for": "'script'", "trusted-types": "'none'" };

/** Answers for the host that the input names, so that a request to it is noticed but never leaves the browser. */
const mockOtherHost = (page) => page.context().route("https://elsewhere.example/**", (route) => route.fulfill({ status: 404 }));

/** Matches the hostile input where it is shown as text. */
const AS_TEXT = /<img[ _]src=/;

/** Waits until `proof` shows that the page has drawn the input, and asserts that none of it became markup or code. */
async function untouched(page, where, proof) {
  await advanceUntil(proof.first());
  await rendered(page);
  const found = await page.evaluate(() => ({
    hacked: globalThis.hacked,
    injected: document.querySelectorAll("#injected, #app img, script:not([src]), [onerror], [onload], a[href^='javascript']").length,
  }));
  assert.deepEqual(found, { hacked: undefined, injected: 0 }, where);
}

/** Opens a panel, and returns the proof that it is drawn: the hostile command, or any text if it shows no commands. */
async function openPanel(page, panel) {
  await page.locator(`button[data-panel="${panel}"]`).click();
  const hasText = ["details", "network", "promises", "diagram"].includes(panel) ? /\S/ : AS_TEXT;
  return page.locator(`.dock.shows-${panel} > :last-child`, { hasText });
}

const quoted = (text) => `"${text.replace(/\\/g, "\\\\").replace(/"/g, '\\"')}"`;

test("hostile commands, scripts, files, links and addresses are text wherever they are shown", async (t) => {
  const { page, cluster, url } = await openCluster(t, {
    query: `?seed=7&speed=10&servers=3`,
    panels: true,
    before: mockOtherHost,
    policy: { ...NO_SINKS, "frame-src": "'self'" },
    context: { permissions: ["clipboard-read", "clipboard-write"] },
  });
  const asked = new Set();
  page.on("request", (request) => asked.add(new URL(request.url()).origin));
  await cluster.leader();

  await cluster.propose(`set ${HOSTILE}`);
  await untouched(page, "a command that is no command", page.locator("output[for=command]", { hasText: "Not proposed" }));
  await cluster.propose(`set x ${WORD}`);
  await cluster.until(({ servers }) => servers.every(({ commitIndex }) => commitIndex >= 2), "a commit");
  // The diagram is drawn from a text in which only numbers and names of the page stand: see below.
  for (const panel of ["events", "clients", "network", "script", "promises", "details"]) {
    await untouched(page, panel, await openPanel(page, panel));
  }
  // The palette, with completion and mistakes.
  await page.keyboard.press("Control+k");
  await page.getByRole("dialog").getByRole("combobox").fill(`propose S1 ${quoted(HOSTILE)}`);
  await untouched(page, "the palette", page.getByRole("dialog").getByRole("combobox"));
  await page.keyboard.press("Enter");
  await page.keyboard.press("Control+k");
  await page.getByRole("dialog").getByRole("combobox").fill(HOSTILE);
  await untouched(page, "a mistake in the palette", page.locator("#pal-said", { hasText: AS_TEXT }));
  await page.keyboard.press("Escape");
  await page.keyboard.press("Escape");

  // A lesson: prose, a question, its answers, a command, an expectation that fails.
  const lesson = [
    "raftglass servers=3 seed=3",
    `> ${HOSTILE}`,
    `? ${HOSTILE}`,
    `+ ${HOSTILE}`,
    `- ${HOSTILE}`,
    "elect S1",
    `propose S1 ${quoted(`set y ${WORD}`)}`,
    `expect S1 key ${quoted(HOSTILE)} ${quoted(HOSTILE)}`,
  ].join("\n");
  await dropFile(page, lesson);
  await untouched(page, "a lesson", page.locator(".lesson, .notice", { hasText: AS_TEXT }));
  await page.goto(`${url.split("?")[0]}?embed&speed=10&script=${encodeURIComponent(lesson)}`);
  await untouched(page, "a note", page.locator(".lesson-says", { hasText: AS_TEXT }));
  const answers = page.getByRole("list", { name: "Answers" }).getByRole("button", { name: AS_TEXT });
  await page.getByRole("button", { name: "Next", exact: true }).click();
  await untouched(page, "a question", answers);
  await page.goto(`${url.split("?")[0]}?embed&panels=details;logs&script=${encodeURIComponent(lesson)}&at=300`);
  await page.locator("[data-server]").first().waitFor();
  await untouched(page, "a script in the address", page.locator(".lesson", { hasText: AS_TEXT }));

  // The dialog that makes HTML shows it as text, in every form.
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Embed in a page" }).click();
  for (const form of ["iframe", "<raft-glass>", "link"]) {
    await page.getByRole("radiogroup", { name: "Copy as" }).getByText(form, { exact: true }).click();
    await untouched(page, form, page.getByRole("textbox", { name: "Copy as" }));
  }
  for (const [address, hasText] of [
    [`?seed=${encodeURIComponent(HOSTILE)}&${encodeURIComponent(HOSTILE)}=1&id=${encodeURIComponent(HOSTILE)}`, AS_TEXT],
    [`?script=${encodeURIComponent(HOSTILE)}`, "<img"],
    [`?script-url=${encodeURIComponent("javascript:globalThis.hacked=1")}`, "javascript:globalThis.hacked=1"],
    [`?script-url=${encodeURIComponent("https://elsewhere.example/lesson.raft")}`, "https://elsewhere.example/lesson.raft"],
    [`#run=${encodeURIComponent(HOSTILE)}`, "This link is incomplete"],
  ]) {
    await page.goto("about:blank");
    await page.goto(url.split("?")[0] + address);
    await untouched(page, address, page.locator("#app .waiting li, #app .notice", { hasText }));
  }
  assert.deepEqual([...asked].filter((origin) => origin !== new URL(url).origin && origin !== "null"), []);
});

test("with no policy at all the page asks its own host only, and sets nothing but its own storage", async (t) => {
  const { page, cluster, url, context } = await openCluster(t, { query: "?seed=7&speed=10", policy: null, panels: true, before: mockOtherHost });
  const asked = [];
  context.on("request", (request) => asked.push(request.url()));
  await cluster.leader();
  await cluster.propose(`set x ${WORD}`);
  await cluster.answered(/committed/);
  for (const panel of ["events", "clients", "network", "script", "promises", "diagram"]) {
    await untouched(page, panel, await openPanel(page, panel));
  }
  await page.locator(".dg-arrows path").first().waitFor({ state: "attached" });
  await speak(page, "zh-Hans");
  await page.getByRole("textbox", { name: "命令", exact: true }).waitFor();
  await page.reload();
  await cluster.drawn();
  const { origin } = new URL(url);
  assert.deepEqual(asked.filter((address) => new URL(address).origin !== origin), []);
  assert.deepEqual(await context.cookies(), []);
  const keys = await page.evaluate(() => [...Object.keys(localStorage), ...Object.keys(sessionStorage)]);
  assert.ok(keys.length > 0 && keys.every((key) => key.startsWith("raftglass/")), String(keys));
});

test("a storyboard shows a hostile lesson as text, in a frame without scripts", async (t) => {
  const { page } = await openCluster(t, { query: "?paused", policy: null, before: mockOtherHost });
  await dropFile(page, ["//", ">", "?", "+", "-"].map((marker) => `${marker} ${HOSTILE}`).join("\n"));
  await untouched(page, "a lesson", page.locator(".lesson", { hasText: AS_TEXT }));
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByRole("button", { name: "Storyboard" }).click();
  const storyboard = page.frameLocator("dialog iframe[sandbox]:not([sandbox~=allow-scripts])");
  await storyboard.locator(".correct", { hasText: AS_TEXT }).waitFor();
  assert.equal(await storyboard.locator("#injected, img, script, [onload]").count(), 0);
});

test("nothing of the site turns text into markup or code, or names another host", async () => {
  const sinks = /\b(innerHTML|outerHTML|insertAdjacentHTML|from_html_unchecked|set_inner_html|document\.write|srcdoc|parseFromString)\b|\beval\(|new Function\b/g;
  const sources = [];
  for (const folder of ["crates", "src", "www"]) {
    const files = await readdir(join(ROOT, folder), { recursive: true });
    sources.push(...files.filter((file) => /\.(rs|js|html)$/.test(file)).map((file) => join(ROOT, folder, file)));
  }
  assert.ok(sources.length > 300);
  const found = [];
  for (const file of sources) {
    for (const [sink] of (await readFile(file, "utf8")).matchAll(sinks)) found.push(`${relative(ROOT, file)}: ${sink}`);
  }
  // What they draw is numbers and the names of servers, terms and messages: crates/view/src/panels/diagram/tests/drawing.rs and
  // crates/view/src/traces/timeline_svg.rs; and the page's own words, escaped: crates/view/src/panels/rules/survey_histogram.rs.
  // A still picture has a script's title and commands, escaped: crates/view/src/share/picture/still_tests.rs.
  // A storyboard has a script's texts, escaped, in a frame without scripts: crates/view/src/share/storyboard/tests.rs, and above.
  // The time view has a script's commands, escaped: crates/view/src/panels/diagram/tests/figure.rs.
  assert.deepEqual(found.sort(), [
    "src/page/learn/time_view.rs: from_html_unchecked",
    "src/page/panels/diagram/painting.rs: set_inner_html",
    "src/page/panels/rules/multi_run_statistics.rs: from_html_unchecked",
    "src/page/share/storyboard.rs: srcdoc",
    "src/page/traces/lane_drawing.rs: from_html_unchecked",
    "www/embedding/still.js: parseFromString",
  ]);

  const built = (await readdir(DIST)).filter((file) => /\.(js|html|css)$/.test(file));
  for (const file of built) {
    // The single file has the site's licence texts inside, which name their publishers.
    const text = (await readFile(join(DIST, file), "utf8")).replace(/<script type="text\/plain" data-file="LICENSE.*?<\/script>/gs, "");
    assert.doesNotMatch(text, /\beval\(|new Function|\bFunction\("/, file);
    const hosts = [...text.matchAll(/\b(?:https?|wss?):\/\/([\w.-]+)/g)].map(([, host]) => host).filter((host) => host !== "www.w3.org");
    assert.deepEqual(hosts, [], file);
  }
});
