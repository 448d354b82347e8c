// The cases of `./dev bench page` that play the lab's longest traces in the trace viewer.

import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { raftglass } from "../../tests/page/harness/native.mjs";
import { dropTrace } from "../../tests/page/harness/traces.mjs";

/** @import { Page } from "playwright-core" */

const RAFT = fileURLToPath(new URL("../../tests/fixtures/programs/raft.js", import.meta.url));
/** Maximum time to read and check a trace, in milliseconds. */
const PATIENCE = 60_000;

/**
 * Runs a test of the lab with a correct Raft, and returns its trace.
 * @param {string} test
 */
async function labTrace(test) {
  const folder = await mkdtemp(join(tmpdir(), "raftglass-bench-"));
  try {
    await raftglass(["lab", test, "--", process.execPath, RAFT], "", folder);
    return await readFile(join(folder, "lab.trace"), "utf8");
  } finally {
    await rm(folder, { recursive: true });
  }
}

/**
 * Opens a trace, selects a server, and plays from the middle of the test, where the logs are long.
 * @param {Page} page
 * @param {string} trace
 * @param {string} speed the label in the speed menu
 */
export async function play(page, trace, speed) {
  await page.waitForSelector("[data-digest]", { state: "attached" });
  await dropTrace(page, trace);
  const player = page.getByRole("region", { name: "Playback" });
  await player.waitFor({ timeout: PATIENCE });
  const slider = player.getByRole("slider");
  await slider.fill(String(Math.round(Number(await slider.getAttribute("max")) * 0.4)));
  await player.locator("[data-server]").first().press("Enter");
  await player.getByRole("combobox").selectOption(speed);
  await player.getByRole("button", { name: "Play" }).click();
}

export const PLAYBACK_CASES = [
  ["ReliableChurn", "1×"],
  ["ReliableChurn", "10×"],
  ["UnreliableChurn", "1×"],
  ["Figure8Unreliable", "1×"],
].map(([test, speed]) => ({
  name: `play ${test} ${speed}`,
  query: "?paused&seed=1",
  /** @param {Page} page */
  prepare: async (page) => play(page, await labTrace(test), speed),
}));
