// `./dev bench features`: the cost of each CLI command, and of each export, import and grading of the web app.
// docs/reference/speed.md describes the method.
//
// bench-features.mjs --cli FILE --site FOLDER [--only PATTERN] [--usual] [--seconds N]

import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { serve } from "../../tests/page/harness/server.mjs";
import { launchChromium } from "../dev/chromium.mjs";
import { BUDGETS } from "../site/budgets.mjs";
import { CLI_FEATURES, measureCall } from "./bench-features-cli.mjs";
import { PAGE_FEATURES, measureScene } from "./bench-features-page.mjs";

/**
 * A row of a table. The last part of its name is the unit of its sizes: the usual one, and a large one if there is any.
 * @template T
 * @typedef {{ name: string, sizes: number[], prepare: (size: number) => T }} Feature
 */

/**
 * CPU time, and the longest task of a page. With `isCut`, the work was stopped at the time limit.
 * @typedef {{ seconds: number, freezeMs?: number, isCut: boolean }} Cost
 */

const { values: options } = parseArgs({
  options: {
    cli: { type: "string" },
    site: { type: "string" },
    only: { type: "string", default: "" },
    usual: { type: "boolean", default: false },
    seconds: { type: "string", default: "15" },
  },
});
const maxSeconds = Number(options.seconds);

/** @param {number} number */
const grouped = (number) => Math.round(number).toLocaleString("en-US");

/**
 * Puts the usual size before the unit with which a feature's name ends. The large one follows, unless it is ten times that.
 * @param {string} name
 * @param {number[]} sizes
 */
function withSizes(name, [usual, large = 10 * usual]) {
  const sizes = large === 10 * usual ? grouped(usual) : `${grouped(usual)} (${grouped(large)})`;
  return name.replace(", ", `, ${sizes} `);
}

/**
 * Measures the features, and prints their table.
 * @template T
 * @param {string} title
 * @param {string[]} columns the headings of a size's results
 * @param {Feature<T>[]} features
 * @param {(prepared: T) => Cost | Promise<Cost>} measure
 */
async function printTable(title, columns, features, measure) {
  const printRow = (/** @type {string[]} */ cells) => console.log(`| ${cells.join(" | ")} |`);
  const headings = [...columns, ...columns.map((column) => `large: ${column}`)];
  printRow([title, ...headings]);
  console.log(`|---|${"---:|".repeat(headings.length)}`);
  for (const { name, sizes, prepare } of features.filter(({ name }) => new RegExp(options.only).test(name))) {
    /** @type {string[]} */
    const cells = [];
    for (const size of options.usual ? sizes.slice(0, 1) : sizes) {
      try {
        const { seconds, freezeMs, isCut } = await measure(prepare(size));
        cells.push((isCut ? "> " : "") + seconds.toFixed(2));
        if (freezeMs === undefined) continue;
        cells.push(grouped(freezeMs));
        if (size === sizes[0] && freezeMs > BUDGETS.freezeMs) fail(`${name}: a freeze of more than ${BUDGETS.freezeMs} ms`);
      } catch (error) {
        cells.push(...columns.map(() => "fails"));
        fail(`${name}, ${size}: ${error}`);
      }
    }
    printRow([withSizes(name, sizes), ...headings.map((_, column) => cells[column] ?? "")]);
  }
  console.log();
}

/** @param {string} reason */
function fail(reason) {
  console.error(reason);
  process.exitCode = 1;
}

if (options.cli) {
  const cli = resolve(options.cli);
  await printTable("command", ["CPU s"], CLI_FEATURES, (call) => measureCall(cli, call, maxSeconds));
}
if (options.site) {
  // The dialog *Embed in a page* has a preview in a frame.
  const server = await serve({ folder: resolve(options.site), policy: { "frame-src": "'self'" } });
  const browser = await launchChromium();
  await printTable("web app", ["CPU s", "freeze ms"], PAGE_FEATURES, (scene) => measureScene(browser, server.url, scene, maxSeconds));
  await Promise.all([browser.close(), server.close()]);
}
