// The interpreter that runs a student's program on the page (www/write/programs.js), by itself.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { test } from "node:test";
import { load } from "../../www/write/programs.js";

const WASM = await readFile(createRequire(import.meta.url).resolve("@jitl/quickjs-wasmfile-release-sync/wasm"));
const cluster = await load(WASM);

/** Reads lines and prints the answers of the function `handle`, on one line with what comes before. */
const LOOP = `require("readline").createInterface({ input: process.stdin }).on("line", (line) => console.log(JSON.stringify(handle(JSON.parse(line))))); `;

/** What a program with such a function answers to a line. */
async function answer(program, line = "{}") {
  const programs = await cluster();
  programs.start(1, LOOP + program);
  return programs.ask(1, line).trimEnd();
}

/** Why it does not. */
async function wrong(program) {
  const thrown = await answer(program).then(assert.fail, (error) => error);
  const { kind, message, line } = thrown;
  return { kind, message, line };
}

test("a program gets an event and answers with its actions", async () => {
  assert.equal(await answer("function handle(event) { return { got: event }; }", '{"a":"你好"}'), '{"got":{"a":"你好"}}');
  assert.equal(await answer("const handle = (event) => [event];", "5"), "[5]");
  assert.equal(await answer("async function handle() {}"), "{}");
});

test("each server has a program of its own, which forgets everything when it stops", async () => {
  const programs = await cluster();
  const program = LOOP + "let count = 0; function handle() { count += 1; return count; }";
  for (const server of [1, 2]) programs.start(server, program);
  assert.deepEqual([1, 1, 2].map((server) => programs.ask(server, "{}")), ["1\n", "2\n", "1\n"]);
  programs.stop(1);
  programs.start(1, program);
  assert.deepEqual([1, 2].map((server) => programs.ask(server, "{}")), ["1\n", "2\n"]);
});

test("an error names the line of the program", async () => {
  assert.deepEqual(await wrong("function handle(event) {\n  return event.a.b;\n}"), {
    kind: "thrown", message: "TypeError: cannot read property 'b' of undefined", line: 2,
  });
  const { kind, message, line } = await wrong("function handle(event) {\n  let x = ;\n}");
  assert.deepEqual([kind, line], ["thrown", 2]);
  assert.match(message, /^SyntaxError: /);
  assert.deepEqual(await wrong("function handle() { throw 'no'; }"), { kind: "thrown", message: '"no"', line: undefined });
  assert.match((await wrong("function hande() {}")).message, /handle/);
});

test("what does not end is stopped, and cannot prevent that", async () => {
  const loops = ["for (;;);", "for (;;) { try { for (;;); } catch {} }", "/^(a+)+$/.test('a'.repeat(40) + 'b');"];
  for (const loop of loops) assert.equal((await wrong(`function handle() { ${loop} }`)).kind, "loop", loop);
  assert.equal((await wrong("for (;;);")).kind, "loop");
  assert.match((await wrong("function handle() { return handle(); }")).message, /stack/);
});

test("a program that fills its memory is stopped, and the next cluster has its own", async () => {
  const { kind } = await wrong("function handle() { const all = []; for (;;) all.push('x'.repeat(1e6) + all.length); }");
  assert.equal(kind, "memory");
  assert.equal(await answer("function handle() { return 1; }"), "1");
});

test("there is no clock, no chance, and nothing of the page", async () => {
  for (const [use, said] of [["Date.now()", /^Error: Date cannot be used here: each event has its time/], ["new Date()", /Date/], ["Math.random()", /^Error: Math.random cannot be used here/], ["setTimeout(() => {}, 1)", /"timer"/]]) {
    const { message, line } = await wrong(`function handle() {\n  return ${use};\n}`);
    assert.match(message, said);
    assert.equal(line, 2);
  }
  const names = ["window", "self", "document", "fetch", "postMessage", "WebAssembly", "performance", "print"];
  assert.equal(await answer(`function handle() { return [${names.map((name) => `typeof ${name}`)}].filter((type) => type !== "undefined"); }`), "[]");
});

test("what servers print is kept, the last of it", async () => {
  const programs = await cluster();
  programs.start(1, `${LOOP}function handle(event) { console.error('got', event, undefined); console.warn(new Error('x')); return 1; }`);
  assert.equal(programs.ask(1, '{"a":1}'), "1\n");
  assert.equal(programs.printed(1), "got {a: 1} undefined\nError: x");
  for (let count = 0; count < 1_000; count += 1) programs.ask(1, "{}");
  assert.ok(programs.printed(1).split("\n").length < 1_000);
  assert.throws(() => programs.start(2, "console.error('before'); throw 1;"));
  assert.equal(programs.printed(2), "before");
});

test("a program may read its lines in the ways that Node has for it", async () => {
  const programs = await cluster();
  const data = `let rest = ""; process.stdin.setEncoding("utf8").on("data", (text) => {
    const lines = (rest + text).split("\\n"); rest = lines.pop();
    for (const line of lines) process.stdout.write(line + "!\\n"); });`;
  const later = `require("node:readline").createInterface({ input: process.stdin }).on("line", async (line) => {
    await null; await null; console.log(line + "!"); });`;
  const imported = `import("node:readline").then((readline) => {
    readline.createInterface({ input: process.stdin }).on("line", (line) => console.log(line + "!")); });`;
  const modern = `import { createInterface } from "node:readline";
    createInterface({ input: process.stdin }).on("line", (line) => console.log(line + "!"));`;
  for (const program of [data, later, imported, modern]) {
    programs.start(1, program);
    assert.deepEqual([programs.ask(1, "a"), programs.ask(1, "b")], ["a!\n", "b!\n"]);
  }
  programs.start(1, "let reads = 'nothing';");
  assert.equal(programs.ask(1, "a"), "");
  assert.throws(() => programs.start(1, "require('fs');"), /only readline/);
});

test("the program that one begins with is the same in both languages, but for its comments", async () => {
  const code = async (file) => {
    const text = await readFile(new URL(`../../src/cli/lab/skeleton/${file}`, import.meta.url), "utf8");
    return text.replace(/\s*\/\/.*/g, "");
  };
  assert.equal(await code("my_raft.zh.js"), await code("my_raft.js"));
  const programs = await cluster();
  programs.start(1, await code("my_raft.js"));
  assert.equal(programs.ask(1, '{"event":"start","random":0,"id":1,"peers":[2,3],"disk":{}}'), '{"timer":250}\n');
});
