// Runs a student's program in QuickJS. Each server has its own context, which receives a line and answers with one, as a Node process
// does in a terminal. A program has no clock and no randomness, and is stopped if it takes too long.

import variant from "@jitl/quickjs-wasmfile-release-sync";
import { newQuickJSWASMModuleFromVariant, newVariant } from "quickjs-emscripten-core";
import { createStructuredClone } from "./clone.js";
import { createConsoleExtras } from "./console.js";
import { FILE, ProgramError, answerError, handlerError, isAnswer, thrownError } from "./errors.js";
import { createFormatter } from "./format.js";
import { installNode } from "./node.js";
import { Prints } from "./prints.js";
import { trackRejections } from "./rejections.js";
import { hasModuleSyntax, instrument } from "./source.js";

/** @import { QuickJSContext, QuickJSHandle, QuickJSWASMModule, SuccessOrFail } from "quickjs-emscripten-core" */
/** @typedef {{ vm: QuickJSContext, node: QuickJSHandle, send: QuickJSHandle }} Program A context, the result of `installNode`, and its `send`. */
/** @typedef {{ source: string, code: string, type: "global" | "module" }} Prepared A program, and how it is evaluated. */

/** Time limit for an event in milliseconds. It applies only after this many interrupt checks, because the machine may have slept. */
const MAX_MILLIS = 700;
const MIN_CHECKS = 2;
/** Number of promise jobs between two checks of the time limit. */
const JOBS_PER_CHECK = 1_000;
/** Initial and maximum memory of a cluster, in pages of 64 kB. */
const MEMORY = { initial: 256, maximum: 2048 };
const MAX_STACK_BYTES = 128 << 10;
/** @type {Record<string, Function>} The functions that run in the interpreter: see node.js. */
const LIBRARIES = {
  node: installNode, rejections: trackRejections, format: createFormatter, console: createConsoleExtras, clone: createStructuredClone,
};

/** @type {Prepared | undefined} The program that was started last, in any cluster. */
let prepared;

/** The programs of one cluster, with a memory of their own. */
export class Programs {
  /** @type {Map<number, Program>} */
  #running = new Map();
  /** @type {Map<number, Prints>} */
  #prints = new Map();
  /** Number of interrupt checks during the current event. */
  #checks = 0;
  #deadline = 0;
  /** @type {Map<string, QuickJSHandle>} */
  #libraries = new Map();
  #libraryContext;
  #runtime;
  #cutNote;

