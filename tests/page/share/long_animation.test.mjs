// An exported animation of a long part plays faster to fit, up to a limit that the dialog names.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { rendered } from "../harness/activity.mjs";
import { openCluster } from "../harness/open.mjs";
import { openAnimation } from "../harness/share.mjs";

const STORY = `raftglass servers=3 seed=7
elect S1
propose S1 "set x 5"
wait 300ms
crash S1
wait 700ms
restart S1
wait 400ms`;
/** A run of over five minutes with few events. */
const LONG = "raftglass servers=3 election-timeout=60..60s heartbeat=30s\nelect S1\nwait 301s";

/**
 * Opens the dialog at the end of a script. `choose` enters a range in milliseconds, and returns the dialog's status.
 * @param {import("node:test").TestContext} t
 * @param {string} script
 * @param {string} speed
 */
async function openExport(t, script, speed) {
  const query = `?paused&at=end&speed=${speed}&script=${encodeURIComponent(script)}`;
  const { page } = await openCluster(t, { query, panels: true });
  const dialog = await openAnimation(page);
  /** @type {(from: number, to: number) => Promise<string>} */
  const choose = async (from, to) => {
    for (const [name, value] of [["to", to], ["From", from]]) {
      const field = dialog.getByRole("spinbutton", { name });
      await field.fill(String(value));
      await field.press("Tab");
      await rendered(page);
    }
    return dialog.getByRole("status").innerText();
  };
  return { page, dialog, choose };
}

test("a write, a crash and a restart fit into one animation, and a short part keeps its pace", async (t) => {
  const { page, dialog, choose } = await openExport(t, STORY, "10");
  // Each loop ends with a pause of 2 s.
  assert.match(await choose(0, 1_400), /plays for 32 s$/);
  const [download] = await Promise.all([page.waitForEvent("download"), dialog.getByRole("button", { name: "Save as SVG" }).click()]);
  const words = (await readFile(await download.path(), "utf8")).replace(/<[^>]+>/g, "");
  for (const event of [/set x 5/, /S1 crashes/, /S1 restarts/]) assert.ok(event.test(words), `${event} is missing`);
  assert.match(await choose(0, 100), /plays for 7 s$/);
});

test("a time may have decimals, and a field without a time is refused until it is corrected", async (t) => {
  const { dialog, choose } = await openExport(t, STORY, "10");
  assert.match(await choose(200.5, 300.125), /plays for 7 s$/);
  assert.match(decodeURIComponent(await dialog.getByRole("img").getAttribute("src")), /from 0\.200 s to 0\.300 s/);
  const fields = ["From", "to"].map((name) => dialog.getByRole("spinbutton", { name }));
  assert.deepEqual(await Promise.all(fields.map((field) => field.inputValue())), ["200.5", "300.125"]);
  for (const [from, to] of [[-5, 300], [200, ""]]) {
    assert.equal(await choose(from, to), "Enter both times in milliseconds, such as 0 or 200.5.");
  }
  assert.match(await choose(200, 300), /plays for 7 s$/);
});

test("a slow pace is kept if the part fits, and is otherwise raised only as far as needed", async (t) => {
  const { choose } = await openExport(t, STORY, "1/1000");
  assert.match(await choose(0, 5), /plays for 7 s$/);
  assert.match(await choose(0, 60), /plays for 32 s$/);
});

test("beyond the limit, the dialog names the longest part, which it does export", async (t) => {
  const { choose } = await openExport(t, LONG, "10");
  assert.equal(await choose(0, 300_001), "An animation can show at most 300000 ms of a run. Choose a shorter part.");
  assert.match(await choose(1, 300_001), /plays for 32 s$/);
});

test("a long part shows its progress, and gives way to a newer choice", async (t) => {
  const { page, dialog, choose } = await openExport(t, STORY, "10");
  assert.match(await choose(0, 100), /plays for 7 s$/);
  // The drawing cannot finish within this one task.
  const during = await dialog.getByRole("spinbutton", { name: "to" }).evaluate(async (field) => {
    const enter = async (value) => {
      field.value = value;
      field.dispatchEvent(new Event("change", { bubbles: true }));
      await new Promise((resolve) => setTimeout(resolve));
    };
    await enter("1400");
    const shown = field.closest("dialog").innerText;
    await enter("200");
    return shown;
  });
  assert.match(during, /Drawing the animation…/);
  assert.doesNotMatch(during, /plays for/);
  await rendered(page);
  assert.match(await dialog.getByRole("status").innerText(), /plays for 12 s$/);
});

test("a drawing keeps what is being typed, and saves when it is done", async (t) => {
  const { page, dialog, choose } = await openExport(t, STORY, "10");
  await choose(1300, 1400);
  const [from, to] = ["From", "to"].map((name) => dialog.getByRole("spinbutton", { name }));
  await from.fill("0");
  // Types as soon as the progress appears.
  await to.evaluate((field) => new Promise((resolve) => {
    const dialog = field.closest("dialog");
    const observer = new MutationObserver(() => {
      if (!dialog.querySelector("progress")?.value) return;
      observer.disconnect();
      resolve((field.value = "900"));
    });
    observer.observe(dialog, { subtree: true, childList: true, attributes: true });
    field.focus();
  }));
  await dialog.getByRole("status").filter({ hasText: "plays for 32 s" }).waitFor();
  assert.equal(await to.inputValue(), "900");
  await from.fill("100");
  const [download] = await Promise.all([page.waitForEvent("download"), dialog.getByRole("button", { name: "Save as SVG" }).click()]);
  assert.equal(download.suggestedFilename(), "raftglass-7-100ms.svg");
  assert.equal(await page.evaluate(() => document.activeElement.textContent), "Save as SVG");
});
