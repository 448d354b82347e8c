// The events and answers that "Test your Raft" shows, and the skeletons that it offers.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { examples } from "./examples.mjs";

const ROOT = new URL("../../", import.meta.url);
const read = (path) => readFileSync(new URL(path, ROOT), "utf8");
const PAGE = read("docs/tutorials/test-your-raft.md");
const ELECTION_PROGRAM = examples(PAGE).find(({ language }) => language === "python").code;
const COMPLETE_PROGRAM = read("tests/fixtures/programs/tutorial.py");
const SKELETONS = "src/cli/lab/skeleton/";

/** Returns the events that the page shows before a heading, each with its server and its answer. */
function exchangesBefore(heading) {
  assert.ok(PAGE.includes(heading), heading);
  return [...PAGE.split(heading)[0].matchAll(/^```jsonc\n([^]*?)^```/gm)].map(([, block]) => {
    const [, id, event, answer] = /^\/\/ Event for S(\d)\n([^]*)\/\/ Answer of S\1\n([^]*)$/.exec(block);
    return { id: Number(id), event: JSON.parse(event), answer: JSON.parse(answer) };
  });
}

/** Asserts that a Python program gives the answers of the exchanges. */
function assertAnswers(program, exchanges) {
  assert.ok(exchanges.length > 0);
  for (const [id, shown] of Map.groupBy(exchanges, (exchange) => exchange.id)) {
    // The page does not show the first start of every server.
    const start = { event: "start", time: 0, random: 0, id, peers: [1, 2, 3].filter((peer) => peer !== id), disk: {} };
    const input = [start, ...shown.map(({ event }) => event)].map((event) => `${JSON.stringify(event)}\n`).join("");
    const [, ...answers] = execFileSync("python3", ["-c", program], { input, encoding: "utf8" }).trim().split("\n");
    assert.deepEqual(answers.map((line) => JSON.parse(line)), shown.map(({ answer }) => answer), `S${id}`);
  }
}

test("the election program gives the answers of the election", () => {
  assertAnswers(ELECTION_PROGRAM, exchangesBefore("## 4. Replication"));
});

test("a Raft that saves nothing gives the answers of the election and the command", () => {
  assertAnswers(COMPLETE_PROGRAM.replaceAll(/self\.save_.*/g, "pass"), exchangesBefore("## 5. Persistence"));
});

test("a complete Raft gives the answers of the restart", () => {
  assertAnswers(COMPLETE_PROGRAM, exchangesBefore("## Next steps").slice(exchangesBefore("## 5. Persistence").length));
});

test("the election program has the main loop of the skeleton", () => {
  const mainLoop = (program) => /^for line in sys\.stdin:[^]*/m.exec(program)[0];
  assert.equal(mainLoop(ELECTION_PROGRAM), mainLoop(read(`${SKELETONS}my_raft.py`)));
});

test("the opening comment of each skeleton shows the fields of an answer", () => {
  const table = PAGE.split("| field | what it does |")[1].split("\n\n")[0];
  const fields = table.match(/(?<=^\| `)\w+/gm);
  assert.equal(fields.length, 8);
  for (const file of readdirSync(new URL(SKELETONS, ROOT))) {
    const [comment] = /^"""[^]*?"""|^(\/\/.*\n)+/.exec(read(SKELETONS + file));
    const isShown = (field) => new RegExp(`(answer\\S*"|answer\\.|//   |adds "?(term"? and "?)?)${field}\\b`, "i").test(comment);
    assert.deepEqual(fields.filter((field) => !isShown(field)), [], file);
  }
});
