// The CLI's part of `./dev bench features`.

import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as inputs from "./bench-features-inputs.mjs";

/** @import { Cost, Feature } from "./bench-features.mjs" */

/**
 * A call of the CLI. The `files` are in its folder, and its output must match `prints`.
 * @typedef {{ args: string, files?: Record<string, string>, prints: RegExp }} Call
 */

const MAX_MEMORY_KIB = 2 ** 20;
/** The status that a shell reports for SIGXCPU, with which a program ends at its limit on CPU time. */
const OUT_OF_TIME = 152;
const SEED = 2e14 + 1;

/** @type {(task: string, list: string, files?: Record<string, string>) => Call} */
const grade = (task, list, files = {}) => ({ args: `result ${task} list.csv`, files: { "list.csv": list, ...files }, prints: /^Student 0,.*,\d+,\d+,/m });
/** @type {(trace: string) => Call} */
const check = (trace) => ({ args: "check trace.txt", files: { "trace.txt": trace }, prints: /\bok\b/ });
/** @type {(options: string, script: string) => Call} */
const draw = (options, script) => ({ args: `picture run.raft -o -${options}`, files: { "run.raft": script }, prints: /<\/svg>/ });

/** @type {Feature<Call>[]} */
export const CLI_FEATURES = [
  {
    name: "`run`, virtual seconds",
    sizes: [60, 600],
    prepare: (seconds) => ({ args: "run run.raft", files: { "run.raft": inputs.busyRun(seconds) }, prints: /\bok\b/ }),
  },
  {
    name: "`run`, retries of a 65 kB command up to the size limit",
    sizes: [100_000],
    prepare: () => ({ args: "run run.raft", files: { "run.raft": inputs.RETRIES }, prints: /MiB/ }),
  },
  { name: "`check`, calls", sizes: [4_000, 40_000], prepare: (calls) => check(inputs.trace(calls, 5_000)) },
  { name: "`check`, calls with equal times", sizes: [4_000, 40_000], prepare: (calls) => check(inputs.trace(calls, 0)) },
  { name: "`search`, runs", sizes: [200, 2_000], prepare: (runs) => ({ args: `search --runs ${runs}`, prints: /runs/ }) },
  {
    name: "`search --ask`, runs",
    sizes: [1_000, 10_000],
    prepare: (runs) => ({ args: `search --ask 'elect S1; crash S1; wait until leader within 300ms' --runs ${runs}`, prints: /runs/ }),
  },
  { name: "`picture`, s of virtual time", sizes: [1, 10], prepare: (seconds) => draw("", inputs.busyRun(seconds)) },
  { name: "`picture`, bytes per value", sizes: [20, 20_000], prepare: (bytes) => draw("", inputs.writes(bytes)) },
  { name: "`picture --still`, virtual seconds", sizes: [60, 600], prepare: (seconds) => draw(" --still", inputs.busyRun(seconds)) },
  {
    name: "`storyboard`, steps",
    sizes: [20, 200],
    prepare: (steps) => ({ args: "storyboard week.raft -o -", files: { "week.raft": inputs.lesson(steps) }, prints: /<\/html>/ }),
  },
  ...["", " --moodle"].map((format) => ({
    name: `\`exam${format}\`, versions of 20 questions`,
    sizes: [4, 26],
    prepare: (/** @type {number} */ versions) => ({
      args: `exam${format} --seed ${SEED} --questions 20 --versions ${versions}`,
      prints: /exam-key\.html|<\/quiz>/,
    }),
  })),
  {
    name: "`exam --trace`, calls",
    sizes: [4_000, 40_000],
    prepare: (calls) => ({ args: `exam --seed ${SEED} --trace trace.txt`, files: { "trace.txt": inputs.trace(calls, 5_000) }, prints: /exam-key\.html/ }),
  },
  {
    name: "`exam --solve`, questions",
    sizes: [80, 800],
    prepare: (count) => ({ args: "exam --solve exam.json", files: { "exam.json": inputs.unsolvedQuestions(count) }, prints: /S1.*S5/ }),
  },
  {
    name: "`result`, students of a lesson",
    sizes: [300, 3_000],
    prepare: (students) => grade("week.raft", inputs.lessonCodes(students), { "week.raft": inputs.lesson(20) }),
  },
  { name: "`result`, students of a challenge", sizes: [300, 3_000], prepare: (students) => grade("elect-s3", inputs.challengeCodes(students)) },
  {
    name: "`result`, students with 10 questions each",
    sizes: [300, 3_000],
    prepare: (students) => grade("'practice=*10'", inputs.practiceCodes(students)),
  },
  {
    name: "`result`, codes for the wrong task",
    sizes: [300, 3_000],
    prepare: (students) => ({ ...grade("'practice=*5'", inputs.practiceCodes(students)), prints: /^Student 0,.*is 10, not 5/m }),
  },
  {
    name: "`scorm`, steps",
    sizes: [20, 200],
    prepare: (steps) => ({ args: "scorm week.raft", files: { "week.raft": inputs.lesson(steps) }, prints: /week\.zip/ }),
  },
];

/**
 * Runs the CLI in a new folder, with limits on its memory and CPU time.
 * @param {string} cli
 * @param {Call} call
 * @param {number} maxSeconds
 * @returns {Cost}
 */
export function measureCall(cli, { args, files = {}, prints }, maxSeconds) {
  const cwd = mkdtempSync(join(tmpdir(), "raftglass-features-"));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  // Node does not report a child's CPU time.
  const script = `ulimit -c 0; ulimit -S -t ${maxSeconds}; ulimit -v ${MAX_MEMORY_KIB}; TIMEFORMAT='%U %S'; time "$0" ${args} 2>&1`;
  const env = { ...process.env, LC_ALL: "C" };
  const { status, stdout, stderr } = spawnSync("bash", ["-c", script, cli], { cwd, env, encoding: "utf8", maxBuffer: Infinity });
  rmSync(cwd, { recursive: true });
  const isCut = status === OUT_OF_TIME;
  if (!isCut && !prints.test(stdout)) throw new Error(`status ${status}: ${stdout.slice(0, 300)}`);
  const [user, system] = stderr.trim().split(/\s/).slice(-2).map(Number);
  return { seconds: user + system, isCut };
}
