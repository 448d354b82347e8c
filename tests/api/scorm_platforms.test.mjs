// What the page in a SCORM package tells learning platforms that differ, in Node beside mocks of them.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { createContext, runInContext } from "node:vm";

const SPEAKER = readFileSync(new URL("../../www/scorm/scorm.js", import.meta.url), "utf8");

/** A platform with one record for a student. It keeps what was reached only if the visit before was suspended. */
class Platform {
  record = {};
  isOpen = false;
  /** What `LMSCommit` says. */
  commits = "true";

  constructor(record = {}) {
    Object.assign(this.record, record);
  }

  LMSInitialize() {
    if (this.record["cmi.core.exit"] !== "suspend" && this.visited) this.record = {};
    [this.isOpen, this.visited] = [true, true];
    return "true";
  }

  LMSGetValue(name) {
    return this.record[name] ?? "";
  }

  LMSSetValue(name, value) {
    if (this.isOpen) this.record[name] = value;
    return String(this.isOpen);
  }

  LMSCommit() {
    return this.commits;
  }

  LMSFinish() {
    this.isOpen = false;
    return "true";
  }
}

/** Open edX answers nothing when it is asked for the status or the score, and keeps what it was told last. */
class Forgetful extends Platform {
  LMSGetValue(name) {
    return /lesson_status|score/.test(name) ? "" : super.LMSGetValue(name);
  }
}

/** Moodle sends only changed values, marks them as sent before the request, and reports success without a connection. */
class Moodle extends Platform {
  server = {};
  sent = {};
  /** "up", "offline", "503", or "unreachable", which neither Moodle nor the browser reports. */
  network = "up";

  LMSInitialize() {
    [this.record, this.sent, this.isOpen] = [{ ...this.server }, { ...this.server }, true];
    return "true";
  }

  LMSCommit() {
    const changed = Object.entries(this.record).filter(([name, value]) => this.sent[name] !== value);
    this.sent = { ...this.record };
    if (this.network === "up") Object.assign(this.server, Object.fromEntries(changed));
    return String(this.network !== "503");
  }

  LMSFinish() {
    this.LMSCommit();
    return super.LMSFinish();
  }
}

/** Opens the page of the lesson `figure-8` beside a platform: what it shows, and what happens to it. */
function visit(platform, options = {}) {
  const [shown, listeners] = [{}, {}];
  const dataset = { kind: "lesson", name: "figure-8", counts: "best", questionLines: "4 14 20", ...options };
  const addEventListener = (name, listener) => (listeners[name] = listener);
  const element = (selector) => (shown[selector] ??= { dataset, id: "", hidden: true, value: "", scrollIntoView() {}, setAttribute() {}, addEventListener });
  const window = { API: platform, opener: null };
  Object.assign(window, { parent: window, top: window });
  const document = { querySelector: element };
  const navigator = { get onLine() { return platform.network !== "offline"; } };
  runInContext(SPEAKER, createContext({ window, document, navigator, addEventListener }));
  return {
    shown: (selector) => !element(selector).hidden,
    code: () => element("#code input").value,
    /** The name of the saved run. */
    run: () => element("raft-glass").id,
    finish: (points, code = "answers=1", what = dataset) => listeners["raft-result"]({ detail: { ...what, points, of: 3, code } }),
    answer: (line, correct) => listeners["raft-answer"]({ detail: { line, correct } }),
    restart: () => listeners.click(),
    leave: () => listeners.pagehide({ persisted: true }),
    comeBack: () => listeners.pageshow({ persisted: true }),
  };
}

const reached = ({ record }) => [record["cmi.core.lesson_status"], record["cmi.core.score.raw"]];

test("a pass stays when the lesson is opened again, and after a worse result", () => {
  const platform = new Platform();
  const first = visit(platform);
  first.finish(3);
  first.leave();
  const second = visit(platform);
  assert.deepEqual(reached(platform), ["passed", "100"]);
  second.finish(1);
  assert.deepEqual(reached(platform), ["passed", "100"]);
});

