// A program that uses everything that the JavaScript API has: each function, option, field, kind of event and error. It
// gives a normalised account of what it has seen: values as they are, sentences only as “text”.

import { KINDS, known, pick } from "../../released/harness/events.mjs";

/** Every option, away from what is usual. */
const OPTIONS = {
  servers: 3, seed: 11, electionTimeout: [200, 400], heartbeat: 60, latency: "5..15ms", disk: [0.5, 2], loss: 0.01, duplication: 0.005,
  noop: true, backtracking: "one-by-one", entriesPerMessage: 8, bytesPerMessage: 4096, entriesInFlight: 32, maxUncommitted: 40,
  preVote: true, checkQuorum: true, clients: 2, commandsPerSecond: 10, clientPatience: "300ms", clientAttempts: 3, duplicateTable: true,
  adoptHigherTerm: true, ignoreOldReplies: true, persistVote: true, persistEntries: true, upToDate: "last-term-then-length",
  rearmOnlyAsStated: true, randomizeTimeout: true, checkPrevLog: "always", replyFalseAtOnce: true, truncateOnlyOnConflict: true,
  commitToLastNewEntry: true, matchIndexFromSent: true, commitOnlyCurrentTerm: true, engine: 1,
};
const OFF = {
  seed: 12, adoptHigherTerm: false, ignoreOldReplies: false, persistVote: false, persistEntries: false, upToDate: "unchecked",
  rearmOnlyAsStated: false, randomizeTimeout: false, checkPrevLog: "never", replyFalseAtOnce: false, truncateOnlyOnConflict: false,
  commitToLastNewEntry: false, matchIndexFromSent: false, commitOnlyCurrentTerm: false, duplicateTable: false, noop: false,
};

const SERVER = [
  "id", "state", "stopped", "corruption", "role", "currentTerm", "votedFor", "log", "commitIndex", "lastApplied", "leader", "votes",
  "followers", "durable", "electionTimer", "heartbeatTimer", "frozen", "connected", "incarnation",
];
const TRAVELLING = ["id", "from", "to", "term", "sent", "arrives", "lost", "held", "copy", "kind"];
const BODIES = {
  RequestVote: ["candidateId", "lastLogIndex", "lastLogTerm"],
  PreVote: ["candidateId", "lastLogIndex", "lastLogTerm"],
  RequestVoteReply: ["voteGranted"],
  PreVoteReply: ["voteGranted"],
  AppendEntries: ["leaderId", "prevLogIndex", "prevLogTerm", "entryCount", "entries", "leaderCommit"],
  AppendEntriesReply: ["success", "matchIndex", "prevLogIndex", "conflictTerm", "firstIndex"],
  TimeoutNow: [],
  ConfirmTerm: ["read"],
  ConfirmTermReply: ["read"],
};

const seen = (view) => ({
  ...pick(view, ["engine", "seed", "now", "events", "nextEvent", "rulesOff", "links"]),
  servers: view.servers.map((server) => {
    const told = pick(server, SERVER);
    return { ...told, corruption: told.corruption === null ? null : typeof told.corruption };
  }),
  messages: view.messages.map((message) => pick(message, [...TRAVELLING, ...BODIES[message.kind]])),
  violations: view.violations.map((violation) => pick(violation, ["invariant", "server", "others", "term", "index", "at", "event"])),
});

/** What a call throws: its fields as they are, but for sentences. */
function thrown(call) {
  try {
    call();
  } catch (error) {
    const own = (names) => Object.fromEntries(names.filter((name) => name in error).map((name) => [name, error[name]]));
    return {
      name: error.name,
      is: [Error, RangeError, TypeError].filter((kind) => error instanceof kind).map((kind) => kind.name).join(" "),
      message: typeof error.message,
      ...own(["line", "column", "found", "at", "option"]),
      ...("expected" in error ? { expected: error.name === "RunError" ? error.expected : typeof error.expected } : {}),
      ...(error.mistakes ? { mistakes: error.mistakes.map((mistake) => ({ ...pick(mistake, ["line", "column", "found"]), expected: typeof mistake.expected, message: typeof mistake.message })) } : {}),
    };
  }
  return "nothing is thrown";
}

