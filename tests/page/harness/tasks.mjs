// Starts, advances, reads and leaves each kind of task, as a student does.

import assert from "node:assert/strict";
import { Cluster } from "./cluster.mjs";
import { openFromLearn } from "./course.mjs";
import { advanceUntil, passing } from "./frames.mjs";
import { bootState, openCluster } from "./open.mjs";
import { soon } from "./soon.mjs";
import { Editor, workbench } from "./write-raft.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Frame} Frame */

/**
 * @typedef {object} Task
 * @property {string} parameter the task's part of the URL's query
 * @property {(page: Page) => Promise<unknown>} start opens the task from whatever is on the page
 * @property {(page: Page) => Promise<unknown>} work makes some progress in it
 * @property {(page: Page) => Promise<string>} position returns a text that identifies that progress
 * @property {(page: Page) => Promise<unknown>} leave
 * @property {string} [offer] the card that offers to continue the task, if it keeps a place
 */

/** Seven servers, which no task has. */
const OWN_SETUP = "servers=7&seed=7";

/** @param {Page | Frame} page */
export const card = (page) => page.locator(".lesson-card:not(.passing)");

/**
 * Returns the URL's query, without the setup of `openOwnRun`.
 * @param {Page} page
 */
export const query = (page) => new URL(page.url()).search.replace(`${OWN_SETUP}&`, "");

/**
 * Waits until the card shows `text`.
 * @param {Page | Frame} page
 * @param {string | RegExp} text
 */
export const shows = (page, text) => advanceUntil(card(page).getByText(text).first());

/**
 * Presses a button of the card once it is there.
 * @param {Page | Frame} page
 * @param {string | RegExp} name
 */
export async function press(page, name) {
  const button = card(page).getByRole("button", { name, exact: true });
  await advanceUntil(button);
  await button.click();
}

/**
 * Opens an entry of the Learn dialog at its beginning.
 * @param {Page} page
 * @param {string} tab
 * @param {string | RegExp} name an exact title in the course, or a pattern in the other tabs
 */
async function learn(page, tab, name) {
  await page.getByRole("button", { name: "Learn", exact: true }).click();
  const dialog = page.getByRole("dialog", { name: "Learn" });
  await dialog.getByRole("button", { name: tab, exact: true }).click();
  await dialog.getByRole("button", { name: tab, exact: true, pressed: true }).waitFor();
  const startAgain = dialog.locator("li", { hasText: name }).getByRole("button", { name: "Start again", includeHidden: true });
  // A collapsed chapter may hide the button.
  if (await startAgain.count()) await startAgain.dispatchEvent("click");
  else if (typeof name === "string") await openFromLearn(page, name);
  else await dialog.getByRole("listitem").or(dialog.locator(".practice-start")).getByRole("button", { name }).first().click();
  await dialog.waitFor({ state: "detached" });
}

/**
 * Runs a command of the palette.
 * @param {Page} page
 * @param {string} line
 */
export async function command(page, line) {
  await page.keyboard.press("Control+k");
  const field = page.getByRole("combobox", { name: "Question or command" });
  await field.fill(line);
  await page.keyboard.press("Enter");
  await advanceUntil(field, { state: "detached" });
}

/**
 * Gives any answer to the open exam question.
 * @param {Page | Frame} page
 */
export async function answer(page) {
  await advanceUntil(card(page).getByRole("button", { name: "Answer", exact: true }));
  const field = card(page).locator(".number-answer input");
  if (await field.count()) await field.fill("1");
  else await card(page).getByRole("listitem").getByRole("button").first().click();
  await press(page, "Answer");
  await advanceUntil(card(page).locator(".verdict"));
}

/** @param {Page} page */
const cardText = async (page) => (await card(page).locator(".lesson-place, .lesson-says").allTextContents()).join("\n");

/** @param {Page} page */
const leaveCard = (page) => page.getByRole("button", { name: /^(Leave|Close)$/ }).click();

/** @param {Page} page */
async function answerTwo(page) {
  await answer(page);
  await press(page, "Next question");
  await shows(page, /^2 of \d+/);
  await answer(page);
}

export const WRONG_LINE = "A follower takes all entries that the leader sends.";

/**
 * Chooses a line in *Write the rules*.
 * @param {Page} page
 * @param {string} topic
 * @param {string | RegExp} line
 */
export async function chooseLine(page, topic, line) {
  const rule = page.locator(".rules-list > li").filter({ has: page.getByText(topic, { exact: true }) }).locator(".rules-line");
  if ((await rule.getAttribute("aria-expanded")) === "false") await rule.click();
  await page.getByRole("list", { name: topic }).getByRole("button", { name: line }).click();
  await rule.getByText(line).waitFor();
}

