// The parts of Node's API that a student's program needs on the page: reading lines and printing.
//
// The exported function runs in the interpreter, which receives its source text, so it cannot use imports or other names of this
// file. Compiling is the main cost of a server's start, so this function and its `Libraries` are compiled only once for a cluster,
// in a context of their own. They are then called with each server's global object, its `realm`, and take from there the classes
// whose instances they create for the program or test with `instanceof`.

/** @import { createConsoleExtras } from "./console.js" */
/** @import { createFormatter } from "./format.js" */
/** @import { createStructuredClone } from "./clone.js" */
/** @import { trackRejections } from "./rejections.js" */

/**
 * Code that is loaded on first use.
 * @typedef {object} Libraries
 * @property {ReturnType<typeof createFormatter>} format
 * @property {ReturnType<typeof createConsoleExtras>} console
 * @property {ReturnType<typeof createStructuredClone>} clone
 * @property {ReturnType<typeof trackRejections>} rejections
 */

/**
 * Details about the last event, which explain an invalid answer.
 * @typedef {object} Evidence
 * @property {string} [stack] The stack trace of the first output that does not look like an answer.
 * @property {boolean} isPromise Whether the answer was a promise.
 * @property {{ name: string, line?: number, source: string, returned: string }} [handler] The handler, if it returned no object.
 */

/** @typedef {{ write(text: string): unknown }} Stream */

/**
 * Installs Node's globals, and returns the functions with which the host drives the program.
 * @param {typeof globalThis} realm
 * @param {(text: string) => void} print Receives the text that the program writes to standard error.
 * @param {(name: string) => any} load Returns the function that creates a library.
 */