/** Scripts that bring every kind of event, message, decision, loss and end. */
const EVENTFUL = [
  [{ servers: 5, seed: 21 }, `elect S1\npropose S1 "set x 1"\nwait until all commit 2\ntransfer S1 S2\nwait until S2 leader\nread S2 "x"\nwait until read answered 1\nask c1 "incr n"\nwait until c1 answered 1
disconnect S3\npropose S2 "set y 2"\nwait 100ms\nconnect S3\ncut S2 S4\nwait 120ms\nheal S2 S4\ndisk S5 fill\npropose S2 "set z 3"\nwait until S5 stopped\ndisk S5 free\nrestart S5\ndisk S4 fail\npropose S2 "set z 4"\nwait until S4 stopped
crash S3\ndisk S3 set "state" "nonsense"\nrestart S3\npause S1\nwait 50ms\nresume S1\nreload S1\nreload-all\nwait until leader within 2s`],
  [{ servers: 5, seed: 22, preVote: true, checkQuorum: true }, "elect S1\npartition S1 S2 | S3 S4 S5\nwait until S1 follower within 2s\nwait until leader within 3s\nheal-all\ntimeout S2\nwait 400ms"],
  [{ servers: 3, seed: 23, loss: 0.3, duplication: 0.1 }, 'wait until leader within 9s\nwait 2s'],
  [{ servers: 5, seed: 24, noop: false, electionTimeout: 60_000, heartbeat: 60_000 }, `disk S1 holds term 2 log 1:a 2:b
disk S2 holds term 3 log 1:a 3:c 3:d\ndisk S3 holds term 3 log 1:a 3:c 3:d\ndisk S4 holds term 2 log 1:a 2:b\nelect S2\npropose S2 "e"\nwait 100ms\ntimeout S1\nwait 30ms
timeout S4\nwait for sent RequestVote S4 S5\ndrop RequestVote S4 S5\nwait 30ms\ncrash S5\nwait 100ms`],
  [{ servers: 5, seed: 25, noop: false }, `disk S1 holds term 3 log 1:a 2:b\ndisk S2 holds term 3 log 1:a\ndisk S5 holds term 3 log 1:a 3:c\nelect S1 within 3s\nwait 200ms`],
  [{ servers: 3, seed: 26, ...OFF }, "elect S1 within 9s\npropose S1 \"a\"\nwait 300ms\ncrash S1\nrestart S1\nwait 1s"],
  [{ servers: 3, seed: 27, disk: [40, 40] }, 'elect S1\npropose S1 "set x 1"\nwait for delivered AppendEntries S1 S2\nwait 5ms\ncrash S2\nrestart S2\ntimeout S2\nwait 3ms\ntimeout S2\nwait 500ms\ntimeout S3\nwait 1ms\ntimeout S3\nwait 300ms'],
];

