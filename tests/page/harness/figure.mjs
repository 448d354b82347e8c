// Checks of a <raft-glass> figure that apply to both course pages and slides.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { soon } from "./soon.mjs";

/** A lesson on three servers, with a note, an action for the reader and a question. */
export const LESSON = await readFile(new URL("../fixtures/crash.raft", import.meta.url), "utf8");

/** The text of the first step of `LESSON`. */
export const FIRST_NOTE = "S1 leads three servers.";

/**
 * Waits until the text, the buttons, the ring and the logs are all inside the iframe's viewport.
 * @param {import("playwright-core").Frame} frame
 */
export function showsAllParts(frame) {
  const cutOff = (selectors) => selectors.filter((selector) => {
    const box = document.querySelector(`.page.figure ${selector}`)?.getBoundingClientRect();
    return !box?.height || box.top < -1 || box.left < -1 || box.bottom > innerHeight + 1 || box.right > innerWidth + 1;
  });
  return soon(() => frame.evaluate(cutOff, [".lesson-card", ".lesson-go", ".ring", ".logs"]), []);
}

/**
 * Prints the page, and returns the text of each sheet of the PDF.
 * @param {import("playwright-core").Page} page
 * @param {Parameters<import("playwright-core").Page["pdf"]>[0]} options
 */
export async function printSheets(page, options) {
  const text = execFileSync("pdftotext", ["-", "-"], { input: await page.pdf(options), encoding: "utf8" });
  return text.split("\f").slice(0, -1).map((sheet) => sheet.replace(/\s+/g, " "));
}

/**
 * Asserts that one sheet has the figure's title, its link, and each of its servers in both the ring and the logs, or
 * once if it `hidesRing`.
 * @param {string[]} sheets
 * @param {{ title: string, servers: number, hidesRing?: boolean }} figure
 */
export function assertPrinted(sheets, { title, servers, hidesRing = false }) {
  const found = sheets.filter((sheet) => sheet.includes(title));
  assert.equal(found.length, 1, `“${title}” is not on exactly one sheet: ${JSON.stringify(sheets)}`);
  const [sheet] = found;
  assert.match(sheet, /127\.0\.0\.1:\d+\//);
  for (let server = 1; server <= servers; server += 1) {
    assert.ok(sheet.split(`S${server}`).length > (hidesRing ? 1 : 2), `the ring or the logs lack S${server}: ${sheet}`);
  }
  assert.ok(!sheet.includes(`S${servers + 1}`), `the picture shows another cluster: ${sheet}`);
}
