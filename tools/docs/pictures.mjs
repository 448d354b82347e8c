// The pictures in README.md and in docs/, taken from the page in dist/ and set in fonts of the tests' own:
// `./dev pictures`. The words on them are written down, and tests/page/common/pictures.test.mjs holds them against the page.

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { fontsAreThere, withTestFonts } from "../../tests/page/harness/fonts.mjs";
import { raftglass } from "../../tests/page/harness/native.mjs";
import { DIVERGED } from "../../tests/page/harness/scenes.mjs";
import { serve } from "../../tests/page/harness/server.mjs";
import { dropTrace, voteForOldLog } from "../../tests/page/harness/traces.mjs";
import { launchChromium } from "../dev/chromium.mjs";
import { FILM, film } from "./film.mjs";

/** @import { Browser, Page } from "playwright-core" */
/** @typedef {{ size: [width: number, height: number], query: string, host?: boolean, bring: (page: Page) => Promise<void> }} Picture */

const DOCS = new URL("../../docs/pictures/", import.meta.url);
const WORDS = new URL("../../tests/page/common/pictures.json", import.meta.url);

/** A leader copies a command, and one server is cut off: the reason for the last commit stands beside it. */
const BUSY = `raftglass seed=7
elect S2
propose S2 "set x 5"
wait until all commit 2
disconnect S4
propose S2 "incr x"
wait 120ms
propose S2 "set name raft"
wait 9ms
propose S2 "incr x"
wait until S2 commit 4`;

