// The embed dialog. Its code is pasted into a host page, which has to show what the teacher saw.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { Cluster } from "../harness/cluster.mjs";
import { dropFile } from "../harness/drop.mjs";
import { FIRST_NOTE, LESSON } from "../harness/figure.mjs";
import { advanceUntil, passing } from "../harness/frames.mjs";
import { bootState, openCluster } from "../harness/open.mjs";
import { soon, until } from "../harness/soon.mjs";
import { card, command, press, shows } from "../harness/tasks.mjs";

const SCRIPT = `raftglass servers=3 seed=4
elect S2
propose S2 "set x <b>5</b>"
wait 100ms`;

const CHALLENGE = `raftglass servers=3 seed=4
> Make S2 the leader.
goal "S2 leads" when S2 leader
elect S2`;

const LOCAL_WARNING = "Others cannot open this";

async function openDialog(page) {
  await command(page, "Embed in a page");
  await page.getByRole("heading", { name: "Embed in a page" }).waitFor();
  return page.getByRole("dialog");
}

const choose = (page, group, name) => page.getByRole("radiogroup", { name: group }).getByText(name, { exact: true }).click();
const code = (page) => page.getByRole("textbox", { name: "Copy as" }).inputValue();

/** Opens the web app. `inEachForm(check)` pastes the iframe's and the element's code into a page, and checks its frame. */
async function openApp(t, query, options = {}) {
  let pasted = "";
  const respondInstead = (file) => file === "pasted.html" && {
    headers: { "content-type": "text/html" },
    body: `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,"><main>${pasted}</main>`,
  };
  const opened = await openCluster(t, { query, policy: { "frame-src": "'self'" }, respondInstead, ...options });
  const inEachForm = async (check) => {
    for (const [form, start] of [["iframe", /^<iframe/], ["<raft-glass>", /^<script/]]) {
      await choose(opened.page, "Copy as", form);
      await soon(() => code(opened.page), start);
      pasted = await code(opened.page);
      const host = await opened.context.newPage();
      await host.goto(new URL("pasted.html", opened.url).href);
      await check(await until(() => host.frames().find((frame) => frame.url().includes("embed")), Boolean, form));
      await host.close();
    }
  };
  return { ...opened, inEachForm };
}

test("the default code of a paused run shows a cluster that runs, and the dialog has two options", async (t) => {
  const permissions = ["clipboard-read", "clipboard-write"];
  const { page, inEachForm } = await openApp(t, "?paused&servers=3&seed=7", { panels: true, context: { permissions } });
  await page.getByRole("button", { name: "Share" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("button", { name: "Embed in a page" }).click();
  await soon(() => code(page), /^<iframe src="[^"]*\?servers=3&amp;seed=7&amp;embed" /);
  assert.deepEqual([await dialog.getByRole("radiogroup").count(), await dialog.locator("input:not([type=radio])").count()], [2, 0]);
  await page.frameLocator("iframe[title=Preview]").locator("[data-server]").nth(2).waitFor();
  assert.deepEqual(await violations(page, "dialog"), []);
  await dialog.getByRole("button", { name: "Copy the code" }).click();
  await dialog.getByText("Code copied.").waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), await code(page));
  await inEachForm((frame) => new Cluster(frame).until(({ timeUs, servers }) => timeUs > 0 && servers.length === 3, "a running cluster"));
});

