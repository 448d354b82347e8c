// The errors that stop a student's program. src/page/write_raft/program.rs turns them into sentences.

import { offsetOfWrongReturn } from "./source.js";

/** @import { Evidence } from "./node.js" */

/** The program's file name in stack traces. */
export const FILE = "my_raft.js";
/** Maximum number of characters that a message quotes of an answer. */
const MAX_QUOTED_CHARS = 60;

/**
 * | kind | cause | message |
 * |---|---|---|
 * | `thrown` | an exception, or an unhandled rejection | its text |
 * | `loop`, `memory` | the time or the memory limit | |
 * | `clock`, `random`, `module`, `exit` | a part of Node that the page does not have | its name |
 * | `nothing`, `promise`, `value` | a handler returned no object | the value |
 * | `silent`, `lines`, `text` | the output is empty, has several lines, or is not a JSON object | the output |
 * @typedef {"thrown" | "loop" | "memory" | "clock" | "random" | "module" | "exit" | "nothing" | "promise" | "value" | "silent" | "lines" | "text"} Kind
 */

/** The reason why a program cannot continue. */
export class ProgramError extends Error {
  /**
   * @param {Kind} kind
   * @param {string} message
   * @param {number} [line] The line of the program, if known.
   * @param {string} [handler] The name of the handler, if known.
   */
  constructor(kind, message, line, handler) {
    super(message);
    this.kind = kind;
    this.line = line;
    this.handler = handler;
  }
}

/**
 * Returns the innermost line of the program in a stack trace.
 * @param {unknown} stack
 */
function lineOf(stack) {
  return parseInt(String(stack).split(`${FILE}:`)[1]) || undefined;
}

/** @param {string} text */
function shorten(text) {
  const line = text.replace(/\s+/g, " ");
  return line.length > MAX_QUOTED_CHARS ? `${line.slice(0, MAX_QUOTED_CHARS)}…` : line;
}

/**
 * Converts a value that the program has thrown.
 * @param {unknown} thrown
 */
export function thrownError(thrown) {
  const { name, message, stack, unavailable } = Object(thrown);
  const line = lineOf(stack);
  if (Array.isArray(unavailable)) return new ProgramError(unavailable[0], unavailable[1], line);
  if (name === "InternalError" && message === "interrupted") return new ProgramError("loop", "", line);
  if (name === "InternalError" && message === "out of memory") return new ProgramError("memory", "", line);
  const text = typeof thrown === "bigint" ? `${thrown}n` : `${JSON.stringify(thrown)}`;
  return new ProgramError("thrown", name ? `${name}: ${message}` : text, line);
}

/**
 * Returns whether a program's output is one line with a JSON object.
 * @param {string} output Without surrounding white space.
 */
export function isAnswer(output) {
  if (output[0] !== "{" || output.includes("\n")) return false;
  try {
    JSON.parse(output);
    return true;
  } catch {
    return false;
  }
}

/**
 * Returns the error for a handler that has returned no object, or `undefined` if there is no sign of one.
 * @param {Evidence} evidence
 */
export function handlerError({ handler, isPromise, stack }) {
  if (!handler) return isPromise ? new ProgramError("promise", "", lineOf(stack)) : undefined;
  const { name, line, source, returned } = handler;
  if (isPromise || returned === "undefined") return new ProgramError(isPromise ? "promise" : "nothing", "", line, name);
  return new ProgramError("value", shorten(returned), line && line + offsetOfWrongReturn(source), name);
}

/**
 * Returns the error in a program's output for an event, or `undefined` if it is a valid answer.
 * @param {string} output Without surrounding white space.
 * @param {Evidence} evidence
 */
export function answerError(output, evidence) {
  const line = lineOf(evidence.stack);
  if (output.includes("\n")) return new ProgramError("lines", "", line);
  const error = handlerError(evidence);
  if (error || isAnswer(output)) return error;
  if (output === "") return new ProgramError("silent", "");
  return output === "undefined" ? new ProgramError("nothing", "", line) : new ProgramError("text", shorten(output), line);
}