/** @type {Record<string, Task>} */
export const TASKS = {
  lesson: {
    parameter: "lesson=split-vote",
    offer: "A split vote\nThis task was left half done in this browser.",
    async start(page) {
      await learn(page, "Course", "A split vote");
      await shows(page, "1 of 7");
    },
    async work(page) {
      await press(page, "Next");
      await shows(page, "2 of 7");
      await press(page, "Next");
      await press(page, "It votes for S5, too");
      await shows(page, "4 of 7");
    },
    position: cardText,
    leave: leaveCard,
  },
  challenge: {
    parameter: "challenge=elect-s3",
    offer: "Challenge: Elect S3\nThis task was left half done in this browser.",
    async start(page) {
      await learn(page, "Challenges", /Elect S3/);
      await shows(page, "0 actions so far");
      await new Cluster(page).until(({ playing }) => !playing, "the start of the challenge");
    },
    async work(page) {
      await press(page, "Hint 1 of 3");
      await command(page, "freeze S2");
      await shows(page, "1 action so far");
    },
    position: cardText,
    leave: leaveCard,
  },
  round: {
    parameter: "practice",
    async start(page) {
      await learn(page, "Practice", /^Start$/);
      await shows(page, "1 of 10");
    },
    work: answerTwo,
    position: cardText,
    leave: leaveCard,
  },
  quiz: {
    parameter: "practice=study",
    async start(page) {
      await learn(page, "Practice", /user study/);
      await shows(page, "1 of 7");
    },
    work: answerTwo,
    position: cardText,
    leave: leaveCard,
  },
  rules: {
    parameter: "rules",
    async start(page) {
      await learn(page, "Course", "Write the rules");
      await page.locator(".rules-list > .gap").first().waitFor();
    },
    work: (page) => chooseLine(page, "Consistency check", WRONG_LINE),
    position: async (page) => (await page.locator(".rules-line:visible").allTextContents()).join("\n"),
    leave: leaveCard,
  },
  write: {
    parameter: "write",
    async start(page) {
      await learn(page, "Course", "Write Raft");
      await workbench(page);
    },
    work: (page) => new Editor(page).append("// mine"),
    position: async (page) => (await page.locator(".workbench .cm-content").isVisible()) ? new Editor(page).text() : "",
    async leave(page) {
      await workbench(page);
      await new Editor(page).press("Back to the cluster");
    },
  },
};

/** @param {Page} page */
export async function reload(page) {
  await page.reload();
  await bootState(page, "running");
}

/**
 * Opens the page with a run of the student's own, which has one command.
 * @param {import("node:test").TestContext} t
 * @param {{ panels?: boolean }} options
 */
export async function openOwnRun(t, options = {}) {
  const opened = await openCluster(t, { query: `?${OWN_SETUP}&speed=10`, ...options });
  await opened.cluster.commit("set mine 1");
  return opened;
}

/**
 * Waits until a page shows the run of `openOwnRun`, and no task.
 * @param {Cluster} cluster
 */
export async function showsOwnRun(cluster) {
  await cluster.until(({ servers }) => servers.length === 7 && servers.some(({ lastIndex }) => lastIndex >= 2), "the student's own run");
  assert.equal(await cluster.frame.locator(".lesson-card, .workbench:visible, .rules-list:visible").count(), 0);
}

/**
 * Starts a task and, if `works` is set, works on it. Returns a function that waits until the page shows it at that position.
 * @param {Page} page
 * @param {Task} task
 */
export async function begin(page, task, works = true) {
  await task.start(page);
  assert.equal(query(page), `?${task.parameter}&speed=10`);
  if (works) await task.work(page);
  // An untouched task offers to continue the work that the caller does in its second instance.
  const position = !works && task.offer ? task.offer : await task.position(page);
  assert.notEqual(position, "");
  return async () => {
    await soon(async () => [query(page), await task.position(page)], [`?${task.parameter}&speed=10`, position], passing(page));
  };
}

/**
 * From the student's own run: starts `second` inside `first`, reloads, goes back and forward, and leaves.
 * @param {{ page: Page, cluster: Cluster }} opened
 * @param {Task} first
 * @param {Task} second
 */
export async function checkPair({ page, cluster }, first, second) {
  // Two instances of a task differ in their progress.
  const showsFirst = await begin(page, first, first !== second);
  const showsSecond = await begin(page, second);
  await reload(page);
  await showsSecond();
  await page.goBack();
  // Write Raft has no dialogs, so its Learn button leads through the student's own run.
  if (first === TASKS.write) {
    await showsOwnRun(cluster);
    await page.goBack();
    await showsFirst();
    await page.goForward();
  } else {
    await showsFirst();
  }
  await page.goForward();
  await showsSecond();
  await second.leave(page);
  await showsOwnRun(cluster);
  assert.equal(query(page), "?speed=10");
}