test("the default code of a task shows that task at its start", async (t) => {
  const { page, url, inEachForm } = await openApp(t, "?paused");
  const startsLesson = async (frame, text) => {
    await shows(frame, text);
    await advanceUntil(card(frame).getByRole("button", { name: "Next", exact: true }));
  };
  const question = (frame) => card(frame).locator(".lesson-says").textContent();
  const tasks = [
    ["lesson=split-vote", () => press(page, "Next"), (frame) => startsLesson(frame, "1 of 7")],
    ["paused", () => dropFile(page, LESSON), (frame) => startsLesson(frame, FIRST_NOTE)],
    ["challenge=elect-s3", () => press(page, "Hint 1 of 3"), (frame) => shows(frame, "Hint 1 of 3")],
    [new URLSearchParams({ script: CHALLENGE }), () => {}, (frame) => shows(frame, "S2 leads")],
    ["practice=elected", () => {}, async (frame) => soon(() => question(frame), await question(page), passing(frame))],
  ];
  for (const [query, work, check] of tasks) {
    await page.goto(url.replace("paused", query));
    await bootState(page, "running");
    await new Cluster(page).until(({ digest }) => digest, "the run");
    await work();
    await advanceUntil(card(page));
    const dialog = await openDialog(page);
    assert.equal(await dialog.getByRole("radiogroup").count(), 1, String(query));
    await inEachForm(check);
  }
});

test("a moment of a run opens at that moment, in every form", async (t) => {
  const { page, cluster, context, inEachForm } = await openApp(t, `?${new URLSearchParams({ paused: "", script: SCRIPT, at: 120 })}`);
  const moment = async (shown) => (await shown.until(({ timeUs, digest }) => timeUs === 120_000 && digest, "the moment")).digest;
  const digest = await moment(cluster);
  await openDialog(page);
  await soon(() => code(page), /^<iframe src="[^"]*\?script=raftglass\+seed=4\+servers=3%0Aelect\+S2[^"&]*&amp;embed" /);
  await choose(page, "Content", "This run, from here");
  await inEachForm(async (frame) => assert.equal(await moment(new Cluster(frame)), digest));
  await choose(page, "Copy as", "link");
  await soon(() => code(page), /^http/);
  const linked = await context.newPage();
  await linked.goto(await code(page));
  assert.equal(await moment(new Cluster(linked)), digest);
});

test("the dialog warns about a local URL, and a hosted single file offers no element", async (t) => {
  const { page, context, url } = await openApp(t, "?paused");
  await (await openDialog(page)).getByText(LOCAL_WARNING).waitFor();
  // The test's server answers for this name; the browser makes no request for it.
  const hosted = "https://127.0.0.1.example";
  await context.route(`${hosted}/**`, async (route) => {
    const response = await route.fetch({ url: route.request().url().replace(hosted, new URL(url).origin) });
    // The server's policy forbids the single file's inline scripts.
    await route.fulfill({ response, headers: { "content-type": response.headers()["content-type"] } });
  });
  await page.goto(new URL("raftglass.html?paused", url.replace(new URL(url).origin, hosted)).href);
  await bootState(page, "running");
  const dialog = await openDialog(page);
  assert.deepEqual(await dialog.getByRole("radiogroup", { name: "Copy as" }).locator("label").allInnerTexts(), ["iframe", "link"]);
  assert.equal(await dialog.getByText(LOCAL_WARNING).or(dialog.locator("iframe")).count(), 0);
  await page.keyboard.press("Escape");
  await command(page, "Share");
  await dialog.getByText("Anyone with the link").waitFor();
  assert.equal(await dialog.getByText(LOCAL_WARNING).count(), 0);
  await page.goto("about:blank");
  await context.unrouteAll({ behavior: "ignoreErrors" });
});

test("a lesson that is too long for a URL has no preview, and a warning only where the URL is used", async (t) => {
  const { page } = await openApp(t, "?paused");
  await dropFile(page, `${LESSON}\n${"// A remark that makes the lesson long.\n".repeat(250)}`);
  await shows(page, FIRST_NOTE);
  const dialog = await openDialog(page);
  for (const [form, start, warnings] of [["<raft-glass>", /^<script/, 0], ["link", /^http/, 1], ["iframe", /^<iframe/, 1]]) {
    await choose(page, "Copy as", form);
    await soon(() => code(page), start);
    assert.equal(await dialog.locator(".bad", { hasText: "characters" }).count(), warnings, form);
  }
  assert.equal(await dialog.locator("iframe").count(), 0);
});

test("where the host's policy forbids frames, the dialog says so", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=7", troublesExpected: true });
  const dialog = await openDialog(page);
  await dialog.getByText("No preview: ").waitFor();
});
