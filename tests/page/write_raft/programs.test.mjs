// The interpreter that runs a student's program on the page (www/write_raft/programs.js), by itself.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { cluster } from "../harness/programs.mjs";

/** Reads lines and prints the answers of the function `handle`, on one line with what comes before. */
const LOOP = `require("readline").createInterface({ input: process.stdin }).on("line", (line) => console.log(JSON.stringify(handle(JSON.parse(line))))); `;

/** What a program with such a function answers to a line. */
async function answer(program, line = "{}") {
  const programs = await cluster();
  programs.start(1, LOOP + program);
  return programs.ask(1, line);
}

/** Why it does not. */
async function wrong(program) {
  const thrown = await answer(program).then(assert.fail, (error) => error);
  const { kind, message, line } = thrown;
  return { kind, message, line };
}

test("a program gets an event and answers with its actions", async () => {
  assert.equal(await answer("function handle(event) { return { got: event }; }", '{"a":"你好"}'), '{"got":{"a":"你好"}}');
  assert.equal(await answer("const handle = (event) => ({ list: [event] });", "5"), '{"list":[5]}');
  assert.equal(await answer("const handle = () => ({});"), "{}");
});

test("each server has a program of its own, which forgets everything when it stops", async () => {
  const programs = await cluster();
  const program = LOOP + "let count = 0; function handle() { count += 1; return { count }; }";
  for (const server of [1, 2]) programs.start(server, program);
  assert.deepEqual([1, 1, 2].map((server) => JSON.parse(programs.ask(server, "{}")).count), [1, 2, 1]);
  programs.stop(1);
  programs.start(1, program);
  assert.deepEqual([1, 2].map((server) => JSON.parse(programs.ask(server, "{}")).count), [1, 2]);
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
  const loops = ["for (;;);", "for (;;) { try { for (;;); } catch {} }", "/^(a+)+$/.test('a'.repeat(40) + 'b');",
    "const again = () => Promise.resolve().then(again).catch(again); again(); return {};"];
  for (const loop of loops) assert.equal((await wrong(`function handle() { ${loop} }`)).kind, "loop", loop);
  assert.equal((await wrong("for (;;);")).kind, "loop");
  assert.match((await wrong("function handle() { return handle(); }")).message, /stack/);
});

test("a slow machine's time to set up the interpreter does not count against the program", async (t) => {
  const source = await readFile(new URL("../../fixtures/programs/raft.js", import.meta.url), "utf8");
  const programs = await cluster();
  let now = 0;
  t.mock.method(performance, "now", () => (now += 1_000));
  programs.start(1, source);
  const start = { event: "start", time: 0, random: 0.2, id: 1, peers: [2, 3], disk: {} };
  assert.equal(JSON.parse(programs.ask(1, JSON.stringify(start))).timer, 300);
});

test("a program that fills its memory is stopped, and the next cluster has its own", async () => {
  const { kind } = await wrong("function handle() { const all = []; for (;;) all.push('x'.repeat(1e6) + all.length); }");
  assert.equal(kind, "memory");
  assert.equal(await answer("function handle() { return {}; }"), "{}");
});

test("there is no clock, no chance, and nothing of the page", async () => {
  const uses = [
    ["Date.now()", "clock", "Date"], ["new Date()", "clock", "Date"], ["setTimeout(() => {}, 1)", "clock", "setTimeout"],
    ["Math.random()", "random", "Math.random"], ["require('fs')", "module", "fs"], ["process.exit(1)", "exit", "process.exit"],
  ];
  for (const [use, kind, message] of uses) {
    assert.deepEqual(await wrong(`function handle() {\n  return ${use};\n}`), { kind, message, line: 2 });
  }
  const names = ["window", "self", "document", "fetch", "postMessage", "WebAssembly", "performance", "print"];
  assert.equal(await answer(`function handle() { return { ...[${names.map((name) => `typeof ${name}`)}].filter((type) => type !== "undefined") }; }`), "{}");
});

