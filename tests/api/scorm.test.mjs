// A SCORM package and the code of a result: made by the command, played in a browser beside a mock of a learning platform, and checked.

import assert from "node:assert/strict";
import * as fs from "node:fs/promises";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { openPage } from "../page/harness/open.mjs";
import { PLATFORM } from "../page/harness/platform.mjs";
import { soon } from "../page/harness/soon.mjs";
import { starter } from "./command.mjs";
import { installed } from "./install.mjs";
import { checkResult, thrown } from "./package.mjs";
import { unzip } from "./unzip.mjs";

const QUIZ = `raftglass servers=3 noop=off election-timeout=60..60s heartbeat=60s
elect S1
wait 30ms
? Next, a client sends S1 a command. Will S1 commit it?
answer "No" when S1 commit 0
answer "Yes" when S1 commit 1
propose S1 "set x 5"
wait 40ms
`;

const { folder } = await installed();
const raftglass = starter([process.execPath, join(folder, "node_modules/raftglass/cli.js")], folder);
await fs.writeFile(join(folder, "quiz.raft"), QUIZ);

async function run(...words) {
  const { printed, ended } = raftglass(words);
  return { status: await ended, ...printed };
}

/** Packs a lesson, and unpacks it as a platform does. */
async function unpacked(name, ...options) {
  const { status, output, errors } = await run("scorm", name, "-o", "unit.zip", ...options);
  assert.equal(status, 0, output + errors);
  const files = unzip(await fs.readFile(join(folder, "unit.zip")));
  const place = await fs.mkdtemp(join(folder, "unit-"));
  for (const [file, bytes] of files) {
    await fs.mkdir(dirname(join(place, file)), { recursive: true });
    await fs.writeFile(join(place, file), bytes);
  }
  return { files, place };
}

test("the platform gets the mark of a lesson, and its code can be checked", async (t) => {
  const { files, place } = await unpacked("quiz.raft");
  const manifest = String(files.get("imsmanifest.xml"));
  assert.match(manifest, /<schemaversion>1\.2<\/schemaversion>/);
  for (const [, file] of manifest.matchAll(/href="([^"]+)"/g)) assert.ok(files.has(file), file);
  await fs.writeFile(join(place, "platform.js"), PLATFORM);
  await fs.writeFile(join(place, "platform.html"), '<!doctype html><link rel="icon" href="data:,"><script src="platform.js"></script><iframe src="start.html" width="1000" height="700"></iframe>');
  const { page } = await openPage(t, { folder: place, query: "platform.html", policy: { "frame-src": "'self'" }, ready: null, realTime: true });
  const cluster = page.frameLocator("iframe").frameLocator("iframe");
  await cluster.getByRole("button", { name: "Yes", exact: true }).click({ timeout: 60_000 });
  const said = () => page.evaluate(() => window.said);
  await soon(async () => (await said())["core.score.raw"], "100");
  const kept = await said();
  assert.equal(kept["core.lesson_status"], "passed");
  assert.match(kept.suspend_data, /^answers=2-\d{10}$/);
  assert.match(String(files.get("start.html")), /data-question-lines="4"/);
  assert.match(thrown(() => checkResult(QUIZ.replace("wait 40ms", "wait 1ms"), kept.suspend_data)).message, /another answer key/);
  await page.evaluate(() => document.querySelector("iframe").remove());
  await soon(async () => (await said()).calls.at(-1), "finish");
  assert.match((await said())["core.session_time"], /^\d{4}:\d\d:\d\d$/);

  assert.deepEqual(checkResult(QUIZ, kept.suspend_data), { points: 1, of: 1, actions: null });
  assert.equal((await run("result", "quiz.raft", "answers=2")).status, 0);
  const wrong = await run("result", "quiz.raft", "answers=1");
  assert.deepEqual([wrong.status, wrong.output], [1, "quiz.raft: code 1: failed: 0 of 1 questions answered correctly\n"]);
  assert.equal(thrown(() => checkResult(QUIZ, "answers=2.2")).name, "ResultError");
  assert.deepEqual(checkResult("figure-8", "answers=figure-8-2.2.2-2724"), { points: 3, of: 3, actions: null });
  assert.match(thrown(() => checkResult("crashes", "answers=figure-8-2.2.2-2724")).message, /belongs to the lesson figure-8/);
});

