// Runs the services of each release with today's crate, on directories that the release has written. Where a scenario has the
// parameter `next`, it runs twice, with and without the upgrade, and the clients must see the same.

import assert from "node:assert/strict";
import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { Cluster, SERVERS, output } from "./cluster.mjs";
import { buildKvServer, buildService } from "./programs.mjs";

const RELEASES = {
  d56feac: buildService("d56feac", ["before_0_2", "before_0_3"]),
  "0.2.0": buildService("becd950", ["before_0_3"]),
  "0.3.0": buildService("3784daf0", []),
  "0.4.0": buildService("3181b768", []),
  "0.5.0": buildService("d7fb2752", []),
  "0.6.0": buildService("a8ed881d", []),
  "0.7.0": buildService("3ff93104", []),
  "0.8.0": buildService("425001d5", []),
  "0.9.0": buildService("b45517db", []),
};
const { "0.2.0": V2, "0.3.0": V3, "0.4.0": V4 } = RELEASES;

const STOPS_WITH_ADVICE = /cannot apply entry .*`continues_after_panic`/;

/** Tests that `scenario` returns `expected`, whether its program `next` is the old build or the upgraded one. */
function testSameResult(name, { old, upgraded }, expected, scenario) {
  test(name, async (t) => {
    const [before, after] = [await Cluster.create(t), await Cluster.create(t)];
    assert.deepEqual(await scenario(before, old, old), expected, "with the release");
    await before.kill(...SERVERS);
    assert.deepEqual(await scenario(after, old, upgraded), expected, "with today's crate");
  });
}

/** Returns what each server reads. */
const readAll = (cluster, program, ...args) => Promise.all(SERVERS.map((number) => cluster.askServer(number, program, ...args)));
const sums = (cluster, program) => readAll(cluster, program, "line", "sum");

/** Starts the service `sum`, and returns the replies to `lines` once all servers have applied them. */
async function startSum(cluster, program, lines) {
  await cluster.startAll(program, "sum");
  const replies = [];
  for (const line of lines) replies.push(await cluster.ask(program, "line", line));
  await sums(cluster, program);
  await cluster.waitUntilAllHaveMet();
  return replies;
}

// These releases had no `node::tcp`, so their example was a host of its own.
for (const [commit, directories] of [["e872fd2", "many"], ["732b579", "log-file"]]) {
  const program = buildKvServer(commit);
  test(`${commit}: kv_server serves its directories`, async (t) => {
    const cluster = await Cluster.create(t);
    await cp(new URL(`../disks/${directories}`, import.meta.url), cluster.folder, { recursive: true });
    for (const number of SERVERS) {
      const peers = SERVERS.filter((peer) => peer !== number).map((peer) => `${peer}=${cluster.addresses[peer - 1]}`);
      const options = { "--id": `${number}`, "--listen": cluster.addresses[number - 1], "--peers": peers.join(), "--data": `S${number}` };
      await cluster.spawn(number, program, Object.entries(options).flat());
    }
    const ask = (...command) => output(program, ["client", "--servers", cluster.addresses.join(), "--timeout", "60", ...command]);
    for (const line of (await readFile(join(cluster.folder, "answers"), "utf8")).trimEnd().split("\n")) {
      const [key, value] = line.split("\t");
      assert.equal(await ask("get", key), value, key);
    }
    assert.deepEqual([await ask("incr", "today"), await ask("get", "today")], ["1", "1"]);
  });
}

for (const [release, programs] of Object.entries(RELEASES)) {
  const expected = ["1", "2", "3", "4", "5", "6", "7", "7", "7", "7"];
  testSameResult(`${release}: a state machine counts through a rolling upgrade and a rollback`, programs, expected, async (cluster, old, next) => {
    await cluster.startAll(old, "memory");
    const replies = [await cluster.ask(old, "ask", "add")];
    await readAll(cluster, old, "read", "");
    await cluster.waitUntilAllHaveMet();
    for (const number of SERVERS) {
      await cluster.start(number, next, "memory");
      replies.push(await cluster.ask(number === 2 ? next : old, "ask", "add"));
    }
    replies.push(await cluster.ask(next, "ask", "add"), await cluster.ask(old, "ask", "add"));
    await cluster.start(1, old, "memory");
    return [...replies, await cluster.ask(old, "ask", "add"), ...(await readAll(cluster, old, "read", ""))];
  });
}

