// What the page gives to be shared.

import { readFile } from "node:fs/promises";

export const linkField = (page) => page.getByRole("textbox", { name: "Link" });

export async function openShare(page) {
  await page.getByRole("button", { name: "Share", exact: true }).click();
  await linkField(page).waitFor();
}

/**
 * Switches the open dialog from the link to the task to the link to the run.
 * @param {import("playwright-core").Page} page
 */
export async function chooseOwnRun(page) {
  await page.getByLabel("Link to my own run instead").check();
  await page.getByText(/^[\d,]+ characters/).waitFor();
}

/** Saves the run as a file; gives its name and text. */
export async function fileOf(page) {
  await openShare(page);
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Save to file" }).click(),
  ]);
  await page.keyboard.press("Escape");
  return { name: download.suggestedFilename(), text: await readFile(await download.path(), "utf8") };
}

/** Opens *Share* › *Export a picture*, and returns the dialog. */
export async function openPicture(page) {
  await openShare(page);
  await page.getByRole("button", { name: "Export a picture" }).click();
  const dialog = page.getByRole("dialog", { name: "Picture" });
  await dialog.getByRole("img").waitFor();
  return dialog;
}

/** Opens that dialog, and chooses the animation. */
export async function openAnimation(page) {
  const dialog = await openPicture(page);
  await dialog.getByText("Animation", { exact: true }).click();
  await dialog.getByRole("status").filter({ hasText: "plays for" }).waitFor();
  return dialog;
}
