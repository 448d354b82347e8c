// Compares the interpreter's `console` and `structuredClone` with Node's.

import assert from "node:assert/strict";
import { Console } from "node:console";
import { Writable } from "node:stream";
import { test } from "node:test";
import { cluster } from "../harness/programs.mjs";

const programs = await cluster();
programs.start(1, `console = new console.Console(process.stderr);
process.stdin.on("data", (code) => { Function(code)(); process.stdout.write("{}"); });`);

/** Returns what statements print in the interpreter. */
function onPage(code) {
  programs.ask(1, code);
  return programs.takePrinted(1) ?? "";
}

/** Asserts that statements print the same in the interpreter and in Node, whose `console` uses `util.format`. */
function assertSame(code) {
  let printed = "";
  const stream = new Writable({ write(chunk, _, done) { printed += chunk; done(); } });
  Function("console", code)(new Console(stream));
  assert.equal(onPage(code), printed, code);
}

test("values are printed as in Node", () => {
  const values = [
    "", "undefined, null, true, -0, NaN, 1e21, 5n, Symbol('a'), 'a b'", "[undefined, null, -0, 5n, Symbol('a'), '']", "{}, [], new Set, new Map",
    "new Set([1, 'a']), new Map([[2, { next: 1 }], [{ a: 1 }, new Set([[]])]])", "{ a: { b: { c: { d: 1 }, e: [1], f: new Set([1]), g: {} } } }",
    "{ 'a-b': 1, 2: 2, $: 3, _a1: 4, 任期: 5 }", `["it's", 'a"b\\'', '"\\'\\x60', "a\\nb\\\\\\x01"]`, "{ text: 'a line of text\\n'.repeat(8) }",
    "new (class Server { id = 1; peers = [2, 3]; votes = new Set([1]); })", "new (class Log extends Array {})(2).fill(0), new (class Votes extends Set {})([1])",
    "new (class Empty {}), new (class {}), [[[new (class Deep { a = 1 })]]]", "Object.create(null), Object.assign(Object.create(null), { a: 1 })",
    "Object.create({ a: 1 })", "[1, , , 4, ,], Array(5), Object.assign([1], { a: 2 })", "{ get a() { throw 1; }, set b(_) {}, get c() {}, set c(_) {} }",
    "function f() {}, () => {}, class A {}, class B extends Map {}, { m() {}, *g() {} }, Object.assign(function h() {}, { a: 1 })",
    "/a/g, Object(1), new Uint8Array(3), new WeakMap, new WeakSet", "Array.from({ length: 130 }, (_, i) => i * i)", "Array.from({ length: 101 }, () => 'x')",
    "new Set(Array(120).keys())", "Array.from({ length: 26 }, (_, i) => '任期'.repeat(i % 3) + i)", "Array.from({ length: 9 }, (_, term) => ({ term, command: 'x' }))",
    "(() => { const a = { list: [] }; a.list.push(a, a.list); a.map = new Map([[a, a]]); return a; })()", "(() => { const a = [1]; return [a, a]; })()",
    "Object.assign(new RangeError('x'), { stack: '' }), [Object.assign(new Error('y'), { stack: '', code: 1 })]",
  ];
  for (const list of values) assertSame(`console.log(${list})`);
});

test("lines break where they do in Node", () => {
  for (let length = 40; length < 80; length += 1) {
    const text = `"x".repeat(${length})`;
    assertSame(`const a = [${text}, 1]; console.log(a, { a }, new Set(a), Object.assign(() => {}, a)); a.push(a); console.log(a)`);
  }
  let seed = 1;
  const below = (limit) => (seed = (seed * 48_271) % 2_147_483_647) % limit;
  const value = (depth) => {
    const items = () => Array.from({ length: below(depth === 3 ? 12 : 4) }, () => value(below(depth)));
    const makers = [
      () => `${below(10 ** below(6))}`, () => `"${"ab".repeat(below(8))}"`, () => "null", () => `[${items()}]`, () => `new Set([${items()}])`,
      () => `{${items().map((item, index) => `k${"e".repeat(index)}: ${item}`)}}`, () => `new Map([${items().map((item, index) => `[${index}, ${item}]`)}])`,
    ];
    return makers[depth === 0 ? below(3) : 3 + below(4)]();
  };
  for (let round = 0; round < 300; round += 1) assertSame(`console.log(${value(3 + below(2))})`);
});

test("format strings work as in Node", () => {
  const values = ["'12.5px'", "-0", "-1.5", "null", "undefined", "[1, [2]]", "{ a: { b: { c: { d: 1 } } } }", "new Set([1])", "Symbol('a')", "new (class A { b = [1] })"];
  for (const letter of "sdifjoOc%x") for (const value of values) assertSame(`console.log("<%${letter}>", ${value}, "rest")`);
  const lists = [
    "'100%%'", "'%s %s %% %', 1", "'%s %d %i %f %O', 1n, 2n, 3n, 4n, 5n", "'%s', '%s', 1", "1, '%s', 2", "'%s', '$&'", "'%s', { toString: () => 'own' }",
    "'%s', new (class { toString() { return 'inherited'; } })", "'%j', (() => { const a = []; a.push(a); return a; })()",
  ];
  for (const list of lists) assertSame(`console.log(${list})`);
});

test("the other methods of console work as in Node", () => {
  assertSame("console.assert(true, 'a'); console.assert(false); console.assert(0, 'S%d', 1)");
  assertSame("const a = { b: { c: { d: { e: 1 } } } }; console.dir(a); console.dir(a, { depth: null }); console.dir(a, { depth: 0 })");
  assertSame("console.group('a'); console.warn('b\\nc'); console.groupEnd(); console.count(); console.count(); console.countReset(); console.count()");
  const tables = ["5", "[]", "[{ term: 1, command: '任期' }, { term: 22 }, 7]", "{ a: [1, 2] }", "[{ a: 1, b: 2 }], ['b', 'c']", "new Map([[1, [2]]])", "new Set('ab')"];
  for (const list of tables) assertSame(`console.table(${list})`);
  assert.match(onPage("console.time(); console.timeEnd(); console.trace('S%d', 1)"), /^Trace: S1\n +at .*my_raft.js:2:/);
});

test("structuredClone works as in Node", () => {
  const values = [
    "1n", "undefined", "{ a: [1, , { b: undefined }], get c() { return 1; } }", "new Map([[{}, new Set([[1]])]])", "new (class A { x = 1 })",
    "[/a/g, Object(1), new Uint8Array([1, 2])]", "Object.assign([1], { a: 1 })",
  ];
  for (const value of values) assertSame(`const a = ${value}, b = structuredClone(a); console.log(b, a === b, b instanceof Object)`);
  assertSame("const a = { log: [[1]] }; a.self = a; a.same = a.log; const b = structuredClone(a); b.log[0].push(2); console.log(a, b, b.log instanceof Array)");
  assertSame("const error = structuredClone(new TypeError('x')); console.log(error instanceof TypeError, error.message)");
  for (const value of ["{ f() {} }", "Symbol()", "new WeakMap"]) {
    assertSame(`try { structuredClone(${value}); } catch (error) { console.log(error.name, error instanceof Error); }`);
  }
});