testSameResult("0.2.0: a rolling upgrade skips a command that panicked last", V2, ["5", "error", "5", "5", "5", "6", "6", "6", "6"], async (cluster, old, next) => {
  const replies = await startSum(cluster, old, ["5", "five"]);
  for (const number of SERVERS) {
    await cluster.start(number, next, "sum");
    replies.push(await cluster.askServer(number, next, "line", "sum"));
    if (next !== old) await cluster.logged(number, /continues as version 0\.2 did/);
  }
  await cluster.kill(...SERVERS);
  await cluster.startAll(next, "sum");
  return [...replies, await cluster.ask(next, "line", "1"), ...(await sums(cluster, next))];
});

testSameResult("0.2.0: an upgrade of all servers at once skips a command that panicked", V2, ["5", "error", "12", "12", "12", "12"], async (cluster, old, next) => {
  const replies = await startSum(cluster, old, ["5", "five", "7"]);
  await cluster.kill(...SERVERS);
  await cluster.startAll(next, "sum");
  return [...replies, ...(await sums(cluster, next))];
});

testSameResult("0.2.0: a replaced disk skips a command that panicked, among old and upgraded peers", V2, ["5", "5"], async (cluster, old, next) => {
  await startSum(cluster, old, ["5", "five"]);
  const replace = async (number) => {
    await cluster.loseDisk(number);
    await cluster.start(number, next, "sum", "replace");
    await cluster.logged(number, /votes again|voting again/);
    return cluster.askServer(number, next, "line", "sum");
  };
  const amongOldPeers = await replace(1);
  for (const number of [2, 3]) {
    await cluster.start(number, next, "sum");
    await cluster.askServer(number, next, "line", "sum");
  }
  return [amongOldPeers, await replace(2)];
});

test("0.2.0: a log at which 0.3.0 has stopped is served again, up to a newer panic", async (t) => {
  const cluster = await Cluster.create(t);
  await startSum(cluster, V2.old, ["5", "five", "7"]);
  await cluster.start(1, V3.old, "sum");
  assert.match(await cluster.failure(1), /cannot apply entry/);
  await cluster.kill(...SERVERS);
  await cluster.startAll(V2.upgraded, "sum");
  assert.deepEqual(await sums(cluster, V2.upgraded), ["12", "12", "12"]);
  cluster.sendLine(t, V2.upgraded, "six");
  assert.match(await cluster.failure(...SERVERS), STOPS_WITH_ADVICE);
});

test("0.2.0: during a rolling upgrade, a newer panic stops the upgraded server until a peer is upgraded", async (t) => {
  const cluster = await Cluster.create(t);
  await startSum(cluster, V2.old, ["5"]);
  await cluster.start(1, V2.upgraded, "sum");
  await cluster.askServer(1, V2.old, "line", "sum");
  assert.equal(await cluster.ask(V2.old, "line", "five"), "error");
  assert.match(await cluster.failure(1), STOPS_WITH_ADVICE);
  await cluster.askServer(2, V2.old, "line", "sum");
  for (const number of [2, 1, 3]) {
    await cluster.start(number, V2.upgraded, "sum");
    assert.equal(await cluster.askServer(number, V2.old, "line", "sum"), "5");
  }
});

test("0.3.0: a cluster that has stopped at a panic stops again", async (t) => {
  const cluster = await Cluster.create(t);
  await startSum(cluster, V3.old, ["5"]);
  const client = cluster.sendLine(t, V3.old, "five");
  await cluster.failure(...SERVERS);
  client.kill("SIGKILL");
  await cluster.kill(...SERVERS);
  await cluster.startAll(V3.upgraded, "sum");
  assert.match(await cluster.failure(...SERVERS), STOPS_WITH_ADVICE);
});

