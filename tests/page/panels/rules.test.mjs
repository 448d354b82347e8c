// The panel Rules: Figure 2 is written, a run that breaks it is found and watched, and many runs answer a question.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { advance, advanceUntil } from "../harness/frames.mjs";
import { raftglass } from "../harness/native.mjs";
import { openCluster, openPage } from "../harness/open.mjs";
import { PAPER_LINES, choosePaperLines } from "../harness/rules.mjs";
import { soon } from "../harness/soon.mjs";

const OPEN = { query: "?seed=5&paused&panels=rules*;logs" };
const rule = (page, topic) => page.locator(".rules-list > li").filter({ has: page.getByText(topic, { exact: true }) });

/** Chooses the line with this text for a rule. */
async function write(page, topic, line) {
  const open = rule(page, topic).locator(".rules-line");
  if ((await open.getAttribute("aria-expanded")) === "false") await open.click();
  await page.getByRole("list", { name: topic }).getByRole("button", { name: line }).click();
}

const search = (page) => page.getByRole("button", { name: "Find a run that breaks" }).click();

/** Changes a rule, has a run found, and says what is told of it. */
async function find(page) {
  await write(page, "Consistency check", "A follower takes all entries that the leader sends.");
  await search(page);
  const told = page.locator(".rules-found");
  await page.getByRole("button", { name: "Watch this run" }).waitFor({ timeout: 60_000 });
  return told.innerText();
}

test("a run that breaks without a rule is found in workers, watched up to there, and left again", async (t) => {
  const { page, cluster } = await openCluster(t, OPEN);
  assert.equal(await page.locator(".rules-list > li:not(.gap)").count(), 13);
  assert.deepEqual(await violations(page), []);
  assert.match(await find(page), /This run violates [A-Z][\w ]+\. Found /);
  assert.equal(await page.locator(".rules-cause").count(), 0, "the wrong line is named before the run was watched");
  // All workers end with the search.
  await soon(() => page.workers().length, 0);

  await page.getByRole("button", { name: "Watch this run" }).click();
  await advanceUntil(page.getByText(/Changed rule: A follower takes all entries that the leader sends\. This run violates/).first());
  await page.locator(".tabs").getByRole("button", { name: "Rules" }).click();
  await advanceUntil(rule(page, "Consistency check").getByText("This line breaks it."));
  await page.locator(".tabs").getByRole("button", { name: "Script" }).click();
  await page.getByRole("button", { name: "Previous run" }).click();
  // The run that was found has three.
  await cluster.until(({ servers }) => servers.length === 5, "the run from before");
  // What was written is still there, to be mended.
  await page.locator(".tabs").getByRole("button", { name: "Rules" }).click();
  await rule(page, "Consistency check").getByText("A follower takes all entries that the leader sends.").waitFor();
});

test("a changed line is marked in the panel, with the runs that use it, but not in the exercise", async (t) => {
  const { page, url } = await openCluster(t, OPEN);
  const marks = () => page.locator(".rules-mark").allInnerTexts();
  await write(page, "Consistency check", "A follower takes all entries that the leader sends.");
  await soon(marks, ["Not the paper's line. Only found runs and “Ask 1000 runs” use it, not the open cluster."]);
  assert.deepEqual(await violations(page), []);
  await page.getByRole("button", { name: "Use the paper's lines" }).click();
  await soon(marks, []);

  await page.goto(url.replace(/\?.*/, "?rules"));
  await write(page, "Consistency check", "A follower takes all entries that the leader sends.");
  await page.getByText("1 of 13").waitFor();
  assert.deepEqual(await marks(), []);
});

test("Figure 2 is written from gaps, one line after the other, by keys", async (t) => {
  const { page } = await openCluster(t, { query: "?seed=5&paused&learn" });
  await page.getByRole("button", { name: /^Write the rules/ }).click();
  await page.locator(".rules-list > .gap").nth(12).waitFor();
  await search(page);
  await page.getByText("13 gaps left.").waitFor();
  assert.deepEqual(await violations(page), []);
  for (const line of PAPER_LINES) {
    // The next gap is open, and its lines have the focus.
    const choices = page.locator(".rules-list > .open li button");
    await page.waitForFunction(() => document.activeElement.closest(".rules-list > .open ul"));
    const place = (await choices.allInnerTexts()).findIndex((text) => line.test(text));
    await page.keyboard.press(String(place + 1));
  }
  await page.locator(".rules-list > .gap").first().waitFor({ state: "detached" });
  await page.keyboard.press("Enter");
  await page.getByText(/\d runs searched/).waitFor();
  await page.getByRole("button", { name: "Stop the search" }).click();
});

