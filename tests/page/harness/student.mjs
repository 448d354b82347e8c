// A student who follows the course by its primary buttons, with a mouse, by touch or by keyboard.

import assert from "node:assert/strict";
import { rendered } from "./activity.mjs";
import { Cluster } from "./cluster.mjs";
import { advance, advanceUntil, passing } from "./frames.mjs";
import { bootState } from "./open.mjs";
import { PATIENCE, until } from "./soon.mjs";
import { swipe } from "./touch.mjs";

/**
 * @typedef {import("playwright-core").Page} Page
 * @typedef {import("playwright-core").Locator} Locator
 * @typedef {object} CardState
 * @property {"note" | "question" | "challenge" | "end"} kind `end` if the primary button opens the next task
 * @property {string} place the card's title and position, such as "A split vote 3 of 7"
 * @property {string} primary label of the primary button; empty if there is none
 * @property {string} prompt the action that the step asks for; empty if there is none
 * @property {string} text the last paragraph of a lesson, which tells the pauses of one step apart
 * @typedef {object} StudentOptions
 * @property {boolean} [acts] whether to perform the actions that lessons ask for, each after a wrong one, instead of pressing Next
 * @property {"mouse" | "touch" | "keyboard"} [input] touch needs a context with `hasTouch`
 * @property {boolean} [reloads] whether to reload the page at each step of a task, and check that the card returns
 * @property {(state: CardState) => Promise<void>} [onCard] called at each card, for example to take a screenshot
 */

const CARD = ".introduction, .lesson-card:not(.passing)";
const PRIMARY = ":is(footer, .lesson-go) .main:enabled";
const REPLAY = "Replay with correct Raft";
const ANSWERS = ".choices button:enabled";
/** Maximum number of presses of Tab that may be needed to reach a control. */
const MAX_TABS = 150;
/** Page time after a new step during which the introduction ignores its buttons, in milliseconds. */
const INTRODUCTION_DELAY_MS = 720;

/**
 * Reads the card in the page. Returns `null` while it waits for the run.
 * @param {string[]} selectors
 * @returns {CardState | null}
 */
function readCard([cardSelector, primarySelector, answersSelector]) {
  const card = document.querySelector(cardSelector);
  if (!card) return null;
  const text = (/** @type {string} */ selector) => /** @type {HTMLElement | null} */ (card.querySelector(selector))?.innerText.replace(/\s+/g, " ").trim() ?? "";
  const primary = text(primarySelector);
  const place = text(card.matches(".introduction") ? ".says" : ".lesson-place");
  const state = { place, primary, prompt: text(".prompt > p"), text: text(".lesson-card:not(.exercise) .lesson-says > p:last-child") };
  if (/^(Next( lesson| chapter)?:|Break this Raft:|Start lesson 1)/.test(primary)) return { ...state, kind: "end" };
  if (card.querySelector(".goals")) return { ...state, kind: "challenge" };
  if (card.querySelector(`${answersSelector}, .number-answer input:not([readonly])`)) return { ...state, kind: "question" };
  return primary ? { ...state, kind: "note" } : null;
}

/** The actions that solve a challenge, by its name. */
const SOLUTIONS = /** @type {Record<string, (student: Student) => Promise<void>>} */ ({
  "stale-vote": async (student) => {
    await student.actOn("S3", "Time out");
    await student.actOn("S3", "Time out");
    await student.playToRest();
    await student.actOn("S1", "Time out");
    if (student.options.input === "keyboard") await student.page.keyboard.press("m");
    else await student.press(student.page.locator(".glyph.held [role=button]"));
    await student.press(student.page.locator(".inspector").getByRole("button", { name: /^Release/ }));
  },
  "missed-entry": async (student) => {
    await student.actOn("S3", "Disconnect");
    await student.sendCommand();
    await student.playToRest();
    await student.actOn("S3", "Connect");
    await student.sendCommand();
  },
  "unchecked-log": async (student) => {
    await student.actOn("S3", "Disconnect");
    await student.sendCommand();
    await student.playToRest();
    await student.actOn("S3", "Connect");
    await student.actOn("S3", "Time out");
    await student.playToRest();
    await student.sendCommand();
  },
  "early-commit": async (student) => {
    await student.actOn("S3", "Disconnect");
    await student.actOn("S1", "Connect");
    await student.actOn("S1", "Time out");
    await student.playToRest();
    await student.actOn("S3", "Connect");
    await student.actOn("S3", "Time out");
    await student.actOn("S3", "Time out");
  },
  "stale-read": async (student) => {
    await student.actOn("S1", "Disconnect");
    await student.actOn("S2", "Time out");
    await student.playToRest();
    await student.sendCommand();
    await student.playToRest();
    await student.select("S1");
    await student.press(student.page.locator(".inspector").getByRole("button", { name: "Read the value on S1" }));
  },
});

