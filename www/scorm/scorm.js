// Tells the learning platform around this page, by the JavaScript API of SCORM 1.2, what its reader has reached.

/** @import { RaftGlassElement } from "../embed.js" */

/**
 * The calls of the SCORM 1.2 API that this script uses. Results should be strings, but platforms differ.
 * @typedef {object} ScormApi
 * @property {(empty: "") => unknown} LMSInitialize
 * @property {(name: string) => unknown} LMSGetValue
 * @property {(name: string, value: string) => unknown} LMSSetValue
 * @property {(empty: "") => unknown} LMSCommit
 * @property {(empty: "") => unknown} LMSFinish
 */

/** Platforms put a page into frames, but not into more than so many. */
const HIGHEST = 20;
/** The longest text that a platform keeps for a page. */
const LONGEST = 4096;

/**
 * The platform's API: in a window around this one.
 * @param {Window & { API?: ScormApi } | null} window
 */
function apiAbove(window) {
  for (let place = window, left = HIGHEST; place && left > 0; left -= 1) {
    try {
      if (place.API) return place.API;
    } catch {
      // A window of another site.
      return null;
    }
    if (place.parent === place) return null;
    place = place.parent;
  }
  return null;
}

/** It may have opened a window of its own, too. Null without a platform, in which case only `restart` is called. */
const platform = /** @type {ScormApi} */ (apiAbove(window) ?? apiAbove(window.top?.opener ?? null));
let begun = 0;
/** Whether the platform keeps what it is told: it does not while somebody looks at a finished attempt again. */
let isKept = false;
/** The code of the result that counts, if it was reached during this visit. */
let resultCode = "";
/** The element with the packaged task. */
const unit = /** @type {RaftGlassElement} */ (document.querySelector("raft-glass"));
/** Whether the first result counts instead of the best one. */
const firstCounts = unit.dataset.counts === "first";
/** The line of each question of a lesson. */
const questionLines = (unit.dataset.questionLines ?? "").split(" ").map(Number);
/** Whether saving has failed during this visit. Moodle never resends an unchanged value, so a later success proves nothing. */
let hasFailed = false;

/** @param {string} name */
const get = (name) => String(platform.LMSGetValue(`cmi.${name}`));
/** Whether the platform has taken a value. @param {string} name @param {string | number} value */
const set = (name, value) => String(platform.LMSSetValue(`cmi.${name}`, String(value))) === "true";

/** Asks the platform to save the values. Moodle reports success without a connection, too. */
function commit() {
  const isConfirmed = String(platform.LMSCommit("")) === "true";
  if (!isConfirmed || !navigator.onLine) hasFailed = true;
}

/** @param {string} selector */
const find = (selector) => /** @type {HTMLElement} */ (document.querySelector(selector));

/** @param {string} selector @param {boolean} isShown */
function show(selector, isShown) {
  find(selector).hidden = !isShown;
}

/**
 * The lesson's location, as in `best=66 run=k3x9`. Open edX gives it back, but neither status nor score.
 * @param {"best" | "run"} name
 */
const located = (name) => new RegExp(`\\b${name}=([a-z0-9]+)`).exec(get("core.lesson_location"))?.[1];

/** Returns the score that counts so far, or -1 before the first result. */
function bestScore() {
  const [status, score] = [get("core.lesson_status"), get("core.score.raw")];
  // Some platforms begin with a score of 0.
  const isScored = ["passed", "completed", "failed"].includes(status) && score !== "";
  return Math.max(Number(located("best") ?? -1), isScored ? Number(score) : -1);
}

/**
 * The next visit goes on with the run of this one, which the browser saves. Its name is in the record of this student: another one
 * who uses the same browser has another run.
 */
function resume() {
  if (unit.id) return;
  unit.id = located("run") ?? randomId();
  unit.setAttribute("persist", "named");
  locate(bestScore(), unit.id);
}

const randomId = () => Math.random().toString(36).slice(2);

/** Starts the task again in a new run: the element reloads its frame when its ID changes. */
function restart() {
  unit.id = randomId();
  if (!isKept) return;
  locate(bestScore(), unit.id);
  commit();
}

/** @param {number} best @param {string} [run] */
function locate(best, run) {
  const words = [best >= 0 ? `best=${best}` : "", run ? `run=${run}` : ""];
  set("core.lesson_location", words.join(" ").trim());
}

/**
 * Returns whether the first answer to each question of a lesson was correct, by the question's number. Until the first result, they are
 * in `suspend_data`, as in `first=q1+q2-`. Packages up to 0.9.1 stored lines instead, as in `first=12+20-`.
 * @returns {Map<number, boolean>}
 */
