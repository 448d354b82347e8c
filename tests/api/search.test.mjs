// `searchRuns`: a run that breaks when a rule of the paper is off.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Cluster, searchRuns, thrown } from "./package.mjs";

test("with a rule off a short run is found, which breaks again when it is opened", () => {
  const { runs, found } = searchRuns({ servers: 3, checkPrevLog: "never" });
  assert.ok(runs > 0 && found, "nothing was found");
  const cluster = Cluster.from(found.script);
  assert.deepEqual(cluster.view().rulesOff, ["check-prev-log=never"]);
  assert.ok(cluster.view().violations.length > 0);
  assert.match(found.text, /^This run violates /);
});

test("with all rules on nothing is found, and options have to fit", () => {
  assert.deepEqual(searchRuns({ servers: 3 }, 50), { runs: 50, found: null });
  assert.equal(searchRuns(undefined, 10).runs, 10);
  assert.ok(thrown(() => searchRuns({ servers: 10 })) instanceof RangeError);
  for (const runs of [-1, 0, 1.5, NaN, Infinity]) assert.ok(thrown(() => searchRuns({}, runs)) instanceof RangeError, `${runs}`);
});

test("a question is answered by many runs, and a run of each answer can be opened", () => {
  const lines = ["elect S1", "crash S1", "wait until leader within 300ms"];
  const { runs, yes, no, impossible, csv } = searchRuns({ seed: 7 }, 60, lines.join("; "));
  assert.deepEqual([runs, yes.runs + no.runs, impossible], [60, 60, { runs: 0, times: [], script: null }]);
  assert.ok(yes.runs > 0 && no.runs > 0 && yes.times.length === yes.runs && Math.max(...yes.times) < Math.max(...no.times));
  assert.ok(Cluster.from(yes.script).view().servers.some(({ role }) => role === "leader"));
  assert.equal(thrown(() => Cluster.from(no.script)).name, "RunError");
  const [head, ...rows] = csv.trimEnd().split("\n");
  assert.deepEqual([head, rows.length, rows[0].split(",")[0]], ["seed,answer,time_us", 60, "7"]);
  assert.deepEqual(searchRuns({ seed: 7 }, 60, lines).yes, yes);
  for (const mistaken of ["wait until leeder", "", "// wait 1s"]) {
    assert.equal(thrown(() => searchRuns({}, 5, mistaken)).name, "ScriptError", mistaken);
  }
});

test("runs that do not reach the question are counted apart", () => {
  const { runs, yes, no, impossible, summary } = searchRuns({}, 40, "raftglass loss=500000; elect S1 within 1s; crash S1; wait until leader within 300ms");
  assert.ok(impossible.runs > 0 && yes.runs + no.runs + impossible.runs === runs);
  assert.match(summary, new RegExp(`^Yes in ${yes.runs} of ${yes.runs + no.runs} runs .*\nNot counted: ${impossible.runs} of 40 runs`));
});