export class Student {
  /**
   * @param {Page} page
   * @param {StudentOptions} options
   */
  constructor(page, { input = "mouse", reloads = false, acts = false, onCard } = {}) {
    this.page = page;
    this.options = { input, reloads, acts, onCard };
    this.card = page.locator(CARD);
    this.answered = 0;
  }

  /**
   * Activates a control. By keyboard it is reached with Tab.
   * @param {Locator} control
   * @param {string} key that activates it
   */
  async press(control, key = "Enter") {
    await advanceUntil(control);
    if (this.options.input === "mouse") return control.click();
    if (this.options.input === "touch") return control.tap();
    for (let tabs = 0; !(await control.evaluate((element) => element === document.activeElement)); tabs += 1) {
      assert.ok(tabs < MAX_TABS, `Tab does not reach ${control}`);
      await this.page.keyboard.press("Tab");
    }
    return this.page.keyboard.press(key);
  }

  /**
   * @param {Locator} field
   * @param {string} text
   */
  async type(field, text) {
    await this.press(field, "End");
    await this.page.keyboard.type(text);
  }

  /**
   * Selects a server, and presses one of its buttons.
   * @param {string} server such as `S3`
   * @param {string} action the button's label
   */
  async actOn(server, action) {
    await this.select(server);
    await this.press(this.page.locator(".inspector").getByRole("button", { name: `${action} ${server}` }));
    await this.deselect();
  }

  /** @param {string} server such as `S3` */
  async select(server) {
    if (this.options.input === "keyboard") await this.page.keyboard.press(server.slice(1));
    else await this.press(this.page.locator(`[data-server="${server}"]`));
  }

  async deselect() {
    if (this.options.input === "keyboard") await this.page.keyboard.press("Escape");
    else await this.press(this.page.locator(".inspector").getByRole("button", { name: "Close" }));
    // The closing card moves the focus.
    await rendered(this.page);
  }

  /** Needs the panels closed. */
  sendCommand() {
    return this.press(this.page.locator(".action-bar .send > button"));
  }

  /** Tries another action than the step asks for, and then the right one. Needs the panels closed. */
  async act() {
    const { page } = this;
    const targets = await page.locator(".highlight.target").evaluateAll((circles) => circles.map(({ dataset }) => dataset.highlight));
    await this.select(["S1", "S2", "S3"].find((server) => !targets.includes(server)));
    await this.press(page.locator(".stage-card .action-row button").first());
    await this.card.getByText("That is another action").waitFor();
    const [own, asked] = [this.card.locator(".prompt button"), page.locator(".stage-card .main")];
    if (await own.count()) return this.press(own);
    if (targets.length > 1) return this.drawLine();
    if (targets.length === 1) await this.select(targets[0]);
    else if (this.options.input !== "keyboard") await this.press(page.locator(".glyph.marked [role=button]"));
    else await until(() => asked.isVisible(), Boolean, "the message's card", PATIENCE, () => page.keyboard.press("m").then(() => rendered(page)));
    return this.press(asked);
  }

  /** Draws along the guide line with a finger. Without one, Next does it. */
  async drawLine() {
    if (this.options.input !== "touch") return this.press(this.card.locator(PRIMARY));
    const ends = await this.page.locator(".highlight.guide").evaluate((line) => [0, line.getTotalLength()].map((length) => {
      const { x, y } = line.getPointAtLength(length).matrixTransform(line.getScreenCTM());
      return [x, y];
    }));
    return swipe(this.page, ends);
  }

  /**
   * Lets time pass until a card waits for the student, and returns its state.
   * @param {(state: CardState) => boolean} fits
   * @param {string} description of the awaited card
   * @returns {Promise<CardState>}
   */
  waitForCard(fits, description) {
    const read = () => this.page.evaluate(readCard, [CARD, PRIMARY, ANSWERS]);
    return until(read, (/** @type {CardState | null} */ state) => state && fits(state), description, PATIENCE, passing(this.page));
  }

  /** @param {CardState} state */
  waitForCardAfter(state) {
    return this.waitForCard((next) => JSON.stringify(next) !== JSON.stringify(state), `the card after ${JSON.stringify(state)}`);
  }

