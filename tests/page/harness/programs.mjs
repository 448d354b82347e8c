// The interpreter of *Write Raft*, loaded in Node.

import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { load } from "../../../www/write_raft/programs.js";

const WASM = await readFile(createRequire(import.meta.url).resolve("@jitl/quickjs-wasmfile-release-sync/wasm"));

/** Creates a cluster of programs. */
export const cluster = await load(WASM);
