// `./dev bench lab`: how long the tests of `raftglass lab` take with correct Rafts in other languages.
//
// bench-lab.mjs COMMAND [ROUNDS]

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const [command, rounds = "5"] = process.argv.slice(2);
const AIM = 10;
/** @param {string} name */
const program = (name) => fileURLToPath(new URL(`../tests/programs/${name}`, import.meta.url));
/** The interpreter itself: what stands for it on the path may be a script that looks for it at each start. */
const python = execFileSync("python3", ["-c", "import sys; print(sys.executable)"], { encoding: "utf8" }).trim();
const PROGRAMS = { Python: [python, program("raft.py")], JavaScript: [process.execPath, program("raft.js")] };

/**
 * Seconds of all tests. A test that fails ends this.
 * @param {string[]} words
 * @param {string} folder
 */
function measure(words, folder) {
  const begin = performance.now();
  execFileSync(resolve(command), ["lab", "--json", "--", ...words], { cwd: folder });
  return (performance.now() - begin) / 1000;
}

const folder = mkdtempSync(join(tmpdir(), "raftglass-lab-"));
console.log(`All tests of \`raftglass lab\` with the correct Rafts of \`tests/programs\`, one seed each, ${rounds} rounds: the median (the fastest to the
slowest).

| language | seconds |
|---|---:|`);
for (const [language, words] of Object.entries(PROGRAMS)) {
  const times = Array.from({ length: Number(rounds) }, () => measure(words, folder)).sort((one, other) => one - other);
  const median = times[Math.floor(times.length / 2)];
  console.log(`| ${language} | ${median.toFixed(1)} (${times[0].toFixed(1)}–${times[times.length - 1].toFixed(1)}) |`);
  if (language === "Python") console.error(`The aim is ${median < AIM ? "met" : "missed"}: below ${AIM} seconds in Python.`);
}
rmSync(folder, { recursive: true });
