// `./dev bench lab`: how long the tests of `raftglass lab` take with correct Rafts in other languages.
//
// bench-lab.mjs COMMAND [ROUNDS]

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const [command, rounds = "3"] = process.argv.slice(2);
/** The default run may take at most so many times as long as MIT's tests alone. */
const AIM = 3;
const MIT_PARTS = ["elections", "agreement", "persistence"];
/** @param {string} name */
const program = (name) => fileURLToPath(new URL(`../../tests/fixtures/programs/${name}`, import.meta.url));
/** The interpreter itself: what stands for it on the path may be a script that looks for it at each start. */
const python = execFileSync("python3", ["-c", "import sys; print(sys.executable)"], { encoding: "utf8" }).trim();
const PROGRAMS = { Python: [python, program("raft.py")], JavaScript: [process.execPath, program("raft.js")] };

/**
 * Seconds of these parts, or of all if there are none. A test that fails ends this.
 * @param {string[]} parts
 * @param {string[]} words
 * @param {string} folder
 */
function measure(parts, words, folder) {
  const begin = performance.now();
  execFileSync(resolve(command), ["lab", ...parts, "--json", "--", ...words], { cwd: folder });
  return (performance.now() - begin) / 1000;
}

const folder = mkdtempSync(join(tmpdir(), "raftglass-lab-"));
console.log(`Seconds that \`raftglass lab\` takes for one seed with the correct Rafts in \`tests/fixtures/programs\`: median (fastest to slowest)
of ${rounds} rounds.

| language | MIT's tests | with \`safety\` |
|---|---:|---:|`);
for (const [language, words] of Object.entries(PROGRAMS)) {
  const [mit, all] = [MIT_PARTS, []].map((parts) => {
    const times = Array.from({ length: Number(rounds) }, () => measure(parts, words, folder)).sort((one, other) => one - other);
    const median = times[Math.floor(times.length / 2)];
    return { median, text: `${median.toFixed(1)} (${times[0].toFixed(1)}–${times[times.length - 1].toFixed(1)})` };
  });
  console.log(`| ${language} | ${mit.text} | ${all.text} |`);
  console.error(`The aim is ${all.median <= AIM * mit.median ? "met" : "missed"} in ${language}: at most ${AIM} times as long as MIT's tests.`);
}
rmSync(folder, { recursive: true });