  /** Works through the open task, or the introduction, and returns the state of its last card. */
  async finishTask() {
    let state = await this.waitForCard(() => true, "a card");
    // A reload returns to the first pause of a step that has several.
    let reloaded;
    for (;;) {
      if (state.kind === "challenge") await this.waitForPause();
      const isIntroduction = await this.page.locator(".introduction").isVisible();
      if (isIntroduction) await advance(this.page, INTRODUCTION_DELAY_MS);
      else if (this.options.reloads && reloaded !== state.kind + state.place) await this.reload(state);
      reloaded = state.kind + state.place;
      await this.options.onCard?.(state);
      if (state.kind === "end") return state;
      if (state.kind === "challenge") await this.solve().then(() => this.replay());
      else if (state.kind === "question") await this.answer();
      else if (state.prompt && this.options.acts) await this.act();
      else await this.press(this.card.locator(PRIMARY).first());
      state = await this.waitForCardAfter(state);
    }
  }

  /**
   * Finishes tasks, opening the next one after each, and returns the labels of the buttons that opened them.
   * @param {number} count number of tasks; the introduction counts as one
   */
  async follow(count) {
    const labels = [];
    while (labels.length < count) {
      const end = await this.finishTask();
      labels.push(end.primary);
      await this.press(this.card.locator(PRIMARY).first());
      await this.waitForCardAfter(end);
    }
    return labels;
  }

  /** @param {CardState} state the card that has to return */
  async reload(state) {
    const isMistake = this.page.url().includes("lesson=") && await this.page.getByText("Not Raft", { exact: true }).isVisible();
    await this.page.reload();
    await bootState(this.page, "running");
    // The demonstration of a mistake is not stored: the end of its lesson returns, with the result.
    if (isMistake) {
      let shown = await this.waitForCard(({ primary }) => primary === "Watch it go wrong", "the lesson's end");
      while (shown.place !== state.place) {
        await this.press(this.card.locator(PRIMARY));
        shown = await this.waitForCardAfter(shown);
      }
    }
    // The result of a round of questions is not stored: its last question returns.
    if (state.kind === "end" && (await this.waitForCard(() => true, "a card")).primary === "Show the result") {
      await this.press(this.card.locator(PRIMARY));
    }
    await this.waitForCard(({ kind, place }) => kind === state.kind && place === state.place, `${JSON.stringify(state)} after a reload`);
    if (state.kind === "challenge") await this.waitForPause();
  }

  /** Waits until a challenge has run to the moment at which the student takes over. */
  async waitForPause() {
    await new Cluster(this.page).until(({ playing }) => !playing, "the challenge to pause");
  }

  /** Answers a question. The answers are taken in turn, so that some are wrong. */
  async answer() {
    const [answers, field] = [this.card.locator(ANSWERS), this.card.locator(".number-answer input")];
    const isExam = await this.card.evaluate((card) => card.matches(".practice"));
    if (await field.count()) {
      await this.type(field, "1");
    } else {
      const index = this.answered % (await answers.count());
      if (this.options.input === "keyboard") await this.page.keyboard.press(String(index + 1));
      else await this.press(answers.nth(index));
    }
    this.answered += 1;
    if (!isExam) return;
    await this.press(this.card.locator(PRIMARY));
    await this.waitForCard(({ kind }) => kind !== "question", "the verdict");
  }

  /** Lets time pass in a challenge until nothing more happens. */
  async playToRest() {
    await this.press(this.page.getByRole("button", { name: "Play", exact: true }));
    // Hints hide this sentence.
    await advanceUntil(this.card.getByText("Nothing more will happen soon."), { state: "attached" });
    await this.press(this.page.getByRole("button", { name: "Pause", exact: true }));
  }

  /** Solves the open challenge of the core course. */
  async solve() {
    const name = new URL(this.page.url()).searchParams.get("challenge") ?? "";
    assert.ok(name in SOLUTIONS, `no solution is known for the challenge ${name}`);
    await SOLUTIONS[name](this);
    await this.press(this.page.getByRole("button", { name: "Play", exact: true }));
    await this.waitForCard(({ primary }) => primary === REPLAY, `${name} to be solved`);
  }

  /** Replays the solved challenge with correct Raft, to its end. */
  async replay() {
    await this.press(this.card.getByRole("button", { name: REPLAY }));
    await this.waitForCard(({ kind }) => kind === "end", "the first difference");
  }
}
