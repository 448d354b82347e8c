// Play gets the keyboard focus when the control that had it disappears.

import { test } from "node:test";
import { advance, passing } from "../harness/frames.mjs";
import { walk } from "../harness/layout-walk.mjs";
import { openCluster, pastOpen } from "../harness/open.mjs";
import { LED } from "../harness/scenes.mjs";
import { soon } from "../harness/soon.mjs";

const playHasFocus = (page) => soon(() => page.evaluate(() => document.activeElement.className), /\bplay\b/, passing(page));

test("after the introduction", async (t) => {
  const { page } = await openCluster(t);
  await walk(page);
  // A new step ignores its buttons at first.
  await advance(page, 720);
  await page.getByRole("button", { name: "Try it yourself" }).press("Enter");
  await playHasFocus(page);
});

test("after Now", async (t) => {
  const { page } = await openCluster(t, { query: `${LED}&paused` });
  await pastOpen(page);
  await page.keyboard.press(",");
  await page.locator(".tl-now:enabled").press("Enter");
  await playHasFocus(page);
});

test("in a new run", async (t) => {
  const { page, cluster } = await openCluster(t, { query: `${LED}&paused` });
  await cluster.button("New run").press("Enter");
  await page.locator("dialog[open] button.main").press("Enter");
  await playHasFocus(page);
});
