// A rolling upgrade of kv_server from the latest release, and a rollback. The step `services` builds both programs.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Cluster, SERVERS } from "./cluster.mjs";

const { RAFTGLASS_OLD_SERVER: OLD, RAFTGLASS_NEW_SERVER: NEW } = process.env;

test("a counter continues through a rolling upgrade and a rollback, for old and new clients", async (t) => {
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
  for (const program of [NEW, OLD]) {
    for (const number of SERVERS) {
      await cluster.start(number, program);
      await assertAllCount();
    }
  }
});
