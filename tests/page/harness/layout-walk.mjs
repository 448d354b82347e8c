// Walks through a lesson, the introduction or free play, and applies the layout check to every screen on the way.

import { readFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { settled } from "./activity.mjs";
import { withTestFonts } from "./fonts.mjs";
import { advance } from "./frames.mjs";
import { findOutOfSight, layoutFaults } from "./layout.mjs";
import { openCluster, pastOpen } from "./open.mjs";
import { PATIENCE, until } from "./soon.mjs";

/**
 * A window, a language and a way to go on.
 * @typedef {{ width: number, height: number, lang: string, input: "clicks" | "Page Down", presents?: boolean }} Setting
 */

/** @type {Record<string, Setting>} */
export const SETTINGS = {
  projector: { width: 1440, height: 900, lang: "en", input: "Page Down", presents: true },
  laptop: { width: 1366, height: 650, lang: "en", input: "clicks" },
  column: { width: 800, height: 580, lang: "zh-Hans", input: "Page Down" },
  phone: { width: 390, height: 664, lang: "en", input: "clicks" },
  smallPhone: { width: 320, height: 568, lang: "en", input: "clicks" },
  chinesePhone: { width: 360, height: 560, lang: "zh-Hans", input: "clicks" },
  sidewaysPhone: { width: 750, height: 340, lang: "en", input: "clicks" },
};

/** @param {Setting} setting */
export const describe = ({ width, height, lang, input, presents }) => `${width}×${height}, ${lang}, ${input}${presents ? ", presenter mode" : ""}`;

/**
 * Opens the page with `parameters` in a setting.
 * @param {import("node:test").TestContext} t
 * @param {Setting} setting
 * @param {string[]} parameters
 */
export function openIn(t, { width, height, lang, presents }, ...parameters) {
  const query = `?${[...parameters, `lang=${lang}`, ...(presents ? ["present"] : [])].join("&")}`;
  return openCluster(t, { query, context: { viewport: { width, height }, hasTouch: Math.min(width, height) < 400 }, respondInstead: withTestFonts });
}

/**
 * Returns the position of a wrong answer for each question of a built-in lesson. Only wrong answers have a `because` line.
 * @param {string} lesson
 */
export function wrongAnswers(lesson) {
  const questions = readFileSync(`www/lessons/${lesson}.raft`, "utf8").split(/^\? /m).slice(1).map((question) => question.split(/^answer /m).slice(1));
  return questions.filter((answers) => answers.length).map((answers) => answers.findIndex((answer) => /^because /m.test(answer)));
}

/** Runs in the page. Advances the clock until a step waits with another text than `before`, and returns it. Gives up with null after a while. */
async function playToNextStep(before) {
  for (let rounds = 0; rounds < 20; rounds += 1) {
    await globalThis.pageActivity.runSlices();
    const card = document.querySelector(".introduction, [data-playing=false] .lesson-card:not(.passing)");
    const { boot, busy } = document.documentElement.dataset;
    const isLoaded = boot === "running" && busy === undefined && document.querySelector(".stage");
    if (isLoaded && card && card.textContent !== before) {
      const isIntroduction = card.matches(".introduction");
      const place = card.querySelector(".lesson-place > span")?.textContent ?? "";
      const [number, total] = place.match(/\d+/g) ?? [];
      const canGoOn = card.querySelector(".choices, .main") !== null;
      const isLast = !canGoOn || (isIntroduction ? number === total : card.querySelector(".take-home, .result-code") !== null);
      return { text: card.textContent, place, isIntroduction, isLast, asks: card.querySelector(".choices") !== null };
    }
    if (!(await globalThis.frameClock?.advance(500, 100))) break;
  }
  return null;
}

/** Runs in the page. Measures what must not change from step to step. */
function measureStep() {
  const boxOf = (selector) => document.querySelector(selector)?.getBoundingClientRect();
  const [stage, column, back, next] = [".stage", ".column", ".lesson-go .back", ".lesson-go .main"].map(boxOf);
  const middle = (box) => box.top + box.height / 2;
  return {
    stageHeight: Math.round(stage.height),
    // The log view has its text in a band below the table. On a phone, the page scrolls to a long text instead.
    band: document.querySelector(".board") && column.top >= stage.bottom - 1 && innerWidth >= 600 ? { top: Math.round(stage.top), back: back && Math.round(back.left) } : null,
    hasTwoRows: innerWidth < 1000 && back && next && Math.abs(middle(back) - middle(next)) > 2,
    needsScrolling: boxOf(".choices")?.bottom + scrollY > innerHeight + 4,
    isRight: document.querySelector(".feedback .good") !== null,
  };
}

/** Clicks an element. Unlike Playwright's own click, this neither scrolls nor waits for frames. */
const click = (target, selector, position = 0) => target.evaluate(([selector, position]) => document.querySelectorAll(selector)[position].click(), [selector, position]);

/** Opens the verdict's *Why* and the result code in turn, and returns the faults while each is open. */
async function unfoldedFaults(target) {
  const faults = [];
  for (const details of [".lesson-why", ".result-code"]) {
    if (!(await target.evaluate((selector) => document.querySelector(selector)?.open === false, details))) continue;
    const position = await target.evaluate(() => scrollY);
    await click(target, `${details} > summary`);
    const found = await layoutFaults(target);
    if (details === ".lesson-why" && await target.evaluate(() => innerHeight >= 580 && innerWidth >= 800)) {
      found.push(...(await target.evaluate(findOutOfSight, ".lesson-go .main")).map((text) => `“${text}” is out of sight`));
    }
    faults.push(...found.map((fault) => `${details} is open: ${fault}`));
    await click(target, `${details} > summary`);
    await target.evaluate((top) => scrollTo(0, top), position);
  }
  return faults;
}

/**
 * Plays the open lesson or the introduction to its end. Returns the faults, the number of questions, and how many of
 * them need no scrolling.
 * @param {import("./layout.mjs").Target} target
 * @param {{ input?: Setting["input"], answers?: number[], onStep?: (place: string, faults: string[]) => Promise<unknown> }} options
 * `answers` are wrong ones, which have the longest verdicts. Without them, a click chooses the first answer.
 */
export async function walk(target, { input = "clicks", answers, onStep } = {}) {
  const { keyboard } = target.page?.() ?? target;
  const found = { faults: [], questions: 0, questionsInSight: 0 };
  const fixed = new Map();
  for (let step; !step?.isLast;) {
    const before = step?.text;
    step = await until(() => target.evaluate(playToNextStep, before), Boolean, "the next step", PATIENCE, () => pause(5));
    const faults = await layoutFaults(target);
    const { stageHeight, band, hasTwoRows, needsScrolling, isRight } = await target.evaluate(measureStep);
    const expectFixed = (what, pixels) => {
      if (!fixed.has(what)) fixed.set(what, pixels);
      if (fixed.get(what) !== pixels) faults.push(`${what} changes from ${fixed.get(what)} to ${pixels} px`);
    };
    // The introduction begins with a larger ring and no logs. At the last step, Play and other exits appear.
    if (!step.isIntroduction && (band || !step.isLast)) expectFixed("the picture's height", stageHeight);
    if (band) expectFixed("the table's position", band.top);
    if (band?.back && !step.isLast) expectFixed("the position of Back", band.back);
    if (hasTwoRows) faults.push("the navigation has two rows");
    if (isRight && answers) faults.push("the answer was meant to be wrong");
    const needed = band ? ".feedback .verdict, .question, .choices button, .prompt, .lesson-go button" : ".feedback .verdict";
    faults.push(...(await target.evaluate(findOutOfSight, needed)).map((text) => `“${text}” is out of sight`));
    await onStep?.(step.place, faults);
    if (input === "clicks") faults.push(...(await unfoldedFaults(target)));
    found.faults.push(...faults.map((fault) => `${step.place}: ${fault}`));

    if (step.isLast) break;
    if (step.isIntroduction) {
      await continueIntroduction(target, step.text);
    } else if (input === "Page Down") {
      await keyboard.press("PageDown");
    } else if (step.asks) {
      await click(target, ".choices button", answers?.[found.questions] ?? 0);
      found.questions += 1;
      found.questionsInSight += Number(!needsScrolling);
    } else {
      await click(target, ".lesson-go .main");
    }
  }
  return found;
}

async function continueIntroduction(target, text) {
  // A new step ignores its buttons at first, and some steps end by themselves.
  await advance(target, 720);
  const card = target.locator(".introduction");
  if (text !== await card.textContent()) return;
  // The alternative to the reload only simulates it.
  await click(target, await card.locator(".alternative").count() ? ".introduction .alternative" : ".introduction .main");
}

/** Each fault, and the line that ends it. */
const FAULTS = [
  ["crash S1", "restart S1"], ["pause S2", "resume S2"], ["disconnect S3", "connect S3"], ["freeze S4", "thaw S4"],
  ["cut S1 S2", "heal S1 S2"], ["partition S1 S2 | S3 S4 S5", "heal-all"], ["disk S5 slow 30..60ms", "disk S5 slow 1..1ms"], ["disk S2 fill", "disk S2 free"],
];

/**
 * Causes each fault in free play, and then acts in the past. Returns the layout's faults after each action.
 * @param {import("node:test").TestContext} t
 * @param {Setting} setting
 * @param {(place: string, faults: string[], page: import("playwright-core").Page) => Promise<unknown>} [onStep]
 */
export async function walkFreePlay(t, setting, onStep) {
  // Presenter mode has no command field.
  const { page } = await openIn(t, { ...setting, presents: false }, "servers=5&seed=4&at=600&speed=1");
  await pastOpen(page);
  await settled(page);
  const field = page.locator("#command");
  const found = [];
  const check = async (place) => {
    const faults = await layoutFaults(page);
    await onStep?.(place, faults, page);
    found.push(...faults.map((fault) => `${place}: ${fault}`));
  };
  const send = async (line) => {
    await field.fill(line);
    await field.press("Enter");
    await advance(page, 400, 100);
    if (await page.locator(".answer.failed").count() && line !== "set x 42") found.push(`${line}: the page has refused the line`);
  };
  await check("at the start");
  for (const [fault, repair] of FAULTS) {
    await send(fault);
    await send("set x 42");
    await check(fault);
    await send(repair);
  }
  await field.blur();
  await page.keyboard.press(",");
  await page.locator(".tl-now:enabled").waitFor();
  await check("in the past");
  await send("crash S3");
  await page.locator(".brief").waitFor();
  await check("on a new branch");
  await field.blur();
  await page.keyboard.press(",");
  await page.locator(".tl-now:enabled").waitFor();
  await check("in the past of the new branch");
  return found;
}