const lines = (page) => page.locator(".rules-line span").allInnerTexts();

test("the chosen lines and the gaps survive a reload, and two tabs share them", async (t) => {
  const { page, context, url } = await openPage(t, { query: "?rules" });
  await write(page, "Consistency check", "A follower takes all entries that the leader sends.");
  await page.getByText("1 of 13").waitFor();
  const chosen = await lines(page);
  await page.reload();
  await soon(() => lines(page), chosen);
  await page.waitForFunction(() => document.activeElement.closest(".rules-list"));

  const other = await context.newPage();
  await other.goto(url);
  await soon(() => lines(other), chosen);
  await write(other, "Higher terms", /adopts it/);
  await page.bringToFront();
  await page.getByText("2 of 13").waitFor();
  await write(page, "Old replies", /is ignored, just as/);
  await page.getByText("3 of 13").waitFor();
  const merged = await lines(page);
  await other.bringToFront();
  await soon(() => lines(other), merged);
  await other.close();
});

test("another tab's change causes no write, and its test write no read, so two tabs come to rest", async (t) => {
  const { page } = await openPage(t, { query: "?rules" });
  await write(page, "Consistency check", "A follower takes all entries that the leader sends.");
  await page.getByText("1 of 13").waitFor();
  const callsAfter = (key) => page.evaluate(async (key) => {
    const { getItem, setItem } = Storage.prototype;
    const calls = new Set();
    for (const [name, method] of Object.entries({ getItem, setItem })) {
      Storage.prototype[name] = function (...parameters) {
        calls.add(name);
        return method.apply(this, parameters);
      };
    }
    dispatchEvent(new StorageEvent("storage", { key, storageArea: localStorage }));
    await pageActivity.runSlices();
    Object.assign(Storage.prototype, { getItem, setItem });
    return [...calls];
  }, key);
  await page.evaluate(() => pageActivity.runSlices());
  assert.deepEqual(await callsAfter("raftglass/other"), ["getItem"]);
  assert.deepEqual(await callsAfter("raftglass/probe"), []);
});

test("the exercise names the wrong line only after its run was watched, or on request", async (t) => {
  const { page } = await openPage(t, { query: "?rules&speed=10" });
  const press = (name) => page.getByRole("button", { name }).click();
  const cause = rule(page, "Consistency check").getByText("This line breaks it.");
  await choosePaperLines(page);
  assert.doesNotMatch(await find(page), /follower/);
  assert.equal(await cause.count(), 0);
  await press("Show the wrong line");
  await cause.waitFor();

  await find(page);
  assert.equal(await cause.count(), 0);
  await page.keyboard.press("Enter");
  await page.getByText("where this failure needs your lines.").waitFor();
  await page.locator(".stage").waitFor();
  const named = page.locator(".lesson-card").getByText("Changed rule: A follower takes all entries");
  assert.equal(await named.count(), 0);
  await advanceUntil(named);
  assert.deepEqual(await violations(page), []);
  await press("Back to the rules");
  await cause.waitFor();
});

/** Takes option 1 for every rule, and waits for the run that breaks. */
async function findWithFirstOptions(t) {
  // The run that is found first depends on the number of workers.
  const before = (page) => page.addInitScript(() => Object.defineProperty(navigator, "hardwareConcurrency", { value: 1 }));
  const { page } = await openPage(t, { query: "?rules&speed=10", before });
  for (const gap of PAPER_LINES.keys()) await page.locator(".rules-list > li").nth(gap).locator(".choices button").first().click();
  await search(page);
  await page.getByRole("button", { name: "Watch this run" }).waitFor({ timeout: 120_000 });
  return page;
}

test("of several wrong lines one is marked, with a reason and a lesson, and Back from that keeps the lines", async (t) => {
  const page = await findWithFirstOptions(t);
  await page.getByRole("button", { name: "Show the wrong line" }).click();
  const verdict = rule(page, "matchIndex").locator(".rules-cause");
  await verdict.getByText(/This line breaks it\. nextIndex may have moved on/).waitFor();
  assert.equal(await page.locator(".rules-cause").count(), 1);
  // Its choices open, and take the focus.
  await page.getByRole("list", { name: "matchIndex" }).and(page.locator(":focus")).waitFor();
  assert.deepEqual(await violations(page), []);
  const chosen = await lines(page);
  await verdict.getByRole("button", { name: /^Lesson: / }).click();
  await page.waitForURL(/lesson=heartbeat/);
  await advanceUntil(page.getByText("S1 is sending its first entry").first());
  await page.goBack();
  await verdict.waitFor();
  assert.deepEqual(await lines(page), chosen);
});

