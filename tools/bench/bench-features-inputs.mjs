// The inputs of `./dev bench features`. They use only formats that 0.9.1 reads too, so that releases can be compared.

/** @type {(count: number, line: (index: number) => string) => string} */
const lines = (count, line) => Array.from({ length: count }, (_, index) => `${line(index)}\n`).join("");

/**
 * Returns a script in which three clients send commands to five servers.
 * @param {number} seconds
 */
export const busyRun = (seconds) => `raftglass seed=1 clients=3\nwait ${seconds}s\n`;

/**
 * Returns a script of 20 writes.
 * @param {number} bytes the size of each value
 */
export const writes = (bytes) =>
  `raftglass servers=5\nelect S1\n${lines(20, (index) => `propose S1 "set x ${index}${"y".repeat(bytes)}"\nwait 50ms`)}`;

/** A short script whose log would grow to 6.5 GB: a client retries a large command without a majority. */
export const RETRIES = `raftglass servers=3 client-patience=1ms client-attempts=100000
elect S1
ask c1 "set x ${"y".repeat(65_000)}"
crash S2
crash S3
wait 100s
`;

/**
 * Returns a lesson in which each step writes a value, and each fourth asks a question.
 * @param {number} steps
 */
export function lesson(steps) {
  const question = (/** @type {number} */ step) =>
    `? Is write ${step} applied?\nanswer "Yes" when S1 key x ${step}\nanswer "No" when S1 key x ${step - 1}`;
  const text = (/** @type {number} */ step) => (step % 4 === 2 ? question(step) : `> This is step ${step}.`);
  return `raftglass seed=1\nelect S1\n${lines(steps, (step) => `${text(step)}\npropose S1 "set x ${step}"\nwait 50ms`)}`;
}

/**
 * Returns the trace of a correct Raft, in which one leader replicates to two followers.
 * @param {number} calls
 * @param {number} interval microseconds between two AppendEntries; 0 imitates a coarse clock
 */
export function trace(calls, interval) {
  return lines(calls, (call) => {
    const [index, at] = [Math.floor(call / 2) - 1, 2 + (call % 2)];
    const t = 1_797_610_667_000_000 + (index < 0 ? call * 5_000 : 10_000 + call * interval);
    const common = { t, us: index < 0 ? 50 : interval / 100, at };
    if (index < 0) {
      const args = { Term: 1, CandidateId: 1, LastLogIndex: 0, LastLogTerm: 0 };
      return JSON.stringify({ ...common, rpc: "RequestVote", args, reply: { Term: 1, VoteGranted: true } });
    }
    const Entries = [{ Term: 1, Command: index }];
    const args = { Term: 1, LeaderId: 1, PrevLogIndex: index, PrevLogTerm: Math.min(index, 1), Entries, LeaderCommit: index };
    return JSON.stringify({ ...common, rpc: "AppendEntries", args, reply: { Term: 1, Success: true } });
  });
}

/** @type {(students: number, code: (student: number) => string) => string} */
const classList = (students, code) => `Name,Code\n${lines(students, (student) => `Student ${student},"${code(student)}"`)}`;

/**
 * Returns a class list with codes of `lesson(20)`.
 * @param {number} students
 */
export const lessonCodes = (students) =>
  classList(students, (student) => `answers=${[0, 1, 2, 3, 4].map((question) => 1 + ((student >> question) & 1)).join(".")}`);

/**
 * Returns a class list with solutions of the challenge `elect-s3`.
 * @param {number} students
 */
export const challengeCodes = (students) =>
  classList(students, () => "run=1.MdUU5dDV1bsJAEAIA9D-phBuAn-o-y-mnTYOYJsmEAhvwweP2zNuUb1hQNoZj0m8jBH4bC8B");

/** Kinds and levels of questions that always have a first option. */
const PRACTISED = ["elected-1", "possible-1", "statements-1", "rule-1", "lost-2", "elected-2", "possible-2", "rule-2", "lost-3", "statements-3"];

/**
 * Returns a class list with codes of `practice=*10`. Each student has other questions.
 * @param {number} students
 */
export const practiceCodes = (students) =>
  classList(students, (student) => `practice=${PRACTISED.map((question) => `${question}-${2e14 + student}~1`).join(",")}`);

/**
 * Returns questions for `exam --solve`.
 * @param {number} count
 */
export const unsolvedQuestions = (count) =>
  lines(count, (index) => JSON.stringify({ kind: "elected", servers: { S1: [1, 1, 2 + index], S2: [1, 1], S3: [1, 1, 1], S4: [1], S5: [1, 1, 2 + index] } }));
