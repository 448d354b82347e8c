// The student's program, run by QuickJS: each server is a program of its own, which gets a line and answers it with one, as it would
// in a terminal with Node. It has no clock and no chance of its own, and is stopped where it does not end.

import variant from "@jitl/quickjs-wasmfile-release-sync";
import { newQuickJSWASMModuleFromVariant, newVariant } from "quickjs-emscripten-core";
import { standIn } from "./node.js";

/** @import { QuickJSContext, QuickJSHandle, QuickJSWASMModule, SuccessOrFail } from "quickjs-emscripten-core" */
/** @typedef {{ vm: QuickJSContext, ask: QuickJSHandle }} Program A server's interpreter context, and the function that passes it a line. */

/** What the file is called in its errors. */
const FILE = "my_raft.js";
/** How long an answer may take, in milliseconds, if the program turns at least so often meanwhile: a machine that sleeps is no loop. */
const LONGEST = 700;
const TURNS = 2;
/** The memory of a cluster, in pages of 64 kB: what it begins with, and the most that its programs may take together. */
const MEMORY = { initial: 256, maximum: 2048 };
/** How much calls may put on the stack, in bytes. */
const STACK = 128 << 10;
/** How many lines are kept of what a server has printed, and how much of each. */
const PRINTED = 200;
const LONGEST_LINE = 1_000;

/** Why a program does not go on: `kind` is `thrown`, `loop` or `memory`; `line` is that of the file. */
class Wrong extends Error {
  /**
   * @param {"thrown" | "loop" | "memory"} kind
   * @param {string} message
   * @param {number} [line]
   */
  constructor(kind, message, line) {
    super(message);
    Object.assign(this, { kind, line });
  }
}

/**
 * Where in the student's file something was thrown.
 * @param {string} stack
 */
function lineOf(stack) {
  const found = new RegExp(`${FILE.replace(".", "\\.")}:(\\d+)`).exec(stack);
  return found ? Number(found[1]) : undefined;
}

/** The programs of one cluster, with a memory of their own. */
class Programs {
  /** @param {QuickJSWASMModule} quick */
  constructor(quick) {
    /** @type {Map<number, Program>} */
    this.running = new Map();
    /**
     * What each server has printed last.
     * @type {Map<number, string[]>}
     */
    this.prints = new Map();
    /** Number of interrupt checks during the current call into a program. */
    this.turns = 0;
    /** Start time of that call, in milliseconds. */
    this.began = 0;
    this.runtime = quick.newRuntime();
    this.runtime.setMaxStackSize(STACK);
    this.runtime.setModuleLoader((name) => `const module = require("${name}"); export default module; export const { createInterface } = module;`);
    this.runtime.setInterruptHandler(() => {
      this.turns += 1;
      return this.turns > TURNS && performance.now() - this.began > LONGEST;
    });
  }

  /**
   * Starts a server's program, in the place of the one that it had.
   * @param {number} server
   * @param {string} source
   */
  start(server, source) {
    this.stop(server);
    const vm = this.runtime.newContext();
    /** @type {string[]} */
    const printed = [];
    this.prints.set(server, printed);
    const print = vm.newFunction("print", (text) => {
      printed.push(vm.getString(text).slice(0, LONGEST_LINE));
      if (printed.length > PRINTED) printed.shift();
    });
    vm.setProp(vm.global, "print", print);
    print.dispose();
    /** @type {(text: string, file?: string) => QuickJSHandle} */
    const run = (text, file) => this.#within(vm, () => vm.evalCode(text, file));
    this.running.set(server, { vm, ask: run(`(${standIn})()`) });
    const type = /^\s*(import|export)\s/m.test(source) ? "module" : "global";
    this.#within(vm, () => vm.evalCode(source, FILE, { type })).dispose();
    // What it imports is there before its first line.
    this.#within(vm, () => this.runtime.executePendingJobs());
  }

  /**
   * What a server's program prints when it gets a line; nothing if it does not read any.
   * @param {number} server
   * @param {string} line
   */
  ask(server, line) {
    const { vm, ask } = /** @type {Program} */ (this.running.get(server));
    const given = vm.newString(line);
    let said = this.#within(vm, () => vm.callFunction(ask, vm.undefined, given)).consume(vm.getString);
    given.dispose();
    if (!said) {
      // An asynchronous function answers once the others are done.
      this.#within(vm, () => this.runtime.executePendingJobs());
      said = this.#within(vm, () => vm.callFunction(ask, vm.undefined)).consume(vm.getString);
    }
    return said;
  }

  /**
   * What a server has printed since its start, in lines.
   * @param {number} server
   */
  printed(server) {
    return (this.prints.get(server) ?? []).join("\n");
  }

  /** @param {number} server */
  stop(server) {
    const program = this.running.get(server);
    this.running.delete(server);
    program?.ask.dispose();
    program?.vm.dispose();
  }

  /**
   * Lets a program do something, until it takes too long.
   * @template T
   * @param {QuickJSContext} vm
   * @param {() => SuccessOrFail<T, QuickJSHandle>} act
   */
  #within(vm, act) {
    [this.turns, this.began] = [0, performance.now()];
    let result;
    try {
      result = act();
    } catch (error) {
      const { name, message } = /** @type {Error} */ (error);
      // The browser's own stack or memory was at its end before the program's.
      throw new Wrong("thrown", `${name}: ${message}`);
    }
    if (!result.error) return result.value;
    const thrown = result.error.consume(vm.dump);
    const { name, message, stack } = Object(thrown);
    /** @type {Record<string, "loop" | "memory" | undefined>} */
    const kinds = { interrupted: "loop", "out of memory": "memory" };
    const kind = (name === "InternalError" && kinds[message]) || "thrown";
    throw new Wrong(kind, name ? `${name}: ${message}` : JSON.stringify(thrown), lineOf(stack));
  }
}

/**
 * Loads what runs programs, and returns what makes a new cluster of them; `wasm` is its address, or its bytes.
 * @param {string | BufferSource} wasm
 */
export async function load(wasm) {
  // Some hosts send it with a type for which it would not be compiled while it comes.
  const bytes = typeof wasm === "string" ? await (await fetch(wasm)).arrayBuffer() : wasm;
  const wasmModule = await WebAssembly.compile(bytes);
  // A cluster that has run out of memory, or has come to another end, leaves nothing to the next one.
  return async () => {
    const wasmMemory = new WebAssembly.Memory(MEMORY);
    return new Programs(await newQuickJSWASMModuleFromVariant(newVariant(variant, { wasmModule, wasmMemory })));
  };
}
