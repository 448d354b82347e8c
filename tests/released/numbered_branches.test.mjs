// Branches as release 0.4.0 stored them: with numbers and parents, and with a copy of a text that it could not read.

import assert from "node:assert/strict";
import { test } from "node:test";
import { branches, openBranch } from "../page/harness/branches.mjs";
import { Cluster, storage } from "../page/harness/cluster.mjs";
import { text } from "./harness/outcome.mjs";
import { openStored } from "./harness/stored.mjs";

const { run, digests, local } = JSON.parse(await text("numbered_branches.json"));

/** The branches as that release listed them after a reload. */
const TREE = ["branch 1", "branch 3 < branch 1", "my experiment 实验 < branch 3", "branch 5 < branch 1 *"];

test("branches keep their numbers, parents and digests, and the unreadable text stays", async (t) => {
  const { page } = await openStored(t, local, "?paused", run);
  const cluster = new Cluster(page);
  assert.deepEqual(await branches(page), TREE);
  for (const [branch, digest] of Object.entries(digests)) {
    await openBranch(page, branch);
    await cluster.until((view) => view.digest === digest, `the end of ${branch}`);
  }
  const unreadable = local[`raftglass/1/${run}/unreadable-branches/1`];
  assert.ok(Object.values(await storage(page)).includes(unreadable), "the unreadable text is still stored");
});