// The command is the last one and no peer runs 0.2.0, so only the `upgrade` files show that it was skipped.
test("0.4.0: a panic that the release has recorded as old is skipped, and a newer one is not", async (t) => {
  const cluster = await Cluster.create(t);
  await startSum(cluster, V2.old, ["5", "five"]);
  for (const number of SERVERS) {
    await cluster.start(number, V4.old, "sum");
    assert.equal(await cluster.askServer(number, V4.old, "line", "sum"), "5");
    assert.match(await readFile(join(cluster.folder, `S${number}`, "upgrade"), "utf8"), /^index \d+ term \d+\nskips panics\n$/);
  }
  await cluster.kill(...SERVERS);
  await cluster.startAll(V4.upgraded, "sum");
  assert.deepEqual(await sums(cluster, V4.upgraded), ["5", "5", "5"]);
  cluster.sendLine(t, V4.upgraded, "six");
  assert.match(await cluster.failure(...SERVERS), STOPS_WITH_ADVICE);
});

for (const release of ["d56feac", "0.3.0"]) {
  test(`${release}: a server whose database has failed skips nothing after the upgrade`, async (t) => {
    const [cluster, { old, upgraded }] = [await Cluster.create(t), RELEASES[release]];
    await startSum(cluster, old, ["5", "7"]);
    await writeFile(join(cluster.folder, "S1.broken"), "");
    await cluster.kill(1);
    for (const number of [2, 3]) await cluster.askServer(number, old, "line", "sum");
    await cluster.start(1, upgraded, "sum");
    assert.match(await cluster.failure(1), /the database has failed.*has applied this entry/);
    await rm(join(cluster.folder, "S1.broken"));
    await cluster.start(1, upgraded, "sum");
    assert.equal(await cluster.askServer(1, old, "line", "sum"), "12");
  });
}

/** Runs the service `database`, restarts each server with `next`, and starts S1 with an empty disk. */
async function loseDatabase(cluster, [old, ...oldFlags], [next, ...flags]) {
  await cluster.startAll(old, "database", ...oldFlags);
  for (const number of SERVERS) {
    await cluster.ask(old, "ask", "add");
    await readAll(cluster, old, "read", "");
    await cluster.waitUntilAllHaveMet();
    await cluster.start(number, next, "database", ...flags);
  }
  await readAll(cluster, old, "read", "");
  await cluster.loseDisk(1);
  await cluster.start(1, next, "database", "replace", ...flags);
}

for (const [name, old, next] of [
  ["0.2.0: a lost database is rebuilt by that release", [V2.old], [V2.old]],
  ["0.2.0: a lost database is rebuilt once the generation is set", [V2.old], [V3.upgraded, "generation"]],
  ["0.3.0: a lost database is rebuilt by that release", [V3.old, "generation"], [V3.old, "generation"]],
  ["0.3.0: a lost database is rebuilt with the generation that the release recorded", [V3.old, "generation"], [V3.upgraded, "generation"]],
]) {
  test(name, async (t) => {
    const cluster = await Cluster.create(t);
    await loseDatabase(cluster, old, next);
    assert.equal(await cluster.askServer(1, old[0], "read", ""), "3");
  });
}

test("0.2.0: without a generation, the servers warn at startup and refuse an empty database", async (t) => {
  const cluster = await Cluster.create(t);
  await loseDatabase(cluster, [V2.old], [V2.upgraded]);
  await cluster.logged(2, /`generation` is missing/);
  assert.match(await cluster.failure(1), /cannot replace this server/);
});

testSameResult("0.2.0: batches exceed 16,384 requests, and the timeout", V2, ["20000", "300", "20300"], async (cluster, old, next) => {
  await cluster.startAll(next, "memory");
  const large = await cluster.ask(next, "batch", "20000", "64", "600", "add");
  return [large, await cluster.ask(next, "batch", "300", "1", "4", "slow"), await cluster.ask(old, "read", "")];
});
