// A rolling upgrade of kv_server from the latest release, and a rollback. The step `services` builds both programs.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Cluster, SERVERS } from "./cluster.mjs";

const { RAFTGLASS_OLD_SERVER: OLD, RAFTGLASS_NEW_SERVER: NEW } = process.env;

/** Starts a cluster of the latest release. `assertAllCount` increments a counter, and reads it at each server. */
async function startCounter(t) {
  const cluster = await Cluster.create(t);
  let count = 0;
  async function assertAllCount() {
    for (const client of [OLD, NEW]) {
      assert.equal(await cluster.ask(client, SERVERS, "incr x"), `${++count}`);
      for (const number of SERVERS) assert.equal(await cluster.ask(client, [number], "get x"), `${count}`, `S${number}`);
    }
  }
  for (const number of SERVERS) await cluster.prepare("create", number, OLD);
  for (const number of SERVERS) await cluster.start(number, OLD);
  await assertAllCount();
  return { cluster, assertAllCount };
}

test("a counter continues through a rolling upgrade and a rollback, for old and new clients", async (t) => {
  const { cluster, assertAllCount } = await startCounter(t);
  for (const program of [NEW, OLD]) {
    for (const number of SERVERS) {
      await cluster.start(number, program);
      await assertAllCount();
    }
  }
});

test("either release replaces a disk beside the other, and the new one refuses only the earlier directories", async (t) => {
  const { cluster, assertAllCount } = await startCounter(t);
  for (const step of [
    () => cluster.replace(3, NEW, "first"),
    () => cluster.start(1, NEW),
    () => cluster.replace(3, NEW, "second"),
    // S1 keeps the term of the third directory, and the rolled-back S3 records none for the fourth.
    () => cluster.start(3, OLD),
    () => cluster.replace(3, OLD, "third"),
    () => cluster.start(3, NEW),
    () => cluster.start(2, NEW),
  ]) {
    await step();
    await assertAllCount();
  }
  for (const old of ["first", "second", "third"]) {
    await assert.rejects(cluster.runOn(3, NEW, old), { code: 1, stderr: /the directory \w+ was replaced/ });
  }
  await cluster.start(3, NEW);
  await assertAllCount();
});