test("only what was set counts: no other lesson, no script of a student's own", () => {
  const platform = new Platform();
  const page = visit(platform);
  for (const other of [{ kind: "lesson", name: "one-entry" }, { kind: "lesson", name: null }, { kind: "challenge", name: "figure-8" }]) {
    page.finish(3, "answers=1", other);
    assert.deepEqual(reached(platform), ["incomplete", undefined]);
  }
  page.finish(1);
  assert.deepEqual(reached(platform), ["completed", "33"]);
});

test("where status and score cannot be asked for, the best result stays all the same", () => {
  const platform = new Forgetful();
  const first = visit(platform);
  first.finish(3);
  first.leave();
  visit(platform).finish(1);
  assert.deepEqual(reached(platform), ["passed", "100"]);
});

test("an unfinished lesson goes on in the run of the same student, and a finished one begins anew", () => {
  const [anna, ben] = [new Forgetful(), new Forgetful()];
  const first = visit(anna);
  first.leave();
  first.comeBack();
  const run = first.run();
  assert.match(run, /^[a-z0-9]{5,40}$/);
  assert.notEqual(visit(ben).run(), run);
  const second = visit(anna);
  assert.equal(second.run(), run);
  second.finish(1);
  const third = visit(anna);
  assert.notEqual(third.run(), run);
  third.finish(0);
  assert.notEqual(visit(anna).run(), third.run());
  assert.deepEqual(reached(anna), ["completed", "33"]);
});

for (const network of ["offline", "503"]) {
  test(`a result that Moodle has lost keeps its warning and code until the next visit saves it: ${network}`, () => {
    const moodle = new Moodle();
    const page = visit(moodle);
    const state = (of) => [of.shown("#sent"), of.shown("#unsent"), moodle.server["cmi.core.score.raw"]];
    moodle.network = network;
    page.finish(3, "answers=2.1");
    assert.deepEqual([...state(page), page.code()], [false, true, undefined, "answers=2.1"]);
    moodle.network = "up";
    page.restart();
    page.finish(3, "answers=2.1");
    assert.deepEqual([...state(page), page.code()], [false, true, undefined, "answers=2.1"]);
    page.leave();
    assert.deepEqual(state(visit(moodle)), [true, false, "100"]);
  });
}

test("the code is shown although Moodle reports success, because it may have lost the result", () => {
  const moodle = new Moodle();
  const page = visit(moodle);
  assert.equal(page.shown("#code"), false);
  moodle.network = "unreachable";
  page.finish(3, "answers=2.1");
  assert.deepEqual([moodle.server["cmi.core.score.raw"], page.shown("#code"), page.code()], [undefined, true, "answers=2.1"]);
});

test("the next visit shows the code of the result that counts", () => {
  const platform = new Platform();
  visit(platform).finish(2, "answers=2.2.1");
  const page = visit(platform);
  assert.deepEqual([page.shown("#sent"), page.shown("#code"), page.code()], [true, true, "answers=2.2.1"]);
});

test("a first answer that was not saved leads to the warning with the result", () => {
  const moodle = new Moodle();
  const page = visit(moodle, { counts: "first" });
  moodle.network = "offline";
  page.answer(4, true);
  moodle.network = "up";
  page.finish(1);
  assert.deepEqual([page.shown("#sent"), page.shown("#unsent")], [false, true]);
});

test("a page that comes back from the browser's memory reports again", () => {
  const platform = new Platform();
  const page = visit(platform);
  page.leave();
  page.comeBack();
  page.finish(3);
  assert.deepEqual(reached(platform), ["passed", "100"]);
  assert.equal(page.shown("#unsent"), false);
});

for (const first of ["", "0"]) {
  test(`a student without a point is completed where scores begin with "${first}"`, () => {
    const platform = new Platform({ "cmi.core.score.raw": first });
    visit(platform).finish(0);
    assert.deepEqual(reached(platform), ["completed", "0"]);
  });
}

