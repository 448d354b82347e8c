// What `readTrace` returns: the events of another Raft, each compared with Figure 2 of the paper.

import type { Entry } from "./view.js";

/** A file with the traces of one or more tests. */
export interface Trace {
  /** In the order of the file, within each run. */
  tests: TraceTest[];
  /** How many lines are incomplete and were skipped. */
  torn: number;
  /** The numbers of complete lines and of tests that were skipped, by reason. */
  skipped: {
    /** Lines that are not valid JSON, or have a missing or invalid field. Their test is not judged, unless it is wrong. */
    malformed: number;
    /** Lines with an unknown `event`. */
    unknownEvents: number;
    /** Lines of a run that has not started in this file, or is over. */
    otherRuns: number;
    /** Lines between two tests, or of a group without calls. */
    outsideTests: number;
    /** `step` lines that cannot be shown. They never affect a verdict. */
    steps: number;
    /** Tests, or phases of a test, without any event. */
    emptyTests: number;
  };
  /** How many lines are something else, such as what the program prints. */
  otherLines: number;
  /** The number of lines that were read if the file exceeds a limit or is a damaged gzip file, and otherwise `null`. */
  truncatedAt: number | null;
}

export interface TraceTest {
  /** What the tester calls it; empty if it does not say. */
  name: string;
  /** Whether the tester says that it failed; `null` if it says nothing, as after a panic. */
  failed: boolean | null;
  /** Whether the test has no end, although the trace records ends. */
  unfinished: boolean;
  /** The overall outcome: the first of these that applies. */
  outcome: "wrong" | "hangs" | "failed" | "unfinished" | "notJudged" | "harmless" | "ok";
  /** Reports of servers that hang. A hang is `lasting` if the server never continues. */
  hangs: { line: number; text: string; lasting: boolean }[];
  /** Descriptions of patterns that suggest a mistake. */
  hints: string[];
  /** In the order of the lines. */
  events: TraceEvent[];
  /** The first event that breaks Figure 2. */
  first: TraceFault | null;
  /** How many replies cannot be judged from this trace. */
  unsure: number;
  /** How many replies were judged. */
  judged: number;
  /** Why the test cannot be judged, or `null`. */
  notJudged: string | null;
  /** The extent of each check. One that covered the whole test has nothing in `unchecked`. */
  checks: {
    name: "replies" | "elections" | "logs" | "commits" | "persistence" | "applies" | "liveness";
    /** Whether it ran on at least a part of the test. */
    ran: boolean;
    /** `line` is the first line that is affected, or `null` for the whole test. */
    unchecked: { reason: string; line: number | null; text: string }[];
  }[];
  /** How many calls have left no line. */
  missing: number;
}

export interface TraceFault {
  /** The place of the event in `events`. */
  event: number;
  /** Its line in the file, from 1. */
  line: number;
  /** What shows it: a reply; a request that nobody may send; a command that is applied; time without a leader. */
  kind: "reply" | "request" | "apply" | "liveness";
  /** The section of the paper, such as `§5.4.1`. */
  section: string;
  /** What was done, and what should have been. */
  text: string;
  /** Whether it causes no other errors, and cannot be the reason why the test did not pass. */
  harmless: boolean;
}

/** What became of a call: a reply, or what the network lost. */
export interface TraceReply {
  lost: "request" | "reply" | null;
  term: number | null;
  /** voteGranted or success. For a snapshot, whether the reply has no later term. */
  agreed: boolean | null;
}

/** What happened. Servers have the names of the trace: S0 is the server 0. */
export type TraceEvent = {
  /** Its line in the file, from 1. */
  line: number;
  /** When, in microseconds; for a call, when its handler began. */
  time: number;
  /** Where it happened: for a call, who was asked. */
  server: string | null;
  /** What Figure 2 says to it: `follows` is wrong, too, but perhaps because of what was wrong before; `null` has nothing to judge. */
  verdict: "right" | "unsure" | "wrong" | "follows" | null;
  fault: TraceFault | null;
} & (
  // The indexes of calls count from 1, as in the paper. Sentences use the numbering of the traced program.
  | { kind: "RequestVote"; from: string; term: number; lastLogIndex: number; lastLogTerm: number; reply: TraceReply }
  | {
      kind: "AppendEntries";
      from: string;
      term: number;
      prevLogIndex: number;
      prevLogTerm: number;
      /** How many entries it carries, of which the first hundred are in `entries`. */
      entryCount: number;
      entries: Entry[];
      leaderCommit: number;
      reply: TraceReply;
    }
  | { kind: "InstallSnapshot"; from: string; term: number; lastIncludedIndex: number; lastIncludedTerm: number; reply: TraceReply }
  | { kind: "other"; name: string }
  | { kind: "start" | "crash" | "connect" | "disconnect" | "save" }
  | { kind: "apply"; index: number; command: string }
  | { kind: "applySnapshot"; index: number }
  | { kind: "late"; number: number; after: number }
);
