// The JavaScript skeletons, current and earlier, in the page's interpreter and in a Node process.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { cluster } from "../harness/programs.mjs";

const read = (path) => readFile(new URL(path, import.meta.url), "utf8");
const SKELETON = await read("../../../src/cli/lab/skeleton/my_raft.js");
const CHINESE = await read("../../../src/cli/lab/skeleton/my_raft.zh.js");
const OLD = await read("../../fixtures/programs/old_skeleton.js");
const START = { event: "start", random: 0, id: 1, peers: [2, 3], disk: {} };
const TIMER = { event: "timer", random: 0 };

/** Returns the answers and the prints of a program in the interpreter. */
async function onPage(program, events) {
  const programs = await cluster();
  programs.start(1, program);
  const stdout = events.map((event) => `${programs.ask(1, JSON.stringify(event))}\n`).join("");
  return { stdout, stderr: programs.takePrinted(1) ?? "", status: 0 };
}

/** Returns the answers, the prints and the exit status of a program in Node. */
function inTerminal(program, events, type = "commonjs") {
  const input = events.map((event) => `${JSON.stringify(event)}\n`).join("");
  const { stdout, stderr, status } = spawnSync(process.execPath, [`--input-type=${type}`, "-e", program], { input, encoding: "utf8" });
  return { stdout, stderr, status };
}

/** Replaces the method `timer` of a program, and returns the result and the method's line. */
function withTimer(program, method) {
  const [before, after] = program.split(/^  timer\(event\) \{[^]*?^  \}/m);
  return [before + method + after, before.split("\n").length];
}

test("console.log prints in the skeleton, on the page as in a terminal", async () => {
  for (const [skeleton, type] of [[SKELETON, "commonjs"], [`${CHINESE}export {};`, "module"]]) {
    const [program] = withTimer(skeleton.replace("class Server", "const { info } = console;\nconsole.log('top');\n$&"), `timer() {
      console.log("S%d", this.id, new Set([1])); info("{}"); console.debug(); console.dir("x"); return { term: 1 }; }`);
    const expected = { stdout: '{"timer":250}\n{"term":1}\n', stderr: "top\nS1 Set(1) { 1 }\n{}\n\n'x'\n", status: 0 };
    assert.deepEqual(await onPage(program, [START, TIMER]), expected);
    assert.deepEqual(inTerminal(program, [START, TIMER], type), expected);
  }
});

test("a program from the earlier skeleton still answers through console.log", async () => {
  const vote = { event: "reply", from: 2, rpc: "RequestVote", args: { term: 1 }, reply: { term: 1, voteGranted: true } };
  const events = [START, TIMER, vote, vote];
  const result = await onPage(OLD, events);
  assert.deepEqual(result, inTerminal(OLD, events));
  assert.deepEqual(result.stdout.trim().split("\n").map((line) => JSON.parse(line).leader), [undefined, false, true, undefined]);
  assert.equal(result.stderr, "votes Set(2) { 1, 2 }\n");
  const [program, line] = withTimer(OLD, "timer(event) {\nconsole.log(JSON.stringify(event));\nreturn {}; }");
  await assert.rejects(onPage(program, events), { kind: "lines", line: line + 1 });
});

test("a handler that returns no object is named with its line", async () => {
  const mistakes = [
    ["timer() {\nif (false) return {};\n}", "nothing", "", 0],
    ["async timer() {\nreturn {};\n}", "promise", "", 0],
    ["async timer() {\nawait 0;\n}", "promise", "", 0],
    ["timer = async () => ({});", "promise", "", 0],
    ["timer() { // return 2\nif (false) return {};\nreturn 1;\n}", "value", "1", 2],
    ["timer() {\nreturn null;\n}", "value", "null", 1],
    ["timer() {\nreturn '{}';\n}", "value", "'{}'", 1],
    ["timer() {\nreturn [{ to: 2 }];\n}", "value", "[ [Object] ]", 1],
    // Either `return` could be the one.
    ["timer() {\nif (false) return 1;\nreturn true;\n}", "value", "true", 0],
  ];
  for (const skeleton of [SKELETON, OLD, `${CHINESE}export {};`]) {
    for (const [method, kind, message, offset] of mistakes) {
      const [program, line] = withTimer(skeleton, method);
      await assert.rejects(onPage(program, [START, TIMER]), { kind, message, line: line + offset, handler: "timer" }, method);
    }
  }
});

test("a terminal names a handler that returns no object", () => {
  for (const [method, returned] of [["timer() {}", "nothing"], ["async timer() {}", "a Promise (remove async)"], ["timer() { return 1; }", "1"]]) {
    assert.deepEqual(inTerminal(withTimer(SKELETON, method)[0], [START, TIMER]), {
      stdout: '{"timer":250}\n', stderr: `timer() returned ${returned}, but must return an object.\n`, status: 1,
    });
  }
});

test("the skeletons differ only in their comments and messages", () => {
  const code = (text) => text.replace(/\s*\/\/.*|`.*`|(?<=Promise \? )".*"/g, "");
  assert.equal(code(CHINESE), code(SKELETON));
});
