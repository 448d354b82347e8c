// `readTrace`: the trace of another Raft, judged.

import assert from "node:assert/strict";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { readTrace, thrown } from "./package.mjs";

const vote = (time, at, candidate, granted) =>
  JSON.stringify({
    t: time,
    us: 50,
    at,
    rpc: "RequestVote",
    args: { Term: 1, CandidateId: candidate, LastLogIndex: 0, LastLogTerm: 0 },
    reply: { Term: 1, VoteGranted: granted },
  });
const TRACE = ["S0 stands", vote(1000, 1, 0, true), vote(2000, 2, 0, true), vote(3000, 1, 2, true), ""].join("\n");

test("a trace is told event by event, with the first wrong one", () => {
  const { tests, torn, otherLines } = readTrace(TRACE);
  assert.deepEqual([tests.length, torn, otherLines], [1, 0, 1]);
  const { skipped } = readTrace(`${TRACE}\n{"t":1,"event":"save"}`);
  assert.deepEqual(skipped, { malformed: 1, unknownEvents: 0, otherRuns: 0, outsideTests: 0, steps: 0, emptyTests: 0 });
  const [{ events, first, unsure }] = tests;
  assert.deepEqual(events.map(({ verdict }) => verdict), ["right", "right", "wrong"]);
  assert.deepEqual(first, events[2].fault);
  assert.equal(unsure, 0);
  assert.deepEqual([first.event, first.line, first.kind, first.section], [2, 4, "reply", "§5.2"]);
  assert.match(first.text, /^S1 votes for S2 in term 1\. According to Figure 2, it must not: it has already voted/);
  const { kind, server, from, term, lastLogIndex, reply } = events[0];
  assert.deepEqual([kind, server, from, term, lastLogIndex], ["RequestVote", "S1", "S0", 1, 0]);
  assert.deepEqual(reply, { lost: null, term: 1, agreed: true });
});

test("a line that is not valid JSON leaves its test not judged", () => {
  const invalid = TRACE.replace(/true}}\n$/, "True}}\n");
  const { tests, torn, skipped } = readTrace(invalid);
  assert.deepEqual([tests[0].outcome, torn, skipped.malformed], ["notJudged", 0, 1]);
  assert.match(tests[0].notJudged, /^line 4 is not valid JSON/);
  assert.match(thrown(() => readTrace(TRACE.replaceAll("true", "True"))).message, /^line 2 is not valid JSON/);
});

test("bytes are read as text is, also gzipped", () => {
  assert.deepEqual(readTrace(new Uint8Array(gzipSync(TRACE))), readTrace(TRACE));
});

test("a cut gzip file is read in part, and is not ok", () => {
  const cut = (text) => new Uint8Array(gzipSync(text).subarray(0, -4));
  const { tests, truncatedAt } = readTrace(cut(`${vote(1000, 1, 0, true)}\n`));
  assert.deepEqual([tests[0].outcome, truncatedAt], ["notJudged", 1]);
  assert.match(tests[0].notJudged, /^the gzip file is damaged or cut off/);
  assert.equal(readTrace(cut(TRACE)).tests[0].outcome, "wrong");
});

test("what is no trace is an error of its own", () => {
  assert.equal(thrown(() => readTrace("ok")).name, "TraceError");
  assert.match(thrown(() => readTrace("000173 VOTE S1 votes for S2")).message, /the file has 1 log lines in dslogs format/);
  assert.ok(thrown(() => readTrace(5)) instanceof TypeError);
});