test("a review saves nothing, and says so", () => {
  const record = { "cmi.core.lesson_mode": "review", "cmi.core.lesson_status": "completed", "cmi.core.score.raw": "33" };
  const platform = new Platform(record);
  const page = visit(platform);
  page.finish(3);
  page.leave();
  assert.deepEqual([platform.record, page.shown("#review"), page.run()], [record, true, ""]);
});

test("a score that the platform has confirmed and lost is sent again, at the next visit and with a worse result", () => {
  const platform = new Forgetful();
  const lose = () => ["cmi.core.lesson_status", "cmi.core.score.raw"].forEach((name) => delete platform.record[name]);
  visit(platform).finish(2);
  lose();
  const page = visit(platform);
  assert.deepEqual(reached(platform), ["completed", "67"]);
  lose();
  page.finish(1);
  assert.deepEqual(reached(platform), ["completed", "67"]);
});

test("the warning shows the code of the result that counts", () => {
  const platform = new Platform();
  const page = visit(platform);
  platform.commits = "false";
  page.finish(2, "answers=2.2.1");
  page.finish(1, "answers=2.1.1");
  assert.deepEqual([page.shown("#unsent"), page.shown("#sent"), page.code()], [true, false, "answers=2.2.1"]);
});

test("Start again opens a new run, which the next visit continues", () => {
  const platform = new Forgetful();
  const page = visit(platform);
  const run = page.run();
  page.restart();
  assert.notEqual(page.run(), run);
  assert.equal(visit(platform).run(), page.run());
});

test("without a platform, the page warns and can still start again", () => {
  const page = visit(undefined);
  page.restart();
  assert.deepEqual([page.shown("#unreported"), page.run() === ""], [true, false]);
});

for (const Kind of [Platform, Forgetful]) {
  test(`with --first-result, the first answers count after a restart and in another browser: ${Kind.name}`, () => {
    const platform = new Kind();
    const first = visit(platform, { counts: "first" });
    assert.equal(first.shown("#first"), true);
    first.answer(4, false);
    first.restart();
    first.answer(4, true);
    first.answer(14, false);
    const second = visit(platform, { counts: "first" });
    for (const line of [4, 14, 20]) second.answer(line, true);
    second.finish(3, "answers=2.2.2");
    assert.deepEqual([...reached(platform), platform.record["cmi.suspend_data"]], ["completed", "33", "first=q1-q2-q3+"]);
    assert.equal(second.code(), "first=q1-q2-q3+");
    second.finish(3);
    visit(platform, { counts: "first" }).finish(3);
    assert.deepEqual(reached(platform), ["completed", "33"]);
  });
}

test("with --first-result, questions cannot start again before the first result, which stays", () => {
  const platform = new Platform();
  const page = visit(platform, { kind: "practice", counts: "first" });
  assert.equal(page.shown("#restart"), false);
  page.finish(0, "practice=first");
  assert.equal(page.shown("#restart"), true);
  page.finish(3, "practice=second");
  assert.deepEqual([...reached(platform), platform.record["cmi.suspend_data"]], ["completed", "0", "practice=first"]);
});

test("with --first-result, an edit that moves the lines neither doubles nor replaces an answer", () => {
  const platform = new Platform();
  const first = visit(platform, { counts: "first" });
  first.answer(4, true);
  first.answer(14, false);
  const second = visit(platform, { counts: "first", questionLines: "5 15 21" });
  for (const line of [5, 15, 21]) second.answer(line, true);
  second.finish(3);
  assert.deepEqual(reached(platform), ["completed", "67"]);
});

const released = JSON.parse(readFileSync(new URL("../released/first_answers.json", import.meta.url), "utf8"));
for (const { stored, questionLines, score } of released) {
  test(`with --first-result, the stored answers ${stored} count for questions on the lines ${questionLines}`, () => {
    const platform = new Platform({ "cmi.suspend_data": stored });
    const page = visit(platform, { counts: "first", questionLines });
    for (const line of questionLines.split(" ")) page.answer(Number(line), true);
    page.finish(3);
    assert.deepEqual(reached(platform), ["completed", score]);
  });
}
