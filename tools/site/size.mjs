// The size budget: what a first visit fetches before its first picture, as a host with brotli sends it.
// `node tools/site/size.mjs dist` prints the list and fails when the sum is over the budget. That the list is what a
// browser fetches is tested in tests/page/app/parts.test.mjs.

import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync, constants, gzipSync } from "node:zlib";
import { BUDGETS } from "./budgets.mjs";
import { pathsOf } from "./manifest.mjs";

/** What a first visit may fetch, in bytes; 1 kB is 1,000 of them. */
const BUDGET = BUDGETS.firstPictureKb * 1_000;
/** The largest size of raftglass.html, in bytes. */
const SINGLE_FILE_BUDGET = BUDGETS.singleFileKb * 1_000;

function sizes(bytes) {
  const params = { [constants.BROTLI_PARAM_QUALITY]: 11, [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length };
  return { raw: bytes.length, brotli: brotliCompressSync(bytes, { params }).length };
}

function row(name, { raw, brotli }) {
  console.log(`${name.padEnd(44)} ${String(raw).padStart(9)} ${String(brotli).padStart(9)}`);
}

function report(folder) {
  const measure = (file) => sizes(readFileSync(join(folder, file)));
  const counted = pathsOf(folder, "first").map((file) => ({ file, ...measure(file) }));
  row("fetched before the first picture", { raw: "bytes", brotli: "brotli" });
  for (const { file, ...size } of counted) row(file, size);
  const total = (key) => counted.reduce((sum, size) => sum + size[key], 0);
  row(`sum (budget ${BUDGET})`, { raw: total("raw"), brotli: total("brotli") });
  const gzipped = counted.reduce((sum, { file }) => sum + gzipSync(readFileSync(join(folder, file))).length, 0);
  row("sum with gzip, level 6", { raw: "", brotli: gzipped });
  row("fetched when it is needed", { raw: "", brotli: "" });
  for (const file of pathsOf(folder, "later", "write", "editor")) row(file, measure(file));
  const { size } = statSync(join(folder, "raftglass.html"));
  row(`raftglass.html (budget ${SINGLE_FILE_BUDGET})`, { raw: size, brotli: "" });
  if (size > SINGLE_FILE_BUDGET) return `raftglass.html is over its budget by ${size - SINGLE_FILE_BUDGET} bytes`;
  if (!counted.some(({ file }) => file.endsWith(".wasm"))) return "there is no program in it: was the page built?";
  const over = total("brotli") - BUDGET;
  return over > 0 ? `over the budget by ${over} bytes` : null;
}

const problem = report(process.argv[2]);
if (problem) {
  console.error(problem);
  process.exitCode = 1;
}
