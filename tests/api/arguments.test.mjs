// What is handed over wrongly is refused in words that say what is wanted, and one thing means the same everywhere.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Cluster, checkResult, searchRuns, thrown } from "./package.mjs";

/** The name and the message of what a call throws. */
const said = (call) => {
  const { name, message } = thrown(call);
  return `${name}: ${message}`;
};

test("a cluster that was freed says so, whatever is asked of it", () => {
  const cluster = new Cluster({ servers: 3 });
  const end = cluster.subscribe(() => {});
  cluster.free();
  cluster.free();
  end();
  const calls = {
    run: () => cluster.run("elect S1"), advance: () => cluster.advance(1), step: () => cluster.step(), seek: () => cluster.seek(0),
    subscribe: () => cluster.subscribe(() => {}), view: () => cluster.view(), digest: () => cluster.digest(),
    record: () => cluster.record(), link: () => cluster.link(), now: () => cluster.now,
  };
  for (const [name, call] of Object.entries(calls)) assert.match(said(call), /^ClusterError: this cluster has been freed/, name);
  const disposed = new Cluster();
  disposed[Symbol.dispose]?.();
  if (Symbol.dispose) assert.match(said(() => disposed.step()), /freed/);
});

test("a listener cannot free the cluster in the middle of a call, and the call goes on", () => {
  const cluster = new Cluster({ servers: 3 });
  const refused = new Set();
  const end = cluster.subscribe(() => refused.add(said(() => cluster.free())));
  cluster.advance(500);
  end();
  assert.equal(cluster.now, 500);
  assert.match([...refused].join(), /^ClusterError: this cluster is in a call[^,]*$/);
  cluster.free();
});

test("a method without its cluster says how it is called", () => {
  const { view, free } = new Cluster();
  for (const call of [() => view(), () => free(), () => view.call({}), () => view.call(5), () => Cluster.prototype.now]) {
    assert.match(said(call), /^TypeError: .*cluster\.view\(\)/);
  }
});

/**
 * An object as a framework has it that wants to know of changes: with a proxy around it and all that is in it.
 * @template {object} T
 * @param {T} object
 * @returns {T}
 */
const observed = (object) => new Proxy(object, {
  get(target, key, self) {
    const value = Reflect.get(target, key, self);
    return typeof value === "object" && value ? observed(value) : value;
  },
});

test("a cluster can be in the state of a framework that observes it", () => {
  const cluster = observed(new Cluster({ servers: 3 }));
  cluster.run("elect S1");
  assert.equal(cluster.now, cluster.view().now);
  cluster.free();
  assert.match(said(() => cluster.step()), /freed/);
});

test("options are an object with names, and nothing that only looks like one", () => {
  for (const value of [new Map([["servers", 3]]), new Date(), new Set(), [], [5], "servers=3", 5, null, () => {}, Promise.resolve()]) {
    assert.match(said(() => new Cluster(value)), /^TypeError: options must be an object like \{ servers: 3 \}/);
  }
  class Options {
    servers = 3;
  }
  for (const value of [new Options(), Object.assign(Object.create(null), { servers: 3 }), { servers: 3, seed: undefined }]) {
    assert.equal(new Cluster(value).view().servers.length, 3);
  }
  for (const value of [{}, Object.create(null), undefined]) assert.equal(new Cluster(value).view().servers.length, 5);
});

/** The set-up that options lead to, as a script's line has it. */
const setup = (options) => new Cluster(options).record().split("\n").find((line) => line.startsWith("raftglass"));

test("a number is in milliseconds, and a string has its unit", () => {
  const same = (...options) => new Set(options.map(setup)).size === 1;
  assert.ok(same({ heartbeat: 50 }, { heartbeat: "50ms" }, { heartbeat: "50 ms" }, { heartbeat: "50000us" }, {}));
  assert.ok(same({ latency: [10, 20] }, { latency: "10..20ms" }));
  assert.ok(same({ latency: 10 }, { latency: [10, 10] }, { latency: "10ms" }));
  assert.ok(!same({ latency: 0 }, {}));
  assert.match(said(() => new Cluster({ server: 3 })), /^RangeError: option server: found 3, expected servers$/);
  for (const loss of ["0.2", "20%"]) assert.match(said(() => new Cluster({ loss })), /a fraction from 0 to 1/);
});