  /**
   * @param {QuickJSWASMModule} quick
   * @param {string} cutNote The line that replaces prints beyond the limits.
   */
  constructor(quick, cutNote) {
    this.#cutNote = cutNote;
    this.#runtime = quick.newRuntime();
    this.#runtime.setMaxStackSize(MAX_STACK_BYTES);
    this.#runtime.setModuleLoader((name) => {
      return `const all = require(${JSON.stringify(name)}); export default all; export const { createInterface, stdin, stdout, stderr } = all;`;
    });
    this.#runtime.setInterruptHandler(() => this.#isOverdue());
    this.#libraryContext = this.#runtime.newContext();
  }

  /**
   * Starts a server's program, and stops the one that it had.
   * @param {number} server
   * @param {string} source
   * @throws {ProgramError}
   */
  start(server, source) {
    this.stop(server);
    // The set-up runs none of the program's code, so it has no time limit.
    this.#deadline = Infinity;
    const vm = this.#runtime.newContext();
    const prints = new Prints();
    this.#prints.set(server, prints);
    const print = vm.newFunction("print", (text) => prints.add(vm.getString(text)));
    const load = vm.newFunction("load", (name) => this.#library(vm.getString(name)).dup());
    const node = attempt(vm, () => vm.callFunction(this.#library("node"), vm.undefined, vm.global, print, load));
    print.dispose();
    load.dispose();
    const program = { vm, node, send: vm.getProp(node, "send") };
    this.#running.set(server, program);
    // A compiled module stays in its context, so the trials get another one.
    if (prepared?.source !== source) prepared = prepare(this.#runtime.newContext(), source);
    const { code, type } = prepared;
    this.#resetTimeLimit();
    attempt(vm, () => vm.evalCode(code, FILE, { type })).dispose();
    this.#runJobs(program);
  }

  /**
   * Passes a line to a server's program, and returns its answer: one line with a JSON object, without the newline.
   * @param {number} server
   * @param {string} line
   * @throws {ProgramError}
   */
  ask(server, line) {
    const program = /** @type {Program} */ (this.#running.get(server));
    const { vm, send } = program;
    this.#resetTimeLimit();
    const given = vm.newString(line);
    let output;
    try {
      output = attempt(vm, () => vm.callFunction(send, vm.undefined, given)).consume(vm.getString);
      if (output && !this.#runtime.hasPendingJob()) return output;
      this.#runJobs(program);
      output += `\n${call(program, "takeOutput")}`;
    } catch (error) {
      // The skeleton's loop exits if a handler returns no object.
      const hasExited = error instanceof ProgramError && error.kind === "exit";
      throw (hasExited && handlerError(JSON.parse(call(program, "evidence")))) || error;
    } finally {
      given.dispose();
    }
    const answer = output.trim();
    // "{}" can be the JSON of a promise.
    const error = (answer === "{}" || !isAnswer(answer)) && answerError(answer, JSON.parse(call(program, "evidence")));
    if (error) throw error;
    return answer;
  }

  /**
   * Returns the last lines that a server has printed.
   * @param {number} server
   */
  printed(server) {
    return this.#prints.get(server)?.recent() ?? "";
  }

  /**
   * Returns what a server has printed since the last call, or `undefined` if it has printed nothing.
   * @param {number} server
   */
  takePrinted(server) {
    return this.#prints.get(server)?.take(this.#cutNote);
  }

  /** @param {number} server */
  stop(server) {
    const program = this.#running.get(server);
    this.#running.delete(server);
    if (program) for (const part of [program.send, program.node, program.vm]) part.dispose();
  }

  /**
   * Returns one of the `LIBRARIES`, and compiles it on first use.
   * @param {string} name
   */
  #library(name) {
    const vm = this.#libraryContext;
    const library = this.#libraries.get(name) ?? attempt(vm, () => vm.evalCode(`(${LIBRARIES[name]})`));
    this.#libraries.set(name, library);
    return library;
  }

  #resetTimeLimit() {
    this.#checks = 0;
    this.#deadline = performance.now() + MAX_MILLIS;
  }

  #isOverdue() {
    this.#checks += 1;
    return this.#checks > MIN_CHECKS && performance.now() > this.#deadline;
  }

  /**
   * Runs the pending promise jobs, and throws the first unhandled rejection.
   * @param {Program} program
   */
  #runJobs(program) {
    // An interrupt only rejects a promise, which the program can catch.
    while (this.#runtime.hasPendingJob()) {
      if (this.#isOverdue()) throw new ProgramError("loop", "");
      attempt(program.vm, () => this.#runtime.executePendingJobs(JOBS_PER_CHECK));
    }
    call(program, "throwUnhandled");
  }
}

/**
 * Returns the value of a call into the interpreter, or throws its error.
 * @template T
 * @param {QuickJSContext} vm
 * @param {() => SuccessOrFail<T, QuickJSHandle>} action
 */
function attempt(vm, action) {
  let result;
  try {
    result = action();
  } catch (error) {
    // The browser's own stack or memory ran out before the interpreter's.
    throw new ProgramError("thrown", `${error}`);
  }
  if (result.error) throw thrownError(result.error.consume(vm.dump));
  return result.value;
}

/**
 * Calls a function that `installNode` has returned, and returns its result as a string.
 * @param {Program} program
 * @param {"takeOutput" | "throwUnhandled" | "evidence"} name
 */
function call({ vm, node }, name) {
  return attempt(vm, () => vm.callMethod(node, name)).consume(vm.getString);
}

/**
 * Decides whether a program is a module, and instruments it. A program with a syntax error is left as it is.
 * @param {QuickJSContext} vm A context to compile in, which is disposed.
 * @param {string} source
 * @returns {Prepared}
 */
function prepare(vm, source) {
  /** @type {(code: string, type: Prepared["type"]) => boolean} */
  const compiles = (code, type) => {
    const result = vm.evalCode(code, FILE, { type, compileOnly: true });
    const isValid = !result.error;
    result.dispose();
    return isValid;
  };
  // As in Node, top-level `await` makes a program a module.
  const isModule = !compiles(source, "global") && (hasModuleSyntax(source) || compiles(source, "module"));
  const type = isModule ? "module" : "global";
  const code = instrument(source);
  const isUsable = code !== source && compiles(source, type) && compiles(code, type);
  vm.dispose();
  return { source, type, code: isUsable ? code : source };
}

/**
 * Loads the interpreter, and returns a function that creates a cluster.
 * @param {string | BufferSource} wasm The interpreter's URL, or its bytes.
 */
export async function load(wasm) {
  // Some hosts send it with a media type that `compileStreaming` rejects.
  const bytes = typeof wasm === "string" ? await (await fetch(wasm)).arrayBuffer() : wasm;
  const wasmModule = await WebAssembly.compile(bytes);
  // Each cluster has a new instance, so that one that has run out of memory does not affect the next.
  return async (cutNote = "…") => {
    const wasmMemory = new WebAssembly.Memory(MEMORY);
    return new Programs(await newQuickJSWASMModuleFromVariant(newVariant(variant, { wasmModule, wasmMemory })), cutNote);
  };
}
