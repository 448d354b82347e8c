// Opens and operates the article "Raft in ten minutes".

import { advanceUntil } from "./frames.mjs";
import { openPage } from "./open.mjs";

export const FOLDER = "learn/raft/";
export const PHONE = { viewport: { width: 390, height: 664 } };

export const open = (t, file, options) => openPage(t, { query: FOLDER + file, ready: null, policy: { "frame-src": "'self'" }, ...options });

/** Scrolls to a figure, and returns its frame once that runs the element's script. */
export async function visit(figure) {
  await figure.evaluate((element) => element.scrollIntoView({ block: "center" }));
  await figure.locator("raft-glass").evaluate((element) => element.state());
  return (await figure.locator("iframe").elementHandle()).contentFrame();
}

export async function store(page, word) {
  await page.getByRole("textbox").fill(word);
  await page.keyboard.press("Enter");
  await advanceUntil(page.locator("output").getByText(/is stored|Not stored/));
  return page.locator("output").textContent();
}
