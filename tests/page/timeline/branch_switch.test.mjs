// Branches reuse message IDs, log indexes and event numbers. After a switch, nothing of the previous branch is shown.

import assert from "node:assert/strict";
import { test } from "node:test";
import { rendered } from "../harness/activity.mjs";
import { openBranch } from "../harness/branches.mjs";
import { storage } from "../harness/cluster.mjs";
import { advance } from "../harness/frames.mjs";
import { bootState, openCluster, openPlaces, pastOpen } from "../harness/open.mjs";
import { soon, until } from "../harness/soon.mjs";

const tab = (page, name) => page.locator(".tabs").getByRole("button", { name });
const inspector = (page) => page.getByRole("region", { name: "Inspector" });
const slider = (page) => page.getByRole("slider", { name: "Position in the run" });

/** Opens a paused cluster in which S1 is a follower, and no message is in flight. */
async function open(t, options) {
  const opened = await openCluster(t, { query: "?seed=1&servers=3&at=1000&paused&speed=1", ...options });
  await pastOpen(opened.page);
  return opened;
}

/** Calls `change`, and waits until the run is paused in another state. */
async function changeRun(cluster, change) {
  const before = await cluster.view();
  await change();
  await cluster.until((view) => !view.playing && (view.digest !== before.digest || view.timeUs !== before.timeUs), "another state");
}

/** Enters client commands and script lines, each after the previous one has ended. */
async function enter(cluster, ...lines) {
  for (const line of lines) await changeRun(cluster, () => cluster.propose(line));
}

async function undo(cluster) {
  await cluster.frame.getByRole("textbox", { name: "Command" }).blur();
  await changeRun(cluster, () => cluster.frame.keyboard.press("Control+z"));
}

const switchTo = (cluster, name) => changeRun(cluster, () => openBranch(cluster.frame, name));

/** Enters the lines `first` in branch 1, undoes their actions, and enters the lines `second` in a new branch. */
async function twoBranches(cluster, first, second) {
  await enter(cluster, ...first);
  for (const line of first) if (!line.startsWith("wait")) await undo(cluster);
  await enter(cluster, ...second);
}

async function selectMessage(page) {
  await page.getByRole("textbox", { name: "Command" }).blur();
  await page.keyboard.press("m");
}

test("the ring draws the messages of the opened branch", async (t) => {
  const { cluster } = await open(t);
  const kinds = async () => (await cluster.view()).messages.map(({ kind }) => kind);
  await twoBranches(cluster, ["set x 1", "wait 4ms"], ["timeout S1", "wait 4ms"]);
  await soon(kinds, ["RequestVote", "RequestVote"]);
  await switchTo(cluster, "branch 1");
  await soon(kinds, ["AppendEntries", "AppendEntries"]);
});

test("the inspector describes the opened branch's message with the selected ID", async (t) => {
  const { page, cluster } = await open(t, { panels: true });
  await twoBranches(cluster, ["set x 1", "wait 4ms"], ["timeout S1", "wait 4ms"]);
  await selectMessage(page);
  await soon(() => inspector(page).locator("h2").allInnerTexts(), ["RequestVote"]);
  await switchTo(cluster, "branch 1");
  await soon(() => inspector(page).locator("h2").allInnerTexts(), ["AppendEntries"]);
});

test("a message that the opened branch lacks is deselected", async (t) => {
  const { page, cluster } = await open(t, { panels: true });
  await enter(cluster, "set x 1", "wait 4ms");
  await selectMessage(page);
  await inspector(page).locator(".journey").waitFor();
  await undo(cluster);
  await soon(() => inspector(page).locator(".journey").allInnerTexts(), []);
});

test("an action before the selected message was sent removes it from the inspector", async (t) => {
  const { page, cluster } = await open(t, { panels: true });
  await enter(cluster, "set x 1", "wait 4ms");
  await selectMessage(page);
  await inspector(page).locator(".journey").waitFor();
  await changeRun(cluster, () => slider(page).press("Home"));
  await enter(cluster, "crash S1");
  await soon(() => inspector(page).locator(".journey").allInnerTexts(), []);
});

test("the logs and the stores show the opened branch's commands at equal indexes and terms", async (t) => {
  const { page, cluster } = await open(t, { panels: true });
  const shown = async () => ({
    entries: (await page.locator('.log-row [data-index="2"] title').allTextContents()).map((title) => title.match(/set x (\d)/)?.[1]).join(""),
    states: (await cluster.states()).map((state) => state.match(/x\D*(\d)/)?.[1]).join(""),
    inspected: await inspector(page).locator(".pairs dd").allTextContents(),
  });
  await twoBranches(cluster, ["set x 1", "set y 0", "wait 200ms"], ["set x 2", "set y 0", "wait 200ms"]);
  await cluster.inspect("S1");
  await soon(shown, { entries: "222", states: "222", inspected: ["2", "0"] });
  await switchTo(cluster, "branch 1");
  await soon(shown, { entries: "111", states: "111", inspected: ["1", "0"] });
});