test("a duration in a string needs its unit, unless it is stored or graded", () => {
  const script = "raftglass servers=3\nelect S1\ncrash S1\n? A leader?\nanswer No when no leader\nanswer Yes when leader\nwait 2000";
  for (const [name, call] of [
    ["RangeError", () => new Cluster({ heartbeat: "40000" })],
    ["RangeError", () => new Cluster({ latency: "2000..9000" })],
    ["ScriptError", () => new Cluster().run("wait 2000")],
    ["ScriptError", () => Cluster.from(script)],
    ["ScriptError", () => searchRuns({}, 5, "wait until leader within 300")],
  ]) assert.match(said(call), new RegExp(`^${name}: .*a unit: ms, or us to keep the run as it was`, "s"));
  assert.equal(checkResult(script, "answers=1").points, 1);
  const record = (duration) => Cluster.from(`raftglass engine=1 seed=1 servers=3\n@0 #0 timer S1 ${duration}`).record();
  assert.equal(record("2000"), record("2ms"));
});

test("a fraction in a string is in millionths, and the console says so", (t) => {
  const warn = t.mock.method(console, "warn", () => {});
  const warnings = () => {
    const texts = warn.mock.calls.map(({ arguments: [text] }) => text);
    warn.mock.resetCalls();
    return texts;
  };
  assert.equal(setup({ loss: "250000" }), setup({ loss: 0.25 }));
  const [text, ...more] = warnings();
  assert.match(text, /^raftglass: option loss is a string, so it is read as parts per million/);
  assert.deepEqual(more, []);
  setup({ heartbeat: "40ms", latency: 5, loss: 0.02, servers: "3", noop: "off" });
  assert.deepEqual(warnings(), []);
});

test("a window names what it shows", () => {
  const cluster = new Cluster();
  for (const value of [[], [1, 2], new Date(), null, 5, "x"]) assert.match(said(() => cluster.view(value)), /^TypeError: window must be an object \{ from, count \}/);
  assert.match(said(() => cluster.view({ last: 5 })), /^RangeError: .*\{ from, count \}; unknown key last/);
  assert.equal(cluster.view({}).servers.length, 5);
});

test("errors of lines name line and column in their sentences, too", () => {
  const cluster = new Cluster({ servers: 3 });
  assert.match(said(() => cluster.run("elect S1\n  crush S2")), /^ScriptError: line 2, column 3: /);
  assert.match(said(() => cluster.run("elect S1\nexpect S2 leader")), /^RunError: line 2, /);
});

test("what a long log holds instead is in the error, and its message can be read", () => {
  const cluster = new Cluster({ servers: 1 });
  cluster.run(["elect S1", ...Array.from({ length: 2_000 }, (_, turn) => `propose S1 "set x ${turn}"`)]);
  const { message, found } = thrown(() => cluster.run("expect S1 log 1:a"));
  assert.ok(message.length < 1_100 && found[0].length > 20_000, `${message.length}, ${found[0].length}`);
});

test("more lines than one call does are refused at once", () => {
  const cluster = new Cluster();
  for (const lines of ["expect no leader\n".repeat(600_000), Array(600_000).fill("expect no leader")]) {
    assert.match(said(() => cluster.run(lines)), /^RangeError: lines are too large: 10 MiB \(limit 4 MiB\)/);
  }
  assert.equal(cluster.run("expect no leader\n".repeat(1_000)), 1_000);
});

test("a hundred mistakes are listed, and it is said how many more there are", () => {
  const cluster = new Cluster();
  const { mistakes, more, message, line } = thrown(() => cluster.run("crush S1\n".repeat(12_345)));
  assert.deepEqual([mistakes.length, mistakes.at(-1).line, more, line], [100, 100, 12_245, 1]);
  assert.match(message, /\(and 12344 more\)$/);
  const few = thrown(() => cluster.run("crush S1\n".repeat(100)));
  assert.deepEqual([few.mistakes.length, few.more], [100, 0]);
});
