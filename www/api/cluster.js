// The class `Cluster`, as JavaScript has it. What it does is the program's; here stands what the program cannot say of itself:
// that it is gone, in use, or was never there.

import { Cluster as Program } from "./raftglass.js";

/**
 * What cannot be done now.
 * @param {string} message
 */
function refused(message) {
  return Object.assign(new Error(message), { name: "ClusterError" });
}

/**
 * What a cluster has.
 * @typedef {object} Own
 * @property {Program | null} program `null` once it is freed
 * @property {number} calls how many are under way: a listener is called in the middle of one
 */

/**
 * @param {unknown} cluster
 * @returns {Own}
 */
function ownOf(cluster) {
  if (cluster instanceof Cluster && cluster._own) return cluster._own();
  throw new TypeError("call this method on a cluster: cluster.view(), not view()");
}

/**
 * Lets the program of a cluster do something.
 * @template T
 * @param {unknown} cluster
 * @param {(program: Program) => T} act
 * @returns {T}
 */
function ask(cluster, act) {
  const own = ownOf(cluster);
  if (!own.program) throw refused("this cluster has been freed: create another one with new Cluster()");
  own.calls += 1;
  try {
    return act(own.program);
  } finally {
    own.calls -= 1;
  }
}

export class Cluster {
  /** @param {import("./index.js").ClusterOptions | Program} [options] */
  constructor(options) {
    /** @type {Own} */
    const own = { program: options instanceof Program ? options : new Program(options), calls: 0 };
    // No private field, and a function: frameworks like Vue put proxies around objects and all objects in them.
    this._own = () => own;
  }

  /** @param {string | Uint8Array} source */
  static from(source) {
    return new Cluster(Program.from(source));
  }

  /** @param {"en" | "zh"} language */
  static speak(language) {
    Program.speak(language);
  }

  /** @param {string | readonly string[]} lines */
  run(lines) {
    return ask(this, (program) => program.run(lines));
  }

  /** @param {number} milliseconds */
  advance(milliseconds) {
    ask(this, (program) => program.advance(milliseconds));
  }

  step() {
    return ask(this, (program) => program.step());
  }

  /** @param {number} milliseconds */
  seek(milliseconds) {
    ask(this, (program) => program.seek(milliseconds));
  }

  /** @param {(event: import("./index.js").ClusterEvent) => void} listener */
  subscribe(listener) {
    return ask(this, (program) => program.subscribe(listener));
  }

  /** @param {import("./index.js").ViewWindow} [window] */
  view(window) {
    return ask(this, (program) => program.view(window));
  }

  digest() {
    return ask(this, (program) => program.digest());
  }

  record() {
    return ask(this, (program) => program.record());
  }

  link() {
    return ask(this, (program) => program.link());
  }

  get now() {
    return ask(this, (program) => program.now);
  }

  /** A second time changes nothing. */
  free() {
    const own = ownOf(this);
    if (own.calls > 0) throw refused("this cluster is in a call: a listener can free it only after the call");
    own.program?.free();
    own.program = null;
  }
}

// `using cluster = new Cluster()` frees it at the block's end, where JavaScript has that.
if (Symbol.dispose) /** @type {Cluster & Disposable} */ (Cluster.prototype)[Symbol.dispose] = Cluster.prototype.free;
