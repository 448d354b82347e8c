// Collects what a server prints to standard error, within limits.

/** Maximum number of characters that are recorded for one event, and for all events since a server's start. */
const MAX_EVENT_CHARS = 3_000;
const MAX_TOTAL_CHARS = 1_000_000;
/** Maximum number of recent lines that are kept for an error report, and of characters in each. */
const MAX_RECENT_LINES = 200;
const MAX_LINE_CHARS = 1_000;

/** The prints of one server since its start. */
export class Prints {
  /** The text since the last call of `take`. */
  #pending = "";
  #isCut = false;
  #remaining = MAX_TOTAL_CHARS;
  /** @type {string[]} */
  #recent = [];

  /** @param {string} text */
  add(text) {
    const kept = text.slice(0, Math.min(MAX_EVENT_CHARS - this.#pending.length, this.#remaining));
    this.#pending += kept;
    this.#remaining -= kept.length;
    this.#isCut ||= kept.length < text.length;
    this.#recent.push(text.slice(0, MAX_EVENT_CHARS) + (text.length > MAX_EVENT_CHARS ? "…\n" : ""));
    if (this.#recent.length > MAX_RECENT_LINES) this.#recent.shift();
  }

  /**
   * Returns the text since the last call, or `undefined` if there is none.
   * @param {string} cutNote The line that replaces text beyond the limits.
   */
  take(cutNote) {
    const text = this.#isCut ? `${this.#pending.replace(/[^\n]$/, "$&\n")}${cutNote}\n` : this.#pending;
    this.#pending = "";
    this.#isCut = false;
    return text || undefined;
  }

  /** Returns the most recent lines, whether or not they have been taken. */
  recent() {
    const lines = this.#recent.join("").trimEnd().split("\n").slice(-MAX_RECENT_LINES);
    return lines.map((line) => (line.length > MAX_LINE_CHARS ? `${line.slice(0, MAX_LINE_CHARS)}…` : line)).join("\n");
  }
}