test("lessons and challenges of the page are packed by their names, and what gives no mark is refused", async () => {
  const { files } = await unpacked("figure-8");
  assert.match(String(files.get("start.html")), /script-url="lessons\/figure-8\.txt"/);
  assert.match(String(files.get("imsmanifest.xml")), /<manifest identifier="raftglass-figure-8"/);
  // Open edX finds a file by its last name only, and other lessons are not what is marked.
  const scripts = [...files.keys()].filter((name) => /^(lessons|challenges)\/|\.raft$/.test(name));
  assert.deepEqual(scripts.sort(), ["lessons/figure-8-zh.txt", "lessons/figure-8.txt"]);
  assert.deepEqual([...files.keys()].filter((name) => /raftglass\.html|single_file/.test(name)), []);
  const names = [...files.keys()].map((name) => name.split("/").at(-1));
  assert.deepEqual(names, [...new Set(names)]);
  assert.ok(files.has("index.html"));
  assert.match(String(files.get("start.html")), /Sent result:.*Result code <input/s);
  assert.doesNotMatch(String(files.get("start.html")), /\{[\w-]+\}|saved/i);
  await fs.writeFile(join(folder, "plain.raft"), "raftglass servers=3\nelect S1\n");
  const refused = await run("scorm", "plain.raft");
  assert.equal(refused.status, 2);
  assert.match(refused.errors, /: error: nothing to grade/);
});

test("exam questions are packed, too, and their code is checked by making them again", async () => {
  const { files } = await unpacked("practice=elected*5");
  assert.match(String(files.get("start.html")), /script-url="practice:elected\*5" data-kind="practice" data-name="elected\*5" title="Practice: Who can be elected\?"/);
  const code = "practice=applied-1-5:4000,elected-2-71~1";
  const { points, of } = checkResult("practice", code);
  assert.deepEqual([points, of], [0, 2]);
  const checked = await run("result", "practice", code);
  assert.deepEqual([checked.status, checked.output], [1, "practice: code 1: failed: 0 of 2 questions answered correctly (applied-1-5, elected-2-71)\n"]);
  assert.equal(thrown(() => checkResult("practice", "practice=elected-2-71~9")).name, "ResultError");
  assert.equal((await run("result", "practice", "answers=2")).status, 2);
});

test("--first-result is written into the launch page, and refused for a challenge", async () => {
  const counts = async (...options) => /data-counts="(\w+)"/.exec((await unpacked("figure-8", ...options)).files.get("start.html"))[1];
  assert.deepEqual([await counts(), await counts("--first-result")], ["best", "first"]);
  const refused = await run("scorm", "--first-result", "elect-s3");
  assert.equal(refused.status, 2);
  assert.match(refused.errors, /only one result/);
});

test("a doubtful key and a failing line get warnings, and the lesson is still packed", async () => {
  await fs.writeFile(join(folder, "flipped.raft"), `${QUIZ.replace("propose", "> Watch.\npropose")}expect S2 leader\n`);
  const { status, errors } = await run("scorm", "flipped.raft");
  assert.equal(status, 0);
  assert.match(errors, /^flipped\.raft:4: warning: The key is “No”, .* line 7\..*\nflipped\.raft:10: warning: Expected: S2 leader/);
  assert.equal((await run("scorm", "quiz.raft")).errors, "");
});

test("a second package replaces the first", async () => {
  const [first, second] = [await unpacked("quiz.raft"), await unpacked("figure-8")];
  assert.notDeepEqual(second.files.get("imsmanifest.xml"), first.files.get("imsmanifest.xml"));
});