function firstAnswers() {
  const [, list = ""] = /^first=(.*)/.exec(get("suspend_data")) ?? [];
  const answers = new Map([...list.matchAll(/(\d+)([+-])/g)].map(([, key, sign]) => [Number(key), sign === "+"]));
  if (list.startsWith("q")) return answers;
  // If an edit has moved the lines, only their order still identifies the questions.
  const stored = [...answers.keys()].sort((one, other) => one - other);
  const lines = stored.every((line) => questionLines.includes(line)) ? questionLines : stored;
  return new Map([...answers].map(([line, isCorrect]) => [lines.indexOf(line) + 1, isCorrect]));
}

/**
 * Saves the first answer to a question on the platform, so that neither a restart nor another browser can replace it.
 * @param {{ detail: { line: number, correct: boolean } }} event
 */
function recordAnswer({ detail: { line, correct } }) {
  if (!isKept || !firstCounts || bestScore() >= 0) return;
  const [answers, question] = [firstAnswers(), questionLines.indexOf(line) + 1];
  if (answers.has(question)) return;
  const list = [...answers.set(question, correct)].map(([number, isCorrect]) => `q${number}${isCorrect ? "+" : "-"}`);
  if (!set("suspend_data", `first=${list.join("")}`)) hasFailed = true;
  commit();
}

/**
 * Reports a result of the packaged task. If an earlier result counts instead, that one is sent again.
 * @param {{ detail: { kind: string, name?: string | null, points: number, of: number, code: string } }} event
 */
function report({ detail: { kind, name, points, of, code } }) {
  if (!isKept || kind !== unit.dataset.kind || (name ?? "") !== unit.dataset.name) return;
  // An edit may have removed the last questions.
  const first = [...firstAnswers()].filter(([question]) => question <= of).map(([, isCorrect]) => isCorrect);
  const counted = first.length > 0 ? first.filter(Boolean).length : points;
  const score = counted >= of ? 100 : Math.min(99, Math.round((100 * counted) / of));
  const before = bestScore();
  const replaces = firstCounts ? before < 0 : score > before;
  // Without `run`, the next visit starts the task again.
  locate(replaces ? score : before);
  // After a restart, the code may have other answers than those that count.
  if (replaces && counted === points) {
    resultCode = code;
    if (code.length <= LONGEST) set("suspend_data", code);
  }
  sendScore(replaces ? score : before);
}

/**
 * Sends the score that counts, and shows it with its code. Moodle and Open edX confirm values that they may still lose, so the score
 * is sent at each visit and with each result, and the code is shown even after a success.
 * @param {number} score
 */
function sendScore(score) {
  // Not every platform supports these two.
  set("core.score.min", 0);
  set("core.score.max", 100);
  const isAccepted = [set("core.score.raw", score), set("core.lesson_status", score === 100 ? "passed" : "completed")].every(Boolean);
  if (!isAccepted) hasFailed = true;
  commit();
  const code = resultCode || get("suspend_data");
  /** @type {HTMLInputElement} */ (find("#code input")).value = code;
  find("#sent b").textContent = `${score}%`;
  show("#code", code !== "");
  show("#sent", !hasFailed);
  show("#unsent", hasFailed);
  show("#restart", true);
  // The student may have scrolled the platform's page past the top of this frame.
  if (hasFailed) find("header").scrollIntoView({ block: "nearest" });
}

/** Hours, minutes and seconds, as in `0000:05:09`. */
function timeSpent() {
  const seconds = Math.round((Date.now() - begun) / 1000);
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  return [String(hours).padStart(4, "0"), ...[minutes, seconds % 60].map((part) => String(part).padStart(2, "0"))].join(":");
}

/** Begins a visit; `false` if the platform does not want one. */
function begin() {
  if (String(platform.LMSInitialize("")) !== "true") return false;
  begun = Date.now();
  isKept = !["review", "browse"].includes(get("core.lesson_mode"));
  show("#review", !isKept);
  if (!isKept) return true;
  // Without it, platforms may begin anew at the next visit, and forget what was reached.
  set("core.exit", "suspend");
  if (["", "not attempted"].includes(get("core.lesson_status")) && bestScore() < 0) set("core.lesson_status", "incomplete");
  resume();
  show("#first", firstCounts);
  // A restart draws new questions, which would let a student discard a series that began badly.
  show("#restart", !firstCounts || unit.dataset.kind !== "practice");
  if (bestScore() >= 0) sendScore(bestScore());
  else commit();
  return true;
}

function end() {
  if (isKept) {
    set("core.exit", "suspend");
    set("core.session_time", timeSpent());
  }
  platform.LMSFinish("");
}

find("#restart").addEventListener("click", restart);
if (platform && begin()) {
  unit.addEventListener("raft-answer", recordAnswer);
  unit.addEventListener("raft-result", report);
  addEventListener("pagehide", end);
  // Back from the browser's memory, the page is as it was, but its visit is over.
  addEventListener("pageshow", ({ persisted }) => persisted && begin());
} else {
  show("#unreported", true);
}
