// Tasks as releases 0.5.0, 0.6.0 and 0.10.0 stored them: a dropped lesson, the replay of a puzzle, quizzes, and lessons in saved pages.

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { openBranch } from "../page/harness/branches.mjs";
import { Cluster } from "../page/harness/cluster.mjs";
import { passing } from "../page/harness/frames.mjs";
import { openPage } from "../page/harness/open.mjs";
import { SINGLE_FILE, offlineProfile, temporaryFolder } from "../page/harness/single-file.mjs";
import { soon } from "../page/harness/soon.mjs";
import { card, command, press, shows } from "../page/harness/tasks.mjs";
import { text } from "./harness/outcome.mjs";
import { openStored } from "./harness/stored.mjs";

const fixture = async (name) => JSON.parse(await text(`${name}.json`));

const showsDigest = (page, digest) => new Cluster(page).until((view) => view.digest === digest, `the digest ${digest}`);

/** Waits until the card is at `step` of `steps`, and marks the reader's answer as wrong. */
function showsWrongAnswerAt(page, step, steps) {
  const read = async () => ({
    position: (await card(page).locator(".lesson-place > span").allTextContents()).join().match(/\d+/g)?.map(Number),
    isWrong: await card(page).locator(".verdict .bad").isVisible(),
  });
  return soon(read, { position: [step, steps], isWrong: true }, passing(page));
}

/** Asserts that the open Learn dialog lists the quiz of chapter 1, whose kind is `timing`, as unfinished. */
async function assertFirstQuizIsOpen(page) {
  const row = page.locator(".course-row", { hasText: "Questions: Elections" });
  assert.equal(await row.evaluate(({ classList }) => classList.contains("done")), false);
}

test("a dropped lesson resumes with its script, step and answer", async (t) => {
  const { local, session, query, run, digest } = await fixture("dropped_lesson");
  const { page } = await openStored(t, local, query, run, { session });
  await showsWrongAnswerAt(page, 3, 4);
  await showsDigest(page, digest);
  await press(page, "Next");
  await shows(page, "Last.");
});

test("a lesson whose record has the recovery of 0.10.0 resumes at its last step, and keeps both branches", async (t) => {
  const { local, session, query, run, digests } = await fixture("recovered_lesson");
  const { page } = await openStored(t, local, query, run, { session, panels: true });
  await showsWrongAnswerAt(page, 2, 2);
  const cluster = new Cluster(page);
  await cluster.until(({ servers }) => servers.filter(({ role }) => role === "stopped").length === 2, "S4 and S5 to be stopped");
  for (const [name, digest] of [["branch 1", digests.recovered], ["branch 2", digests.detour]]) {
    await openBranch(page, name);
    await showsDigest(page, digest);
  }
});

test("a link to that lesson's recovered cluster opens it, and leads to the lesson's start", async (t) => {
  const { link, digests } = await fixture("recovered_lesson");
  const { page } = await openPage(t, { query: link });
  await showsDigest(page, digests.recovered);
  await press(page, /beginning/);
  await press(page, "No");
  await showsWrongAnswerAt(page, 2, 2);
  await page.reload();
  await showsWrongAnswerAt(page, 2, 2);
});

test("the replay of a puzzle resumes at the first difference, and leads back to the solved attempt", async (t) => {
  const { local, query, run, digests } = await fixture("puzzle_replay");
  const { page } = await openStored(t, local, query, run);
  await showsDigest(page, digests.replay);
  await press(page, "Back to your attempt");
  await showsDigest(page, digests.attempt);
  await card(page).locator(".verdict.good").waitFor();
});

test("a quiz resumes with its question of version 3, and stored practice answers finish no quiz", async (t) => {
  const { local, query, run } = await fixture("open_quiz");
  const { page } = await openStored(t, local, query, run);
  await showsWrongAnswerAt(page, 2, 3);
  const logs = await card(page).locator(".state tr:has(.drawn-entry)").evaluateAll((rows) =>
    rows.map((row) => Array.from(row.querySelectorAll(".drawn-entry"), (entry) => Number(entry.textContent))));
  assert.deepEqual(logs, [[1, 2, 3], [1, 2], [1, 2], [1, 2], [1, 2, 3]]);
  assert.equal(await card(page).locator(".number-answer input").inputValue(), "1");
  await command(page, "Learn");
  await assertFirstQuizIsOpen(page);
});

test("practice answers in a progress link are imported, and finish no quiz", async (t) => {
  const { link } = await fixture("open_quiz");
  const { page } = await openPage(t, { query: `?learn${link}` });
  await page.getByText("Continue on another device").click();
  await soon(() => page.getByRole("textbox", { name: "Continue on another device" }).inputValue(), /timing~2~011/);
  await assertFirstQuizIsOpen(page);
});

test("saved pages resume at their own positions after the plain file has used the same storage", async (t) => {
  const { contents, local } = await fixture("saved_pages");
  const [open, folder, app] = await Promise.all([offlineProfile(t), temporaryFolder(t), readFile(SINGLE_FILE, "utf8")]);
  const openFile = async (name, html, query) => {
    const file = join(folder, `${name}.html`);
    await writeFile(file, html);
    return open(file, query);
  };
  // In Chromium, all local files share one storage.
  const empty = await openFile("empty", '<html data-boot="running">');
  await empty.evaluate((items) => Object.assign(localStorage, items), local);
  const plain = await open(SINGLE_FILE, "?seed=1&paused");
  await new Cluster(plain).drawn();
  // A saved page runs its own copy of the web app, so a later version must not migrate or remove its position.
  const keys = Object.keys(local).filter((key) => !key.startsWith("raftglass/preference/"));
  await soon(() => plain.evaluate((all) => all.map((key) => localStorage.getItem(key)), keys), keys.map((key) => local[key]));
  for (const [name, step, steps] of [["custom", 3, 4], ["builtIn", 4, 7]]) {
    const html = app.replace(/(?<=id="page-content">)[^<]*/, () => JSON.stringify(contents[name]));
    await showsWrongAnswerAt(await openFile(name, html, "?speed=10"), step, steps);
  }
});

test("a saved page with a title opens its lesson under that title", async (t) => {
  const { content } = await fixture("titled_page");
  const file = join(await temporaryFolder(t), "week 2.html");
  const app = await readFile(SINGLE_FILE, "utf8");
  await writeFile(file, app.replace(/(?<=id="page-content">)[^<]*/, () => JSON.stringify(content)));
  const open = await offlineProfile(t);
  const page = await open(file, "?speed=10");
  await shows(page, "Which leader is outdated?");
  await shows(page, content.title);
});