test("a watched run gives the reason, and names its changed rule in words only", async (t) => {
  const page = await findWithFirstOptions(t);
  await page.getByRole("button", { name: "Watch this run" }).click();
  const card = page.locator(".lesson-card");
  await advanceUntil(card.getByText("nextIndex may have moved on"));
  await card.getByRole("button", { name: /^Lesson: / }).waitFor();
  await page.getByRole("button", { name: "Why", exact: true }).click();
  await page.locator(".not-raft").getByText("Changed rule: After each successful reply").waitFor();
  // The markup includes tooltips.
  assert.doesNotMatch(await page.locator(".page").innerHTML(), /[a-z]=off|match-index-from-sent/);
});

test("the exercise has no button for its solution, and plays a run from shortly before its violation", async (t) => {
  const { page } = await openPage(t, { query: "?rules" });
  await choosePaperLines(page);
  assert.equal(await page.getByRole("button", { name: "Use the paper's lines" }).count(), 0);
  await find(page);
  await page.getByRole("button", { name: "Watch this run" }).click();
  await page.getByText("where this failure needs your lines.").waitFor();
  const named = page.locator(".lesson-card").getByText("Changed rule:");
  await advance(page, 1000);
  assert.equal(await named.count(), 0);
  await advance(page, 7000);
  await named.waitFor();
});

test("the paper's lines finish the exercise, which then leads to the next task", async (t) => {
  const { page } = await openPage(t, { query: "?rules" });
  await choosePaperLines(page);
  await search(page);
  await page.getByText("this is Raft.").waitFor({ timeout: 600_000 });
  await page.reload();
  await page.locator(".lesson-go .main").getByText(/^Next/).waitFor();
});

test("a search can be stopped, and where there are no workers the page searches by itself", async (t) => {
  const before = (page) => page.addInitScript(() => { delete window.Worker; });
  const { page } = await openCluster(t, { ...OPEN, before });
  await search(page);
  await page.getByText(/[1-9][\d\u202f]* runs searched/).waitFor({ timeout: 60_000 });
  await page.getByRole("button", { name: "Stop the search" }).click();
  assert.match(await find(page), /This run violates /);
});

const questions = (page) => page.getByRole("region", { name: "Ask 1000 runs" });

/** What a button saves: the name and the text of the file. */
async function saved(page, name) {
  const [download] = await Promise.all([page.waitForEvent("download"), questions(page).getByRole("button", { name }).click()]);
  return { name: download.suggestedFilename(), text: await readFile(await download.path(), "utf8") };
}

/** Asks the runs, with these election timeouts; how many say yes. */
async function ask(page, timeouts = "150 to 300 ms") {
  await questions(page).getByRole("button", { name: "Run 1000 clusters" }).click();
  await page.locator(".rules-answers:not(.old) > .hint").getByText(timeouts).first().waitFor({ timeout: 120_000 });
  const told = questions(page).getByText(/^Yes in /);
  await told.waitFor({ timeout: 120_000 });
  return Number(/^Yes in (.*) of 1\D?000 runs/.exec(await told.innerText())[1].replace(/\D/g, ""));
}

test("1000 runs are asked whether votes are split, in a chart that can be read aloud", async (t) => {
  const { page } = await openCluster(t, OPEN);
  const wide = await ask(page);
  assert.match(await page.locator(".rules-chart svg").getAttribute("aria-label"), /from \d+ ms on: \d+ yes, \d+ no;/);
  assert.deepEqual(await violations(page), []);
  const table = await saved(page, "Save as CSV");
  assert.equal(table.name, "raftglass-runs.csv");
  const [head, ...rows] = table.text.trimEnd().split("\n");
  assert.deepEqual([head, rows.length], ["seed,answer,time_us", 1000]);
  assert.equal(rows.filter((row) => /^\d+,yes,\d+$/.test(row)).length, wide);
  const chart = await saved(page, "Save the chart");
  assert.match(chart.text, /^<svg [\s\S]*Is a leader elected before a second election begins\?[\s\S]*<\/svg>\n$/);
  const field = page.getByRole("spinbutton", { name: "to", exact: true });
  await field.fill("160");
  await field.press("Tab");
  const button = questions(page).getByRole("button", { name: "Run 1000 clusters" });
  const { y } = await button.boundingBox();
  const narrow = await ask(page, "150 to 160 ms");
  assert.ok((1000 - wide) * 2 < 1000 - narrow, `${wide} and ${narrow}`);
  assert.equal((await button.boundingBox()).y, y, "the button has moved under the pointer");
  // The answer before stands beside it.
  await questions(page).getByText(/^Before: .*150 to 300 ms.*Yes in/).waitFor();
});

