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

/** It may have opened a window of its own, too. Null without a platform, in which case no function below is called. */
const platform = /** @type {ScormApi} */ (apiAbove(window) ?? apiAbove(window.top?.opener ?? null));
let begun = 0;
/** Whether the platform keeps what it is told: it does not while somebody looks at a finished attempt again. */
let isKept = false;
/** Whether the platform has refused the last result. */
let isUnsaved = false;
/** What is marked: other lessons, and scripts that a student writes, can be opened here, too. */
const unit = /** @type {RaftGlassElement | null} */ (document.querySelector("raft-glass"));

/** @param {string} name */
const get = (name) => String(platform.LMSGetValue(`cmi.${name}`));
/** Whether the platform has taken a value. @param {string} name @param {string | number} value */
const set = (name, value) => String(platform.LMSSetValue(`cmi.${name}`, String(value))) === "true";
const commit = () => String(platform.LMSCommit("")) === "true";

/** @param {string} selector @param {boolean} isShown */
function show(selector, isShown) {
  const element = /** @type {HTMLElement | null} */ (document.querySelector(selector));
  if (element) element.hidden = !isShown;
}

/**
 * The lesson's location, as in `best=66 run=k3x9`. Open edX gives it back, but neither status nor score.
 * @param {"best" | "run"} name
 */
const located = (name) => new RegExp(`\\b${name}=([a-z0-9]+)`).exec(get("core.lesson_location"))?.[1];

/** The best score so far; -1 before the first. */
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
  if (!unit || unit.id) return;
  unit.id = located("run") ?? Math.random().toString(36).slice(2);
  unit.setAttribute("persist", "named");
  locate(bestScore(), unit.id);
}

/** @param {number} best @param {string} [run] */
function locate(best, run) {
  const words = [best >= 0 ? `best=${best}` : "", run ? `run=${run}` : ""];
  set("core.lesson_location", words.join(" ").trim());
}

/**
 * The best result of what is marked counts.
 * @param {{ detail: { kind: string, name?: string | null, points: number, of: number, code: string } }} event
 */
function report({ detail: { kind, name, points, of, code } }) {
  if (!isKept || kind !== unit?.dataset.kind || (name ?? "") !== unit.dataset.name) return;
  const score = Math.round((100 * points) / of);
  const best = bestScore();
  // What is finished begins anew at the next visit.
  locate(Math.max(score, best));
  if (!isUnsaved && best >= score) {
    commit();
    return;
  }
  // Not every platform has these three.
  set("core.score.min", 0);
  set("core.score.max", 100);
  if (code.length <= LONGEST) set("suspend_data", code);
  const isTaken = [set("core.score.raw", score), set("core.lesson_status", points === of ? "passed" : "completed"), commit()];
  const field = /** @type {HTMLInputElement | null} */ (document.querySelector("#unsaved input"));
  if (field) field.value = code;
  isUnsaved = isTaken.includes(false);
  show("#unsaved", isUnsaved);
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
  commit();
  return true;
}

function end() {
  if (isKept) {
    set("core.exit", "suspend");
    set("core.session_time", timeSpent());
  }
  platform.LMSFinish("");
}

if (platform && begin()) {
  document.querySelector("[role=status]")?.remove();
  unit?.addEventListener("raft-result", report);
  addEventListener("pagehide", end);
  // Back from the browser's memory, the page is as it was, but its visit is over.
  addEventListener("pageshow", ({ persisted }) => persisted && begin());
}
