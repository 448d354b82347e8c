// Makes a WebAssembly module smaller to download: runs wasm-opt, then puts similar functions side by side. gzip finds
// repetitions only within 32 kB, so the order saves about 3 %.

import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import * as fs from "node:fs/promises";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { hashOf } from "./manifest.mjs";

const run = promisify(execFile);

/** `./dev` names a native program if it has one. */
const WASM_OPT = process.env.WASM_OPT ?? "node_modules/.bin/wasm-opt";
/** Holds the last result for each module. */
const CACHE = "node_modules/.cache/wasm-opt";
/** The features that rustc uses on wasm32. */
const FEATURES = [
  "bulk-memory", "multivalue", "mutable-globals", "nontrapping-float-to-int", "reference-types", "sign-ext",
].map((feature) => `--enable-${feature}`);
const CODE_SECTION = 10;
/** Functions are compared by their byte sequences of this length. */
const SEQUENCE_BYTES = 5;
/** A sequence that is in more functions than this says nothing about similarity. */
const COMMON = 200;
/** A placed function's influence on the next choice falls to 1/e after this many bytes. */
const DECAY_BYTES = 12_000;
/**
 * `-Oz` gives fewer bytes, but they compress worse. The lowest addresses are the far end of Rust's stack, so no pointer
 * wraps around into them, and constants can be folded into the offsets of loads and stores.
 */
const LEVEL = ["-O2", "--low-memory-unused"];
/** An inlined function is smaller than its call, but compresses worse. */
const NO_INLINING = ["always-inline", "flexible-inline", "one-caller-inline"].flatMap((kind) => [`--${kind}-max-function-size`, "0"]);

/** @type {string | undefined} */
let version;

/**
 * Runs wasm-opt on one thread, and returns its output. In the Linux release, more threads only wait for the allocator:
 * https://github.com/WebAssembly/binaryen/issues/5561.
 * @param {string[]} options
 */
async function wasmOpt(options) {
  const { stdout } = await run(WASM_OPT, options, { env: { ...process.env, BINARYEN_CORES: "1" } });
  return stdout;
}

/**
 * Optimizes the module `from` into the file `to`, or reuses the result for the same input and version of wasm-opt.
 * @param {string} from
 * @param {string} to
 * @param {string[]} passes additional passes, which run first
 */
export async function optimize(from, to, passes = []) {
  version ??= await wasmOpt(["--version"]);
  const folder = join(CACHE, basename(to).replace(/-[\da-f]+_bg/, ""));
  const inputs = [Buffer.from(`${version} ${passes.join(" ")}`), await fs.readFile(from), await fs.readFile(new URL(import.meta.url))];
  const cached = join(folder, hashOf(Buffer.concat(inputs)));
  if (!existsSync(cached)) {
    await fs.rm(folder, { recursive: true, force: true });
    await fs.mkdir(folder, { recursive: true });
    await optimizeAndReorder(from, `${cached}.part`, passes);
    await fs.rename(`${cached}.part`, cached);
  }
  await fs.copyFile(cached, to);
}

/**
 * @param {string} from
 * @param {string} to
 * @param {string[]} passes
 */
async function optimizeAndReorder(from, to, passes) {
  await wasmOpt([...passes, ...LEVEL, ...FEATURES, ...NO_INLINING, "--strip-debug", "--strip-producers", from, "-o", to]);
  const module = await fs.readFile(to);
  const imported = WebAssembly.Module.imports(new WebAssembly.Module(module)).filter(({ kind }) => kind === "function").length;
  // wasm-opt can order functions by name, so each is named after its position.
  await fs.appendFile(to, nameSection(orderBySimilarity(functionBodies(module)), imported));
  await wasmOpt([...FEATURES, "--reorder-functions-by-name", "--strip-debug", "--strip-target-features", to, "-o", to]);
}

/** @type {(number: number) => number[]} */
export const leb128 = (number) => (number < 0x80 ? [number] : [(number & 0x7f) | 0x80, ...leb128(number >> 7)]);

/**
 * Reads the LEB128 number at `offset`, and returns it with the offset after it.
 * @param {Buffer} module
 * @param {number} offset
 */
export function readNumber(module, offset) {
  for (let number = 0, shift = 0; ; shift += 7) {
    const byte = module[offset++];
    number |= (byte & 0x7f) << shift;
    if (byte < 0x80) return [number, offset];
  }
}

/**
 * Returns the offsets of a section's size and of its contents, if the module has that section.
 * @param {Buffer} module
 * @param {number} id
 */
export function findSection(module, id) {
  for (let offset = 8; offset < module.length; ) {
    const [length, start] = readNumber(module, offset + 1);
    if (module[offset] === id) return { sizeAt: offset + 1, start, end: start + length };
    offset = start + length;
  }
}

/**
 * Returns the bodies of the functions that a module defines.
 * @param {Buffer} module
 */
function functionBodies(module) {
  const code = findSection(module, CODE_SECTION);
  let [length, offset] = code ? readNumber(module, code.start) : [0, 0];
  return Array.from({ length }, () => {
    const [size, start] = readNumber(module, offset);
    return module.toString("latin1", start, (offset = start + size));
  });
}

/**
 * Returns the position of each function. The next function is always the one that shares most with those just before it.
 * @param {string[]} bodies
 */
function orderBySimilarity(bodies) {
  const sequences = bodies.map((body) => new Set(Array.from(body, (_, start) => body.slice(start, start + SEQUENCE_BYTES))));
  /** @type {Map<string, number[]>} */
  const functionsWith = new Map();
  for (const [index, own] of sequences.entries()) {
    for (const sequence of own) {
      const functions = functionsWith.get(sequence) ?? [];
      functions.push(index);
      functionsWith.set(sequence, functions);
    }
  }
  const shared = new Float64Array(bodies.length);
  // The constant keeps the shortest functions from always coming first.
  const similarity = (/** @type {number} */ index) => shared[index] / (sequences[index].size + 20);
  const positions = bodies.map(() => 0);
  const left = [...bodies.keys()];
  for (let position = 0; left.length > 0; position++) {
    const next = left.reduce((best, index) => (similarity(index) > similarity(best) ? index : best));
    left.splice(left.indexOf(next), 1);
    positions[next] = position;
    const decay = Math.exp(-bodies[next].length / DECAY_BYTES);
    for (const index of left) shared[index] *= decay;
    for (const sequence of sequences[next]) {
      const functions = functionsWith.get(sequence) ?? [];
      if (functions.length < COMMON) for (const index of functions) shared[index] += 1 / functions.length;
    }
  }
  return positions;
}

/**
 * Returns a `name` section in which the names of the functions sort like their positions.
 * @param {number[]} positions
 * @param {number} imported how many functions are imported; their indexes come first
 */
function nameSection(positions, imported) {
  const sized = (/** @type {number[]} */ bytes) => leb128(bytes.length).concat(bytes);
  const name = (/** @type {string} */ text) => sized([...Buffer.from(text)]);
  const names = positions.flatMap((position, index) => [...leb128(imported + index), ...name(`f${String(position).padStart(7, "0")}`)]);
  return Buffer.from([0].concat(sized([...name("name"), 1].concat(sized(leb128(positions.length).concat(names))))));
}
