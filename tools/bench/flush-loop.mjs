// A worker of bench-service.mjs. For each message, it appends and flushes lines for that many milliseconds, and replies with
// the flushes per second. `workerData` is the file's path.

import { closeSync, fdatasyncSync, openSync, writeSync } from "node:fs";
import { parentPort, workerData } from "node:worker_threads";

/** About the size of a command in the log file. */
const LINE = `${"x".repeat(95)}\n`;

/**
 * @param {number} milliseconds
 * @returns {number}
 */
function flushesPerSecond(milliseconds) {
  const file = openSync(workerData, "a");
  const begin = performance.now();
  let done = 0;
  for (; performance.now() < begin + milliseconds; done++) {
    writeSync(file, LINE);
    fdatasyncSync(file);
  }
  const seconds = (performance.now() - begin) / 1000;
  closeSync(file);
  return done / seconds;
}

parentPort?.on("message", (milliseconds) => parentPort?.postMessage(flushesPerSecond(milliseconds)));
