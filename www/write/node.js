// What a student's program needs of Node, where it runs on the page: it reads lines and prints them.

/** @typedef {(input: string) => Promise<unknown> | undefined} Listener */

/**
 * Runs in the interpreter, before the program. Its text is taken there, so that it uses nothing of this file. It returns what gives
 * a line to the program, and returns what that prints then.
 */
export function standIn() {
  const note = /** @type {(text: string) => void} */ (globalThis.print);
  delete /** @type {{ print?: unknown }} */ (globalThis).print;
  /** @type {Record<string, Listener[]>} */
  const listeners = { line: [], data: [] };
  let printed = "";
  /**
   * What an asynchronous listener has thrown.
   * @type {unknown[]}
   */
  const thrown = [];

  /** @param {unknown} value */
  const asText = (value) => {
    if (typeof value !== "object" || value === null) return String(value);
    return value instanceof Error ? String(value) : JSON.stringify(value).replace(/"(\w+)":/g, "$1: ");
  };
  /** @param {unknown[]} values */
  const asLine = (values) => values.map(asText).join(" ");
  /** @param {unknown[]} values */
  const say = (...values) => { printed += `${asLine(values)}\n`; };
  /** @param {unknown[]} values */
  const warn = (...values) => note(asLine(values));
  /** @type {(name: string, instead: string) => () => never} */
  const refuse = (name, instead) => () => { throw new Error(`${name} cannot be used here: ${instead}`); };

  const input = {
    /**
     * @param {string} event
     * @param {Listener} listener
     */
    on(event, listener) {
      listeners[event]?.push(listener);
      return input;
    },
    setEncoding: () => input,
    resume: () => input,
    close() {},
  };
  const time = 'each event has its time, and "timer" asks for a later one';
  const date = refuse("Date", time);
  const globals = {
    console: { log: say, info: say, debug: say, error: warn, warn },
    process: {
      stdin: input,
      stdout: { write(/** @type {string} */ text) { printed += text; } },
      stderr: { write(/** @type {string} */ text) { note(text.trimEnd()); } },
      argv: [], env: {}, on() {},
    },
    /** @param {string} name */
    require(name) {
      if (/^(node:)?readline$/.test(name)) return { createInterface: () => input };
      return refuse(`require("${name}")`, "there is only readline")();
    },
    setTimeout: refuse("setTimeout", time),
    setInterval: refuse("setInterval", time),
    Date: new Proxy(function Date() {}, { apply: date, construct: date, get: (_, key) => (key === "now" ? date : undefined) }),
  };
  for (const [name, value] of Object.entries(globals)) Object.defineProperty(globalThis, name, { value, writable: true, configurable: true });
  Math.random = refuse("Math.random", "each event has a random number, so that a run can be repeated");

  /** @type {(listener: Listener, given: string) => unknown} */
  const hear = (listener, given) => listener(given)?.catch?.((error) => thrown.push(error));
  return (/** @type {string | undefined} */ given) => {
    if (given !== undefined) {
      for (const listener of listeners.line) hear(listener, given);
      for (const listener of listeners.data) hear(listener, `${given}\n`);
    }
    if (thrown.length > 0) throw thrown.pop();
    const answer = printed;
    printed = "";
    return answer;
  };
}
