// What comes of an action is there soon after it, not at once: a slow machine draws the page in several pieces.

import assert from "node:assert/strict";
import { setTimeout as pause } from "node:timers/promises";

/** How long a test waits for what has to come, in milliseconds. Only one that fails waits so long. */
export const PATIENCE = 60_000;

const rest = () => pause(20);

/**
 * Waits until `holds` is true of what `read()` gives, and returns that; fails with `what` was awaited and what is there.
 * `meanwhile` is done between two looks.
 */
export async function until(read, holds, what, patience = PATIENCE, meanwhile = rest) {
  const end = Date.now() + patience;
  for (;;) {
    const found = await read();
    if (holds(found)) return found;
    if (Date.now() > end) assert.fail(`waited ${patience} ms for ${what}; there is ${JSON.stringify(found)}`);
    await meanwhile();
  }
}

/** Waits until `read()` gives what `expected` says: a value deeply equal to it, or a text that matches it. */
export async function soon(read, expected, meanwhile = rest) {
  const compare = (found) => (expected instanceof RegExp ? assert.match(String(found), expected) : assert.deepEqual(found, expected));
  const end = Date.now() + PATIENCE;
  for (;;) {
    const found = await read();
    try {
      return compare(found);
    } catch (error) {
      if (Date.now() > end) throw error;
      await meanwhile();
    }
  }
}