test("the inspector highlights no change of the previous branch", async (t) => {
  const { page, cluster } = await open(t, { panels: true });
  await cluster.inspect("S1");
  await twoBranches(cluster, ["crash S3"], ["timeout S1"]);
  await inspector(page).locator(".changed").first().waitFor();
  await switchTo(cluster, "branch 1");
  await soon(() => inspector(page).locator(".changed").allInnerTexts(), []);
});

test("the slider names the term of the opened branch", async (t) => {
  const { page, cluster } = await open(t);
  const value = () => slider(page).getAttribute("aria-valuetext");
  await twoBranches(cluster, ["set x 1", "wait 4ms"], ["timeout S1", "wait 4ms"]);
  await soon(value, /term 2$/);
  await switchTo(cluster, "branch 1");
  await soon(value, /term 1$/);
});

test("the record lists the opened branch's actions, although the last one is the same", async (t) => {
  const { page, cluster } = await open(t, { panels: true });
  const listed = async () => (await page.locator(".listing").innerText()).match(/set . \d/g);
  await twoBranches(cluster, ["set x 1", "set y 0"], ["set x 2", "set y 0"]);
  await tab(page, "Script").click();
  await soon(listed, ["set x 2", "set y 0"]);
  await switchTo(cluster, "branch 1");
  await soon(listed, ["set x 1", "set y 0"]);
});

test("the Why card drops the decision that was selected in the previous branch", async (t) => {
  const { page, cluster } = await open(t, { panels: true });
  const outcome = async () => (await page.locator(".why-outcome").allInnerTexts()).join("");
  await twoBranches(cluster, ["crash S3"], ["timeout S1"]);
  await tab(page, "Events").click();
  await soon(outcome, /term 2/);
  await page.getByRole("textbox", { name: "Command" }).blur();
  await changeRun(cluster, () => page.keyboard.press("<"));
  await changeRun(cluster, () => page.keyboard.press(">"));
  await soon(outcome, /term 2/);
  await switchTo(cluster, "branch 1");
  await soon(async () => (await outcome()).match(/term 2.*/)?.[0], undefined);
});

test("undoing a violation removes its banner and highlights", async (t) => {
  const { page, cluster } = await open(t);
  for (const name of ["Crash S1", "Wipe disk of S1", "Restart S1"]) await cluster.act("S1", name);
  await page.getByRole("alert", { name: "The run is stopped" }).waitFor();
  await undo(cluster);
  await soon(() => page.locator(".run-stopped, .accused").count(), 0);
});

test("the status does not show another branch's command with the same number", async (t) => {
  const { cluster } = await open(t);
  await twoBranches(cluster, ["set x 1", "wait 500ms"], ["set x 2"]);
  await cluster.answered(/^set x 2: /);
  await switchTo(cluster, "branch 1");
  await rendered(cluster.frame);
  assert.doesNotMatch(await cluster.answer(), /set x/);
});

test("undoing several actions of a playing run leaves one more branch", async (t) => {
  const { page, cluster } = await open(t);
  await enter(cluster, "set x 1", "wait 100ms", "set x 2", "wait 100ms", "set x 3");
  await cluster.play();
  await page.getByRole("textbox", { name: "Command" }).blur();
  for (const value of [3, 2, 1]) {
    await page.keyboard.press("Control+z");
    await page.getByRole("alert").filter({ hasText: `Undone: Send “set x ${value}”` }).waitFor();
    await advance(page, 100);
  }
  assert.match(await page.locator(".tl-branches").getAttribute("aria-label"), /^Branches: 2 in total/);
});

test("a crash in the previous branch is not announced", async (t) => {
  const { page, cluster } = await open(t);
  const announcement = () => page.getByRole("log").textContent();
  await twoBranches(cluster, ["set x 1", "wait 500ms"], ["set x 2"]);
  await cluster.play();
  await cluster.propose("crash S1");
  await until(() => cluster.view(), (view) => cluster.server(view, "S1").role === "stopped", "S1 to stop");
  await advance(page, 20);
  assert.doesNotMatch(await announcement(), /Stopped/, "the announcement is not pending");
  await switchTo(cluster, "branch 1");
  await rendered(page);
  assert.doesNotMatch(await announcement(), /Stopped/);
});

test("the branch button does not present a branch's number as its position", async (t) => {
  const { page, cluster } = await open(t);
  const label = () => page.locator(".tl-branches").getAttribute("aria-label");
  await twoBranches(cluster, ["set x 1"], ["set x 2"]);
  const [key, saved] = Object.entries(await storage(page)).find(([name]) => name.endsWith("/branches"));
  await openPlaces(page);
  await cluster.button("Delete branch 1").click();
  await page.locator(".tl-dialog").getByRole("alert").getByRole("button", { name: "Delete branch 1" }).click();
  await soon(label, "Branches: 1 in total, viewing branch 2");
  await page.evaluate(([name, text]) => localStorage.setItem(name, text), [key, saved.slice(0, saved.indexOf("set x 1"))]);
  await page.reload();
  await bootState(page, "running");
  await page.getByText("cannot be opened").waitFor();
  await soon(label, "Branches: 1 in total, viewing branch 2");
});
