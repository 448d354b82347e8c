// Compares the result of a case with the file `CASE.outcome.json` beside it.

import assert from "node:assert/strict";
import { readFile, readdir, writeFile } from "node:fs/promises";

/**
 * Returns the functions for the cases in a folder. Their paths are relative to it.
 * @param {URL} base
 */
export function outcomesIn(base) {
  /** @param {string} path */
  const text = (path) => readFile(new URL(path, base), "utf8");

  /**
   * Returns the sorted names of the cases in a subfolder.
   * @param {string} folder
   * @param {RegExp} ending
   */
  async function cases(folder, ending) {
    const files = await readdir(new URL(folder, base));
    return files.filter((file) => ending.test(file) && !file.endsWith(".outcome.json")).sort();
  }

  /**
   * Returns the expected result of a case, or undefined for a new one.
   * @param {string} path
   */
  const outcome = (path) => text(`${path}.outcome.json`).then(JSON.parse, () => undefined);

  /**
   * Asserts that `found`, as JSON, is the expected result. For a new case, writes it for review and fails.
   * @param {string} path
   * @param {unknown} found
   */
  async function assertHeld(path, found) {
    const expected = await outcome(path);
    const actual = JSON.parse(JSON.stringify(found));
    if (expected === undefined) {
      await writeFile(new URL(`${path}.outcome.json`, base), `${JSON.stringify(actual, null, 1)}\n`);
      assert.fail(`${path} is new: look at the outcome that is written beside it, and run it again`);
    }
    assert.deepEqual(actual, expected);
  }

  return { text, cases, outcome, assertHeld };
}