export function account(Cluster) {
  const told = { class: Object.getOwnPropertyNames(Cluster.prototype).filter((name) => !/^(constructor|__)/.test(name)).sort().filter((name) => ["advance", "digest", "free", "link", "now", "record", "run", "seek", "step", "subscribe", "view"].includes(name)) };

  // Every option; each function that looks and moves.
  const cluster = new Cluster(OPTIONS);
  const heard = [];
  const end = cluster.subscribe((event) => heard.push(event));
  told.moves = [cluster.now, cluster.step(), cluster.now];
  cluster.advance(750.5);
  told.moves.push(cluster.now);
  told.expectations = cluster.run(["wait until leader within 5s", "expect leader", "expect invariants hold"]);
  told.heard = [heard.length, heard[0].number, heard.every(({ number }, place) => number === heard[0].number + place), heard.every(({ text, section }) => text && typeof section === "string")];
  end();
  const before = heard.length;
  cluster.advance(100);
  told.unheard = heard.length - before;
  told.view = seen(cluster.view());
  told.window = cluster.view({ from: 2, count: 2 }).servers.map(({ log }) => [log.lastIndex, log.lastTerm, log.entries.map(({ index }) => index)]);
  told.digest = cluster.digest();
  told.again = [cluster.record(), cluster.link(), `https://example.org/raftglass/${cluster.link()}`].map((source) => Cluster.from(source).digest() === told.digest);
  cluster.seek(300);
  told.past = [cluster.now, cluster.digest()];
  cluster.seek(900);
  told.later = [cluster.now, cluster.digest()];
  told.ends = (() => {
    const still = new Cluster({ servers: 1 });
    still.run("crash S1");
    return still.step();
  })();

  // Every kind of event, of message, of decision.
  const kinds = {};
  const values = { decisions: {}, lost: {}, stopped: {}, timers: {}, messages: {}, says: {}, bodies: {} };
  const count = (table, name) => { table[name] = (table[name] ?? 0) + 1; };
  told.runs = EVENTFUL.map(([options, lines]) => {
    const run = new Cluster(options);
    run.subscribe((event) => {
      kinds[event.kind] ??= known(event);
      if (event.kind === "decision") values.decisions[event.decision] ??= event.facts;
      if (event.kind === "lost") count(values.lost, event.why);
      if (event.kind === "crash") count(values.stopped, event.why);
      if (event.kind === "timeout") count(values.timers, event.timer);
      if (event.message) {
        count(values.messages, event.message.kind);
        count(values.says, event.message.says);
      }
      if (event.kind === "sent") {
        for (const message of run.view({ count: 0 }).messages) values.bodies[message.kind] ??= pick(message, BODIES[message.kind]);
      }
    });
    const failed = thrown(() => run.run(lines));
    return [run.now, run.digest(), failed === "nothing is thrown" ? "done" : failed];
  });
  const sorted = (table) => Object.fromEntries(Object.entries(table).sort(([one], [other]) => (one < other ? -1 : 1)));
  told.kinds = sorted(kinds);
  told.values = Object.fromEntries(Object.entries(values).map(([name, table]) => [name, sorted(table)]));
  told.unseen = Object.keys(KINDS).filter((kind) => !kinds[kind]);

  // The rules that are off are said, and both languages.
  told.rulesOff = new Cluster(OFF).view().rulesOff;
  const sentence = (language) => {
    Cluster.speak(language);
    const speaker = new Cluster({ servers: 1 });
    let said = "";
    speaker.subscribe(({ kind, text }) => { if (kind === "leader") said = text; });
    speaker.run("elect S1");
    return /[\u4e00-\u9fff]/.test(said) ? "Chinese" : said ? "English" : "nothing";
  };
  told.languages = [sentence("zh"), sentence("en")];

  // Every error.
  const three = () => new Cluster({ servers: 3 });
  const freed = three();
  freed.free();
  const mine = new Error("mine");
  told.errors = {
    script: thrown(() => three().run("elect S1\n  crush S2\npropose S1")),
    run: thrown(() => three().run("elect S1\nexpect S2 leader")),
    late: thrown(() => three().run("elect S1 within 1ms")),
    option: thrown(() => new Cluster({ nodes: 5 })),
    value: thrown(() => new Cluster({ servers: 1.5 })),
    range: thrown(() => new Cluster({ servers: 10 })),
    type: thrown(() => new Cluster({ servers: {} })),
    open: thrown(() => Cluster.from("#run=1.AAAA")),
    newer: thrown(() => Cluster.from("#run=2.AAAA")),
    far: thrown(() => three().advance(3_600_001)),
    window: thrown(() => three().view({ from: 0 })),
    language: thrown(() => Cluster.speak("fr")),
    listener: thrown(() => three().subscribe(5)),
    engine: thrown(() => new Cluster({ engine: 999 })),
    within: (() => {
      const listened = three();
      let error;
      listened.subscribe(() => { error ??= thrown(() => listened.advance(1)); });
      listened.advance(400);
      return error;
    })(),
    own: (() => {
      const listened = three();
      listened.subscribe(() => { throw mine; });
      try {
        listened.advance(400);
      } catch (error) {
        return error === mine;
      }
      return false;
    })(),
    freed: thrown(() => freed.digest()).is,
  };
  return told;
}