/** Runs the test that the program of the lab's tutorial fails, and returns the trace. */
async function tutorialTrace() {
  const [, program] = readFileSync(new URL("../tutorials/test-your-raft.md", DOCS), "utf8").split(/^```python\n([^]*?)^```/m);
  const folder = mkdtempSync(join(tmpdir(), "raftglass-picture-"));
  try {
    writeFileSync(join(folder, "my_raft.py"), program);
    await assert.rejects(raftglass(["lab", "ManyElections", "--", "python3", "my_raft.py"], "", folder));
    return readFileSync(join(folder, "lab.trace"), "utf8");
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/**
 * The parts that docs/guides/web-app.md lists, each with the offset of its number from its top left corner, in pixels.
 * @type {[selector: string, x: number, y: number][]}
 */
const PARTS = [[".ring", 110, 70], [".narration", -42, 0], [".logs", -42, 0], [".action-bar", 1036, 14], [".deck", 285, 9], [".strip", 500, 9]];

/**
 * Draws a number beside each part. Runs in the page.
 * @param {typeof PARTS} parts
 */
function addNumbers(parts) {
  parts.forEach(([selector, x, y], index) => {
    const { left, top } = /** @type {Element} */ (document.querySelector(selector)).getBoundingClientRect();
    const label = document.body.appendChild(document.createElement("b"));
    label.textContent = String(index + 1);
    label.style.cssText = `position: fixed; left: ${left + x}px; top: ${top + y}px; z-index: 9999; width: 30px; border-radius: 50%;
      background: #191c28; color: #fff; font-size: 18px; line-height: 30px; text-align: center`;
  });
}

/** A course page with a figure. */
const NOTES = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="stylesheet" href="examples/examples.css">
<script type="module" src="embed.js"></script><h1>Lecture 5: Raft</h1><raft-glass lesson="figure-8"></raft-glass>`;

/** @param {string} file */
const respondInstead = (file) => (file === "notes.html" ? { headers: { "content-type": "text/html" }, body: NOTES } : withTestFonts(file));

/**
 * Each picture: how large the window is, the page's address, and what is done there.
 * @type {Record<string, Picture>}
 */
export const PICTURES = {
  "page.png": {
    size: [1280, 720],
    query: `${DIVERGED}&theme=light`,
    bring: async (page) => {
      await page.locator(".entry.conflicts").first().waitFor();
      await fontsAreThere(page.mainFrame());
      await page.evaluate(addNumbers, PARTS);
    },
  },
  "panels.png": {
    size: [1280, 800],
    query: `?paused&panels=details,events*,clients,network,script,promises;logs*,diagram&theme=light&at=end&script=${encodeURIComponent(BUSY)}`,
    bring: async (page) => {
      await page.getByText("S2 commits entry 4").first().waitFor();
    },
  },
  "lesson.png": {
    size: [1280, 720],
    query: "?lesson=figure-8&speed=10&theme=light",
    bring: (page) => page.locator(".lesson-card:not(.passing) .main:enabled").waitFor(),
  },
  "figure.png": {
    size: [900, 700],
    query: "notes.html",
    host: true,
    bring: (page) => page.frameLocator("iframe").locator(".lesson-card:not(.passing) .main:enabled").waitFor(),
  },
  "lab.png": {
    size: [1280, 896],
    query: "?paused&seed=5&theme=light",
    bring: async (page) => {
      await dropTrace(page, await tutorialTrace(), "lab.trace");
      await page.getByRole("region", { name: "Playback" }).waitFor();
    },
  },
  "debug.png": {
    size: [1280, 896],
    query: "?paused&seed=5&theme=light",
    bring: async (page) => {
      await dropTrace(page, voteForOldLog());
      await page.getByRole("dialog", { name: "trace" }).getByText("Line ", { exact: false }).first().waitFor();
    },
  },
};

/** The first election, and a command that is committed. */
const ELECTION = `raftglass seed=38
wait until leader
propose S1 "set x 5"
wait until all commit 2`;

/** The guide's script for Figure 7. */
const FIGURE_7 = /\/\/ Figure 7[^`]+/.exec(readFileSync(new URL("../../docs/guides/writing-lessons.md", import.meta.url), "utf8"))?.[0] ?? "";

/** The pictures that the CLI draws: each with its script, and which part of it is drawn. */
export const MOVING = {
  "election.svg": { script: ELECTION, options: ["--from", "150ms", "--title", "Five servers elect a leader, which then commits a command"] },
  "figure-7.svg": { script: FIGURE_7, options: ["--still", "--title", "Figure 7: who can be elected?"] },
};

/**
 * Draws one: its text.
 * @param {{ script: string, options: string[] }} picture
 */
export const draw = ({ script, options }) => raftglass(["picture", "-", "-o", "-", ...options], script);

/**
 * Brings a picture about on a page of its own; gives it, and the lines that can be read in it.
 * @param {Browser} browser
 * @param {string} url
 * @param {Picture} picture
 */
export async function take(browser, url, { size: [width, height], query, host, bring }) {
  const context = await browser.newContext({ viewport: { width, height }, reducedMotion: "reduce", serviceWorkers: "block" });
  try {
    const page = await context.newPage();
    await page.goto(url + query);
    if (!host) await page.locator("[data-digest]").waitFor({ state: "attached" });
    await bring(page);
    const app = page.frames()[host ? 1 : 0];
    await fontsAreThere(app);
    await page.evaluate(() => /** @type {HTMLElement} */ (document.activeElement).blur());
    const shot = await page.screenshot({ animations: "disabled" });
    const words = await app.evaluate(() => {
      const inFront = /** @type {HTMLElement} */ (document.querySelector("dialog[open]") ?? document.body);
      // What a screen reader says last depends on when it could say it.
      const heard = /** @type {HTMLElement | null} */ (document.querySelector(".unseen[role=log]"))?.innerText.trim();
      return inFront.innerText.split("\n").map((line) => line.trim()).filter((line) => line !== heard);
    });
    return { shot, words: [...new Set(words)].filter((line) => /\p{L}{2}/u.test(line)) };
  } finally {
    await context.close();
  }
}

/**
 * Calls `use` with a browser and the URL of the built page.
 * @param {(browser: Browser, url: string) => Promise<void>} use
 */
async function withPage(use) {
  // The inferred type of the options lacks those that have no default value.
  const server = await serve(/** @type {object} */ ({ respondInstead, policy: { "frame-src": "'self'" } }));
  const browser = await launchChromium(["--font-render-hinting=none", "--disable-lcd-text", "--disable-partial-raster"]);
  try {
    await use(browser, server.url);
  } finally {
    await browser.close();
    await server.close();
  }
}

/**
 * All of them, with what is read in each; `keep` is given each as it is there.
 * @param {(name: string, taken: { shot: Buffer, words: string[] }) => unknown} keep
 */
export function takeAll(keep) {
  return withPage(async (browser, url) => {
    for (const [name, picture] of Object.entries(PICTURES)) await keep(name, await take(browser, url, picture));
  });
}

/** What could be read when the pictures were taken. */
export const written = () => JSON.parse(readFileSync(WORDS, "utf8"));

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  /** @type {Record<string, string[]>} */
  const words = {};
  await takeAll((name, taken) => {
    writeFileSync(new URL(name, DOCS), taken.shot);
    words[name] = taken.words;
    console.log(`docs/pictures/${name}`);
  });
  for (const [name, picture] of Object.entries(MOVING)) {
    writeFileSync(new URL(name, DOCS), await draw(picture));
    console.log(`docs/pictures/${name}`);
  }
  await withPage(async (browser, url) => writeFileSync(new URL(FILM, DOCS), await film(browser, url)));
  console.log(`docs/pictures/${FILM}`);
  writeFileSync(WORDS, `${JSON.stringify(words, null, 1)}\n`);
}
