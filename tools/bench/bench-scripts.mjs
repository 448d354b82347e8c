// `./dev bench scripts`: what long scripts cost, by the JavaScript API as it is built.
//
// bench-scripts.mjs API [LINES...]

import { execFileSync } from "node:child_process";
import { resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

const [api, ...given] = process.argv.slice(2);
const LENGTHS = [100, 1_000, 10_000, 100_000];
/** How many times as much as in the one before it a line of the longest script may cost. */
const AIM = 2;

/** @type {(count: number, line: (number: number) => string) => string} */
const lines = (count, line) => Array.from({ length: count }, (_, number) => line(number)).join("\n");
/** @param {number} count */
const commands = (count) => lines(count, (number) => `propose S1 "set x ${number}"`);

/**
 * Scripts of so many lines, and at most four more.
 * @type {Record<string, (count: number) => string>}
 */
const KINDS = {
  "`propose`": (count) => `elect S1\n${commands(count)}`,
  "`propose`, until all have committed": (count) => `elect S1\n${commands(count)}\nwait until all commit ${count + 1} within 3600s`,
  "`propose`, one server far behind": (count) =>
    `elect S1\ncrash S3\n${commands(count)}\nwait until S2 commit ${count + 1} within 3600s\nrestart S3\nwait until all commit ${count + 1} within 3600s`,
  "`ask`, each until it is answered": (count) =>
    `elect S1\n${lines(count / 2, (number) => `ask c1 "incr x"\nwait until c1 answered ${number + 1}`)}`,
  "`wait 1ms`": (count) => lines(count, () => "wait 1ms"),
  "`expect`": (count) => `elect S1\n${lines(count, () => "expect S1 leader")}`,
  "`cut` and `heal`": (count) => `elect S1\n${lines(count / 2, () => "cut S1 S2\nheal S1 S2")}`,
  "notes and comments": (count) => lines(count / 2, (number) => `> Look at ${number}.\n// Why: see above.`),
  "a record, with times and event counts": (count) => lines(count, (number) => `@${number} #0 ${number % 2 ? "heal" : "cut"} S1 S2`),
};

/**
 * Seconds and megabytes of one script, in this process: a program's memory never shrinks.
 * @param {string} kind
 * @param {number} count
 */
async function measure(kind, count) {
  /** @param {string} file */
  const at = (file) => import(pathToFileURL(resolve(api, file)).href);
  const { Cluster } = await at("node.js");
  const { memory } = (await at("raftglass.js")).initSync();
  const text = KINDS[kind](count);
  const cluster = new Cluster({ servers: 3 });
  const begin = performance.now();
  cluster.run(text);
  return { seconds: (performance.now() - begin) / 1000, megabytes: memory.buffer.byteLength / 1e6 };
}

/**
 * The same in a process of its own.
 * @param {string} kind
 * @param {number} count
 * @returns {{ seconds: number, megabytes: number }}
 */
function measured(kind, count) {
  const program = [fileURLToPath(import.meta.url), api, "--one", kind, String(count)];
  return JSON.parse(execFileSync(process.execPath, program, { encoding: "utf8" }));
}

/** @param {number[]} lengths */
function table(lengths) {
  console.log(`Duration of one call of \`run\` in the JavaScript API, and the size of the WebAssembly memory after it. The cluster has
three servers, and all invariants are checked after every event. Each script runs in its own Node process.
`);
  console.log(`| lines | ${lengths.map((length) => length.toLocaleString("en")).join(" | ")} |`);
  console.log(`|---|${"---:|".repeat(lengths.length)}`);
  const missed = [];
  for (const kind of Object.keys(KINDS)) {
    const costs = lengths.map((length) => measured(kind, length));
    console.log(`| ${kind} | ${costs.map(({ seconds, megabytes }) => `${seconds.toFixed(seconds < 1 ? 3 : 1)} s, ${megabytes.toFixed(0)} MB`).join(" | ")} |`);
    const [before, last] = costs.slice(-2).map(({ seconds }, place) => seconds / lengths[lengths.length - 2 + place]);
    if (last > AIM * before) missed.push(`${kind}: ${(last / before).toFixed(1)} times`);
  }
  const aim = `a line of the longest script costs at most ${AIM} times what one of the script before it does`;
  console.error(missed.length === 0 ? `The aim is met: ${aim}.` : `The aim is missed: ${missed.join("; ")} (${aim}).`);
}

if (given[0] === "--one") console.log(JSON.stringify(await measure(given[1], Number(given[2]))));
else table(given.length > 1 ? given.map(Number) : LENGTHS);
