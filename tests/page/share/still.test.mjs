// The dialog *Picture* previews and saves what the screen shows, and offers an animation only where there is one.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { openCluster } from "../harness/open.mjs";
import { openPicture } from "../harness/share.mjs";
import { shows } from "../harness/tasks.mjs";

const BACKUP = await readFile(new URL("../fixtures/log_view/fast-backup.raft", import.meta.url), "utf8");

async function openLesson(t, script, firstText, options = {}) {
  const { page } = await openCluster(t, { query: `?speed=10&script=${encodeURIComponent(script)}`, ...options });
  await shows(page, firstText);
  await settled(page);
  return page;
}

const previewOf = async (dialog) => decodeURIComponent((await dialog.getByRole("img").getAttribute("src")).replace(/^.*?,/, ""));

async function save(page) {
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "Save as SVG" }).click()]);
  return { name: download.suggestedFilename(), svg: await readFile(await download.path(), "utf8") };
}

test("a step of the log view is previewed and saved with its labels, and the storyboard replaces the animation", async (t) => {
  const page = await openLesson(t, BACKUP, "Each refusal");
  const dialog = await openPicture(page);
  const { svg } = await save(page);
  assert.match(svg, />term 5 from index 2</);
  assert.equal(svg, await previewOf(dialog));
  await dialog.getByText("Only the ring can be animated").waitFor();
  assert.equal(await dialog.getByRole("radio").count(), 0);
  assert.deepEqual(await violations(page), []);
  await dialog.getByRole("button", { name: "Storyboard" }).click();
  await page.getByRole("dialog", { name: "Storyboard" }).locator("iframe").waitFor();
});

test("a still has the reason that the screen shows, however old it is", async (t) => {
  const script = "raftglass servers=3 election-timeout=60..60s heartbeat=60s\nhide timers\nelect S1\nwait 100ms\nshow reason\n> Look.\nwait 1ms\n> End.";
  const page = await openLesson(t, script, "Look.");
  const title = await page.locator(".reason-words b").innerText();
  assert.ok((await previewOf(await openPicture(page))).includes(`>${title}<`), title);
});

test("a figure in which no time passes has a still, and no error", async (t) => {
  const dialog = await openPicture(await openLesson(t, "disk S1 holds log 1 4\n> Look.\n? Why?", "Look."));
  await dialog.getByText("No time has passed, so there is nothing to animate.").waitFor();
  assert.equal(await dialog.locator(".failed, [type=radio]").count(), 0);
});

test("the arrow keys switch between the still and an animation with bare terms, and Save follows", async (t) => {
  const page = await openLesson(t, BACKUP.replace("hide ring", ""), "Each refusal");
  const dialog = await openPicture(page);
  await dialog.getByRole("radio", { name: "Still" }).press("ArrowRight");
  await dialog.getByText(/plays for/).waitFor();
  const animation = await save(page);
  assert.match(animation.svg, /@keyframes[^]*class="entry-term alone"[^>]*>5</);
  await dialog.getByRole("radio", { name: "Animation" }).press("ArrowLeft");
  await dialog.getByText("For slides and paper.").waitFor();
  const still = await save(page);
  assert.match(still.name, /ms-still\.svg$/);
  assert.doesNotMatch(still.svg, /@keyframes/);
});

test("with the panels open, the picture has the ring, as the screen does", async (t) => {
  const page = await openLesson(t, BACKUP, "Each refusal");
  await page.getByRole("button", { name: "Inspect" }).click();
  await settled(page);
  const dialog = await openPicture(page);
  assert.match(await previewOf(dialog), /In memory/);
  assert.equal(await dialog.getByRole("radio").count(), 2);
});
