// The record of a finished `kv_server copy`, as release 0.11.0 wrote it into the new cluster's log.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { Cluster, SERVERS } from "./cluster.mjs";

const { RAFTGLASS_NEW_SERVER: NEW } = process.env;

test("a finished copy keeps its pairs, and repeating it does not restore a deleted key", async (t) => {
  const cluster = await Cluster.create(t);
  await cp(new URL("../disks/copied", import.meta.url), cluster.folder, { recursive: true });
  await cp(new URL("../disks/named-cluster", import.meta.url), join(cluster.folder, "old"), { recursive: true });
  for (const number of SERVERS) await cluster.start(number, NEW);

  const copy = ["copy", "--data", "old/S1,old/S2,old/S3", "--servers", cluster.addresses.join(), "--timeout", "60"];
  await assert.rejects(promisify(execFile)(NEW, copy, { cwd: cluster.folder }), { code: 1, stderr: /has already finished/ });
  for (const [key, value] of Object.entries({ count: "1", k0: "v12", k1: "later" })) {
    assert.equal(await cluster.ask(NEW, SERVERS, `get ${key}`), value, key);
  }
  await assert.rejects(cluster.ask(NEW, SERVERS, "get k3"), { stdout: "not found\n" });
});
