// Creates, names and reads branches, and lists the saved runs, as a user does.

import { Cluster } from "./cluster.mjs";
import { openPlaces, pastOpen } from "./open.mjs";

/** @typedef {import("playwright-core").Page} Page */

/**
 * Goes back to the given fraction of the timeline, and crashes a server there, which starts a branch.
 * @param {Page} page
 * @param {number} fraction
 * @param {number} server
 */
export async function branchOff(page, fraction, server) {
  const cluster = new Cluster(page);
  await pastOpen(page);
  const { x, y, width } = await page.getByRole("slider", { name: "Position in the run" }).boundingBox();
  await page.mouse.click(x + width * fraction, y + 38);
  await page.getByText("Viewing the past", { exact: true }).waitFor();
  await cluster.act(`S${server}`, `Crash S${server}`);
  // A task has no notice about branches.
  if (await page.locator(".lesson-card").count()) await page.getByText("Viewing the past", { exact: true }).waitFor({ state: "detached" });
  else await page.getByRole("alert").filter({ hasText: /^Branch \d+ starts/ }).waitFor();
}

/**
 * Calls `use` with the open dialog of the branches, and returns its result.
 * @template T
 * @param {Page} page
 * @param {(dialog: import("playwright-core").Locator) => Promise<T>} use
 */
async function inDialog(page, use) {
  await pastOpen(page);
  await openPlaces(page);
  const dialog = page.locator(".tl-dialog");
  const result = await use(dialog);
  await page.keyboard.press("Escape");
  await dialog.waitFor({ state: "detached" });
  return result;
}

/**
 * Returns each branch as `NAME < PARENT`, or `NAME` if it has no parent. The active one ends with ` *`.
 * @param {Page} page
 */
export function branches(page) {
  const describe = (rows) => rows.map((row) => {
    const parent = row.querySelector(".hint").textContent.match(/^from (.*) at /)?.[1];
    const active = row.querySelector(".tl-standing").textContent.startsWith("current");
    return row.querySelector("strong").textContent + (parent ? ` < ${parent}` : "") + (active ? " *" : "");
  });
  return inDialog(page, (dialog) => dialog.locator(".tl-tree li").evaluateAll(describe));
}

/**
 * @param {Page} page
 * @param {string} name
 */
export const openBranch = (page, name) => inDialog(page, (dialog) => dialog.getByRole("button", { name: `Open ${name}`, exact: true }).click());

/**
 * @param {Page} page
 * @param {string} name
 * @param {string} newName
 */
export function renameBranch(page, name, newName) {
  return inDialog(page, async (dialog) => {
    await dialog.getByRole("button", { name: `Rename ${name}`, exact: true }).click();
    await dialog.locator("input:focus").fill(newName);
    await page.keyboard.press("Enter");
    await dialog.getByRole("button", { name: `Rename ${newName}`, exact: true }).waitFor();
  });
}

/**
 * Opens the *New run* dialog, and returns it with the rows of its saved runs.
 * @param {Page} page
 */
export async function openNewRun(page) {
  await page.getByRole("button", { name: "New run", exact: true }).click();
  const dialog = page.getByRole("dialog", { name: "New run" });
  await dialog.getByRole("textbox", { name: "Seed" }).waitFor();
  return { dialog, rows: dialog.locator(".runs li") };
}

/**
 * Deletes the runs that are ticked in the *New run* dialog, and confirms that.
 * @param {import("playwright-core").Locator} dialog
 */
export async function deleteSelected(dialog) {
  await dialog.getByRole("button", { name: "Delete selected" }).click();
  await dialog.getByRole("button", { name: "Delete", exact: true }).click();
}

/**
 * Starts a new run with this seed, and pauses it.
 * @param {Page} page
 * @param {number} seed
 */
export async function startNewRun(page, seed) {
  const { dialog } = await openNewRun(page);
  await dialog.getByRole("textbox", { name: "Seed" }).fill(String(seed));
  await dialog.getByRole("button", { name: "Start" }).click();
  await page.waitForFunction((seed) => Object.values({ ...localStorage, ...sessionStorage }).some((value) => value.includes(`seed=${seed} `)), seed, { polling: 20 });
  await new Cluster(page).stop();
}