test("what servers print is kept, the last of it", async () => {
  const programs = await cluster();
  programs.start(1, `${LOOP}function handle(event) { console.error('got', event, undefined); console.warn(new Error('x')); return {}; }`);
  assert.equal(programs.ask(1, '{"a":1}'), "{}");
  assert.match(programs.printed(1), /^got { a: 1 } undefined\nError: x\n +at handle \(my_raft.js:1:/);
  for (let count = 0; count < 1_000; count += 1) programs.ask(1, "{}");
  assert.ok(programs.printed(1).split("\n").length < 1_000);
  assert.throws(() => programs.start(2, "console.error('before'); throw 1;"));
  assert.equal(programs.printed(2), "before");
});

test("the prints of each event can be taken once, and a cut is marked", async () => {
  const programs = await cluster("CUT");
  const program = `${LOOP}function handle({ times, size }) { while (times--) console.error("x".repeat(size)); return {}; }`;
  const printedBy = (times, size) => {
    programs.ask(1, JSON.stringify({ times, size }));
    return programs.takePrinted(1);
  };
  programs.start(1, program);
  assert.deepEqual([printedBy(2, 1), programs.takePrinted(1), printedBy(0, 1)], ["x\nx\n", undefined, undefined]);
  assert.equal(printedBy(1, 1e6), `${"x".repeat(3_000)}\nCUT\n`);
  assert.equal(printedBy(751, 3), `${"xxx\n".repeat(750)}CUT\n`);
  assert.equal(printedBy(1, 2), "xx\n");
  const all = Array.from({ length: 400 }, () => printedBy(1, 2_999));
  assert.ok(all.join("").length < 1_001_000);
  assert.deepEqual([all.at(-1), printedBy(1, 5), printedBy(0, 1)], ["CUT\n", "CUT\n", undefined]);
  assert.match(programs.printed(1), /x…\nxxxxx$/, "an error report still has the last lines");
  programs.start(1, program);
  assert.equal(printedBy(1, 1), "x\n");
});

test("a program may read its lines in the ways that Node has for it", async () => {
  const programs = await cluster();
  const echo = "console.log(JSON.stringify({ line }))";
  const lines = "createInterface({ input: process.stdin })";
  const ways = [
    `let rest = ""; process.stdin.setEncoding("utf8").on("data", (text) => {
      const lines = (rest + text).split("\\n"); rest = lines.pop();
      for (const line of lines) process.stdout.write(JSON.stringify({ line }) + "\\n"); });`,
    `require("node:readline").${lines}.on("line", async (line) => { await null; await null; ${echo}; });`,
    `import("node:readline").then((readline) => { readline.${lines}.on("line", (line) => ${echo}); });`,
    `import { createInterface } from "node:readline";\n${lines}.on("line", (line) => ${echo});`,
    `async function main() { for await (const line of require("readline").${lines}) ${echo}; }\nmain();`,
    `import*as readline from "node:readline/promises";\nfor await (const line of readline.${lines}) ${echo};`,
    `import { stdin } from "node:process";\nfor await (const chunk of stdin) { const line = chunk.toString().trim(); ${echo}; }`,
    `const { createInterface } = await import("node:readline");\nfor await (const line of ${lines}) ${echo};`,
    `#!/usr/bin/env node\n/*\nimport nothing */ with ({}) require("readline").${lines}.on("line", (line) => queueMicrotask(() => ${echo}));`,
  ];
  for (const program of ways) {
    for (const server of [1, 2, 1]) {
      programs.start(server, program);
      assert.deepEqual([programs.ask(server, "a"), programs.ask(server, "b")], ['{"line":"a"}', '{"line":"b"}'], program);
    }
  }
  programs.start(1, "let reads = 'nothing';");
  assert.throws(() => programs.ask(1, "a"), { kind: "silent" });
  assert.throws(() => programs.start(1, "import fs from 'node:fs';"), { kind: "module", message: "node:fs" });
});

test("an unhandled rejection is reported with its line", async () => {
  const failure = { kind: "thrown", message: "TypeError: cannot read property 'a' of null", line: 2 };
  const inHandler = [
    "async function f() {\nnull.a; } f();", "(async () => { await 1;\nnull.a; })();", "(async x => {\nx.a; })(null);",
    "class A { async f(x = (1)) { '}'; /}/; `}`; // }\nnull.a; } } new A().f();", "queueMicrotask(() =>\nnull.a);",
    "const f = async x => async () => [x, 1].map(\nnull.a) // f\nf().then((g) => { g(); })\n", "const f = async () =>\nnull.a, g = 1; f();",
    "Promise.resolve().then(() =>\nnull.a).finally(() => {});", "new Promise(() =>\nnull.a);", "Promise.all([(async () =>\nnull.a)()]);",
  ];
  for (const code of inHandler) assert.deepEqual(await wrong(`function handle() { ${code} return {}; }`), failure, code);
  const loop = "for await (const line of process.stdin)\nnull.a;";
  const whole = [
    loop, `async function main() { ${loop} } main(); export {};`, "import('node:readline').then(() =>\nnull.a);",
    "process.stdin.on('data', async () =>\nnull.a);",
  ];
  const programs = await cluster();
  for (const program of whole) {
    assert.throws(() => { programs.start(1, program); programs.ask(1, "{}"); }, failure, program);
  }
});

test("a handled rejection is no error, and async functions work as usual", async () => {
  const programs = await cluster();
  programs.start(1, `class Base { name() { return "base"; } }
    class A extends Base { x = 1; async get(y) { return [super.name(), this.x, await same(y), arguments.length]; } }
    async function same(y) { var y = y ?? 0; return y; }
    async function fail() { throw new Error("x"); }
    const object = { async: 1, text: "async () => { }" };
    process.stdin.on("data", async () => {
      const late = fail();
      await 0;
      try { await late; } catch {}
      await Promise.allSettled([fail(), Promise.reject(1)]);
      const caught = await fail().then(() => 0).catch((error) => error.message);
      console.log(JSON.stringify({ caught, got: await new A().get(2), ...object, isPromise: late instanceof Promise }));
    });`);
  assert.deepEqual(JSON.parse(programs.ask(1, "")), { caught: "x", got: ["base", 1, 2, 1], async: 1, text: "async () => { }", isPromise: true });
});

test("output that is no answer is reported, also from a loop of the student's own", async () => {
  assert.deepEqual(await wrong("function handle() {\nconsole.log('x'); return {}; }"), { kind: "lines", message: "", line: 2 });
  assert.deepEqual(await wrong("\nconsole.log('x'); function handle() { return {}; }"), { kind: "lines", message: "", line: 2 });
  assert.deepEqual(await wrong("function handle() {}"), { kind: "nothing", message: "", line: 1 });
  assert.deepEqual(await wrong("async function handle() { return {}; }"), { kind: "promise", message: "", line: 1 });
  assert.deepEqual(await wrong("function handle() { return [1]; }"), { kind: "text", message: "[1]", line: 1 });
  const programs = await cluster();
  programs.start(1, "process.stdin.on('data', () => console.log({ timer: 1 }));");
  assert.throws(() => programs.ask(1, "{}"), { kind: "text", message: "{ timer: 1 }" });
  const outputs = [
    ["console.log(JSON.stringify({}) + '}')", "text"], ["console.log(JSON.stringify({ a: 1 }, null, 2))", "lines"],
    ["console.log(JSON.stringify({})); queueMicrotask(() => console.log('late'))", "lines"],
  ];
  for (const [code, kind] of outputs) {
    programs.start(1, `process.stdin.on("data", () => { ${code}; });`);
    assert.throws(() => programs.ask(1, "{}"), { kind }, code);
  }
});