test("1000 runs have the open run's network and timeouts, and the answer names them", async (t) => {
  const { page } = await openCluster(t, { query: "?seed=5&servers=3&paused&panels=network*,rules;logs" });
  for (const [name, value] of [[/^Loss/, "100"], [/^Election timeout/, "400"]]) {
    await page.getByRole("spinbutton", { name }).fill(value);
    await page.getByRole("spinbutton", { name }).press("Enter");
  }
  await page.locator(".tabs").getByRole("button", { name: "Rules" }).click();
  await questions(page).getByRole("combobox", { name: "Choose a question" }).selectOption({ label: "Is there still no leader after 1 second?" });
  assert.equal(await ask(page, "Election timeouts:"), 1000);
  await questions(page).getByText("Servers: 3. Latency: 5 to 15 ms. Loss: 100 %. Election timeouts: 400 to 550 ms.").waitFor();
});

test("runs that do not reach the question are counted apart, as in the CLI", async (t) => {
  const { page } = await openCluster(t, OPEN);
  const field = questions(page).getByRole("combobox", { name: "Question", exact: true });
  const lines = "raftglass loss=300000; elect S1 within 200ms; crash S1; wait until leader within 300ms";
  await field.fill(lines);
  await field.press("Enter");
  await questions(page).getByText(/^Not counted: /).waitFor({ timeout: 120_000 });
  const printed = (await raftglass(["search", "--ask", lines])).split("\n");
  assert.deepEqual(await page.locator("#rules-answer p").allInnerTexts(), printed.slice(0, 2));
  assert.equal((await saved(page, "Save as CSV")).text, await raftglass(["search", "--csv", "--ask", lines]));
  const bars = [...(await page.locator(".rules-chart svg").getAttribute("aria-label")).matchAll(/(\d+) yes, (\d+) no/g)];
  const drawn = bars.reduce((sum, [, yes, no]) => sum + Number(yes) + Number(no), 0);
  assert.match(printed[0], new RegExp(` of ${drawn} runs`));

  await field.fill("crash leader; wait until leader");
  await field.press("Enter");
  await page.locator("#rules-answer").getByText("No run reached the question.").waitFor({ timeout: 120_000 });
  assert.equal(await page.locator(".rules-chart").count(), 0);
  assert.deepEqual(await page.locator(".rules-answers button").allInnerTexts(), ["Watch one that was not possible", "Save as CSV"]);
});

test("the timeout fields show the values that the runs use", async (t) => {
  const { page } = await openCluster(t, OPEN);
  const [from, to] = ["Election timeouts from", "to"].map((name) => questions(page).getByRole("spinbutton", { name, exact: true }));
  for (const [field, typed, shown] of [[to, "99999", "60000"], [to, "99999", "60000"], [to, "30000", "30000"], [to, "", "30000"], [from, "150.5", "150.5"]]) {
    await field.fill(typed);
    await field.press("Tab");
    await soon(() => field.inputValue(), shown);
  }
  await ask(page, "150.5 to 30000 ms");
});

test("a question is written with completion, and a run of each answer is watched", async (t) => {
  const { page, cluster } = await openCluster(t, OPEN);
  const field = questions(page).getByRole("combobox", { name: "Question", exact: true });
  await field.fill("elect S1; wait until leeder");
  await field.press("Enter");
  await questions(page).getByText("“leeder”: did you mean leader?").waitFor();
  await field.fill("");
  await field.press("Enter");
  await questions(page).getByText("expected a question such as “wait until leader within 300ms”").waitFor();
  await field.fill("raftglass servers=3 latency=100..200s; wait until leader");
  await field.press("Enter");
  await questions(page).getByText("The settings are not valid: the latency").waitFor();
  await field.fill("elect S1; cra");
  await page.locator('#rules-offers option[value="elect S1; crash"]').waitFor({ state: "attached" });

  await questions(page).getByRole("combobox", { name: "Choose a question" }).selectOption({ label: "Is a crashed leader replaced within 300 ms?" });
  assert.match(await field.inputValue(), /crash S1/);
  const yes = await ask(page);
  assert.ok(yes > 0 && yes < 1000, `${yes}`);
  await questions(page).getByRole("button", { name: "Watch a “no”" }).click();
  await cluster.until(({ servers }) => servers[0]?.role === "stopped", "the crash");
  await page.locator(".tabs").getByRole("button", { name: "Rules" }).click();
  await questions(page).getByText(/^Yes in /).waitFor();
});