export function installNode(realm, print, load) {
  const { Error, Promise, TypeError } = realm;
  /** @type {Partial<Libraries>} */
  const libraries = {};
  /** @type {<Name extends keyof Libraries>(name: Name) => Libraries[Name]} */
  const library = (name) => (libraries[name] ??= load(name)(realm));
  const rejections = library("rejections");

  /** Standard output that the host has not taken yet. */
  let output = "";
  /** @type {string | undefined} */
  let stack;
  let isPromise = false;
  let isInHandler = false;
  /** @type {{ name: string, handler: Function & { lineNumber?: number }, answer: unknown } | undefined} */
  let lastCall;

  const stdout = {
    write(/** @type {unknown} */ chunk) {
      const text = `${chunk}`;
      if (isInHandler || text[0] !== "{") stack ??= new Error().stack;
      output += text;
      return true;
    },
  };
  const stderr = {
    write(/** @type {unknown} */ chunk) {
      print(`${chunk}`.slice(0, 1e5));
      return true;
    },
  };
  /** @type {string | undefined} The last single-line result of `JSON.stringify`. As an answer, it needs no validation. */
  let json;
  const { stringify } = realm.JSON;
  realm.JSON.stringify = (/** @type {unknown} */ value, /** @type {any} */ replacer, /** @type {any} */ space) => {
    return space ? stringify(value, replacer, space) : (json = stringify(value, replacer));
  };
  // JSON.stringify turns a promise into "{}", which is a valid answer. This is the only way to notice.
  Object.defineProperty(Promise.prototype, "toJSON", {
    value(/** @type {string} */ key) {
      if (key === "") [isPromise, stack] = [true, stack ?? new Error().stack];
      return this;
    },
  });

  /**
   * @this {Record<string, Function>}
   * @param {any} options The stream for `log`, or an object with both streams.
   * @param {Stream} [errors]
   */
  function Console(options, errors = options.stderr) {
    const out = options.stdout ?? options;
    const state = { indent: "", counts: new Map() };
    /** @type {(stream: Stream) => (...values: unknown[]) => void} */
    const printer = (stream) => (...values) => {
      const text = values.length === 1 && typeof values[0] === "string" ? values[0] : library("format").format(values);
      stream.write(`${state.indent ? text.replace(/^/gm, state.indent) : text}\n`);
    };
    this.log = this.info = this.debug = printer(out);
    this.error = this.warn = printer(errors ?? out);
    for (const name of /** @type {const} */ (["assert", "count", "countReset", "dir", "group", "groupEnd", "table", "trace"])) {
      this[name] = (/** @type {any[]} */ ...values) => {
        library("console")[name]({ ...library("format"), state, log: this.log, error: this.error }, ...values);
      };
    }
    this.time = this.timeLog = this.timeEnd = this.clear = () => {};
    this.Console = Console;
  }

  /** @type {Record<string, ((text: string) => unknown)[]>} */
  const listeners = { line: [], data: [] };
  /** @param {"line" | "data"} item The event that `for await` iterates over. */
  const reader = (item) => ({
    on(/** @type {string} */ event, /** @type {(text: string) => unknown} */ listener) {
      listeners[event]?.push(listener);
      return this;
    },
    setEncoding() { return this; },
    resume() { return this; },
    close() {},
    async *[Symbol.asyncIterator]() {
      /** @type {string[]} */
      const queue = [];
      let wake = (/** @type {unknown} */ _) => {};
      listeners[item].push((text) => wake(queue.push(text)));
      for (;;) {
        if (queue.length === 0) await new Promise((resolve) => { wake = resolve; });
        yield queue.shift();
      }
    },
  });

  /** @type {(kind: string, name: string) => () => never} */
  const unavailable = (kind, name) => () => {
    throw Object.assign(new Error(`${name} cannot be used here`), { unavailable: [kind, name] });
  };
  const date = unavailable("clock", "Date");
  const process = { stdin: reader("data"), stdout, stderr, argv: [], env: {}, on() {}, exit: unavailable("exit", "process.exit") };
  const globals = {
    console: Reflect.construct(Console, [stdout, stderr]),
    process,
    require(/** @type {string} */ name) {
      if (/^(node:)?readline(\/promises)?$/.test(name)) return { createInterface: () => reader("line") };
      return /^(node:)?process$/.test(name) ? process : unavailable("module", name)();
    },
    structuredClone: (/** @type {unknown} */ value) => library("clone")(value),
    queueMicrotask(/** @type {() => void} */ task) { Promise.resolve().then(() => task()); },
    setTimeout: unavailable("clock", "setTimeout"),
    setInterval: unavailable("clock", "setInterval"),
    Date: new Proxy(function Date() {}, { apply: date, construct: date, get: (_, key) => (key === "now" ? date : undefined) }),
    // Called by the code that source.js inserts into the program.
    __raftglass: {
      watch: rejections.watch,
      handle(/** @type {any} */ server, /** @type {{ event: string }} */ event) {
        const name = event.event;
        const handler = server[name];
        if (typeof handler !== "function") throw new TypeError(`server.${name} is not a function`);
        isInHandler = true;
        const answer = handler.call(server, event);
        isInHandler = false;
        lastCall = { name, handler, answer };
        return answer;
      },
    },
  };
  for (const name in globals) {
    Object.defineProperty(realm, name, { value: Reflect.get(globals, name), writable: true, configurable: true });
  }
  realm.Math.random = unavailable("random", "Math.random");

  return {
    /** Passes a line to the program. Takes and returns its output if that is known to be an answer; otherwise returns "". */
    send(/** @type {string} */ line) {
      // Output from before the first line counts as part of the first answer.
      if (!output) stack = undefined;
      isPromise = false;
      lastCall = undefined;
      // Indexes avoid an iterator object for each event.
      const { line: onLine, data: onData } = listeners;
      for (let index = 0; index < onLine.length; index += 1) onLine[index](line);
      for (let index = 0; index < onData.length; index += 1) onData[index](`${line}\n`);
      if (isPromise || json?.[0] !== "{" || output !== `${json}\n`) return "";
      output = "";
      return json;
    },
    takeOutput() {
      const text = output;
      output = "";
      return text;
    },
    throwUnhandled: rejections.throwUnhandled,
    /** Returns the {@link Evidence} as JSON. */
    evidence() {
      if (!lastCall) return JSON.stringify({ stack, isPromise });
      const { name, handler, answer } = lastCall;
      const isAsync = answer instanceof Promise;
      if (!isAsync && JSON.stringify(answer)?.[0] === "{") return JSON.stringify({ stack, isPromise: false });
      const returned = library("format").inspect(answer, { depth: 0 });
      return JSON.stringify({ stack, isPromise: isAsync, handler: { name, line: handler.lineNumber, source: `${handler}`, returned } });
    },
  };
}
