// The Share dialog: its button, its file pickers, the contents that can be embedded, and the text of a file that cannot be saved.

import assert from "node:assert/strict";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { Cluster } from "../harness/cluster.mjs";
import { dropFile } from "../harness/drop.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { openCluster } from "../harness/open.mjs";
import { after } from "../harness/scenes.mjs";
import { linkField, openShare } from "../harness/share.mjs";
import { soon } from "../harness/soon.mjs";
import { shows } from "../harness/tasks.mjs";

/**
 * Clicks a file picker, and answers the browser's dialog with a file.
 * @param {import("playwright-core").Page} page
 * @param {string} label
 * @param {string} name
 * @param {string} text
 */
async function pick(page, label, name, text) {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.getByText(label, { exact: true }).click()]);
  await chooser.setFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
}

test("every task has Share without Inspect, except in a figure and with hide=exits", async (t) => {
  const { page, url } = await openCluster(t, { query: "?paused", context: { viewport: { width: 390, height: 664 } } });
  const tasks = ["lesson=figure-8", "challenge=elect-s3", "practice=elected", "rules", "script-url=learn/raft/figures/election.raft"];
  const queries = [...tasks, "lesson=figure-8&embed", "lesson=figure-8&hide=exits"];
  const shown = [];
  for (const query of queries) {
    await page.goto(url.replace("paused", query));
    await advanceUntil(page.locator(".lesson-card:visible, .verbs:visible").first());
    await settled(page);
    if (await page.getByRole("button", { name: "Share", exact: true }).isVisible()) shown.push(query);
  }
  assert.deepEqual(shown, tasks);
});

test("Grade result codes grades the list that is picked", async (t) => {
  const { page } = await openCluster(t, { query: "?lesson=figure-8&speed=10" });
  await shows(page, /^1 of/);
  await openShare(page);
  await pick(page, "Grade result codes", "list.csv", "Name,Code\nA,answers=figure-8-2.2.1-7299\nB,answers=figure-8-2.2.2-2724\n");
  await soon(() => page.locator(".grades tbody td:first-child").allInnerTexts(), ["2", "3"]);
});

test("the header of a list is corrected with the keyboard, asked for if it is unclear, and found again for each list", async (t) => {
  const { page } = await openCluster(t, { query: "?lesson=figure-8", context: { viewport: { width: 390, height: 664 } } });
  await shows(page, /^1 of/);
  const [full, two] = ["answers=figure-8-2.2.2-2724", "answers=figure-8-2.2.1-7299"];
  const menu = page.getByRole("combobox", { name: "Header" });
  const points = () => page.locator(".grades tbody td:first-child").allInnerTexts();
  const chosen = () => menu.evaluate((select) => select.selectedOptions[0].textContent);
  const list = `Anna,absent\nBen,${full}\nCarla,${two}\n`;
  await dropFile(page, list, "list.csv");
  await soon(points, ["3", "2"]);
  assert.equal(await chosen(), "Row 1: Anna, absent");
  for (const key of ["Tab", "ArrowUp"]) await page.keyboard.press(key);
  await soon(points, ["", "3", "2"]);
  await page.keyboard.press("ArrowDown");
  await soon(points, ["3", "2"]);
  await page.keyboard.press("ArrowUp");
  await page.getByText("No header: every row counts as a student.").waitFor();
  await dropFile(page, list, "list.csv");
  await soon(chosen, "Row 1: Anna, absent");

  await dropFile(page, `Name,Bitte hier den ganzen Code einfügen (z. B. ${full})\nCarla,${two}\n`, "list.csv");
  await page.getByText("The code in row 1 may be a student's").waitFor();
  assert.deepEqual([await chosen(), await points()], ["Not chosen", []]);
  assert.deepEqual(await violations(page, ".grades"), []);
  const box = await menu.boundingBox();
  assert.ok(box.x + box.width <= 390, `the menu ends at ${box.x + box.width} px`);
  await menu.selectOption("1");
  await soon(points, ["2"]);

  await dropFile(page, `Name,Code\nBen,${full}\n`, "list.csv");
  await soon(points, ["3"]);
  await menu.selectOption("2");
  await page.getByText("No row below the header has a result code.").waitFor();
});

test("on a phone, a long heading leaves the header of the grades one line high", async (t) => {
  const { page } = await openCluster(t, { query: "?lesson=figure-8", context: { viewport: { width: 390, height: 664 } } });
  await shows(page, /^1 of/);
  const header = "Name,Which group of the course are you in this term?,Response 1: paste your result code here please";
  await dropFile(page, `${header}\nA,1,answers=figure-8-2.2.1-7299\nB,2,answers=figure-8-2.2.2-2724\n`, "list.csv");
  const [head, row] = [await page.locator(".grades thead tr").boundingBox(), await page.locator(".grades tbody tr").first().boundingBox()];
  assert.ok(head.height <= row.height + 1, `${head.height} px above rows of ${row.height} px`);
});

test("a script's run is embedded as a new cluster, or as the script from its start", async (t) => {
  const script = "raftglass servers=3 seed=4\nelect S2\ncrash S3\nwait 10ms";
  const { page } = await openCluster(t, { query: after(script), policy: { "frame-src": "'self'" } });
  await openShare(page);
  await page.getByRole("button", { name: "Embed in a page" }).click();
  await page.getByRole("radiogroup", { name: "Copy as" }).getByText("link", { exact: true }).click();
  const link = () => page.getByRole("textbox", { name: "Copy as" }).inputValue();
  for (const [content, pattern, roleOfS3] of [["A new cluster", /^http.*\?servers=/, "follower"], ["This script, from the start", /^http.*\?script=/, "stopped"]]) {
    await page.getByRole("radiogroup", { name: "Content" }).getByText(content).click();
    await soon(link, pattern);
    const { cluster } = await openCluster(t, { query: `${new URL(await link()).search}&speed=10` });
    await cluster.leader();
    await cluster.until(({ servers }) => servers.length === 3 && servers[2].role === roleOfS3, `${content}: S3 to be ${roleOfS3}`);
  }
});

test("the text that is copied instead of a blocked download opens as the same run", async (t) => {
  const body = '<iframe sandbox="allow-scripts allow-same-origin" src="index.html?paused&seed=7&at=500" width="1100" height="800"></iframe>';
  const { page } = await openHost(t, { body, context: { permissions: ["clipboard-read", "clipboard-write"] }, troublesExpected: true });
  const frame = await (await page.waitForSelector("iframe")).contentFrame();
  const { digest } = await new Cluster(frame).until(({ digest }) => digest, "the digest");
  await openShare(frame);
  await frame.getByRole("button", { name: "Save to file" }).click();
  await frame.getByRole("button", { name: "Copy the text" }).click();
  await frame.getByText("Text copied.").waitFor();

  const text = await page.evaluate(() => navigator.clipboard.readText());
  const other = await openCluster(t, { query: "?paused&seed=8" });
  await openShare(other.page);
  await pick(other.page, "Open file…", "run.raft", text);
  await soon(async () => (await other.cluster.view())?.digest, digest);
});

test("the link of an exercise opens that exercise", async (t) => {
  const { page, url } = await openCluster(t, { query: "?paused" });
  for (const query of ["practice=elected*3", "rules"]) {
    await page.goto(url.replace("paused", query));
    await advanceUntil(page.locator(".lesson-card.exercise"));
    await openShare(page);
    assert.equal(await linkField(page).inputValue(), url.replace("paused", query));
  }
});
