// The package as `./dev build api` has made it, and the project's scripts.

import { readFile } from "node:fs/promises";
import { fileURLToPath, pathToFileURL } from "node:url";

/** The folder of the package. `./dev test --rest` names an unoptimized one. */
export const PACKAGE = process.env.RAFTGLASS_API ?? fileURLToPath(new URL("../../dist/api/", import.meta.url));

export const { Cluster, checkResult, readTrace, searchRuns } = await import(pathToFileURL(`${PACKAGE}/node.js`).href);

/** A script of tests/fixtures/scripts. */
export function script(name) {
  return readFile(new URL(`../fixtures/scripts/${name}.raft`, import.meta.url), "utf8");
}

/** What a function throws; fails if it throws nothing. */
export function thrown(action) {
  try {
    action();
  } catch (error) {
    return error;
  }
  throw new Error("nothing was thrown");
}
