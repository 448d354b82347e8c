// Runs the command `raftglass`, of either kind.

import { spawn } from "node:child_process";

/**
 * What starts a program in a folder: `printed` fills with what it prints, `ended` is its exit status or signal.
 * @param {string[]} program its name, and words that always go before others
 * @param {string} folder
 */
export function starter([program, ...first], folder) {
  /** @param {string[]} words */
  return (words, { cwd = folder, input = "", env = {} } = {}) => {
    const child = spawn(program, [...first, ...words], { cwd, env: { ...process.env, LC_ALL: "C", NO_COLOR: "", CLICOLOR_FORCE: "", ...env } });
    const printed = { output: "", errors: "" };
    child.stdout.on("data", (text) => (printed.output += text));
    child.stderr.on("data", (text) => (printed.errors += text));
    // One that reads no input may be over already.
    child.stdin.on("error", () => {});
    child.stdin.end(input);
    const ended = new Promise((resolve) => child.on("close", (status, signal) => resolve(status ?? signal)));
    return { child, printed, ended };
  };
}
