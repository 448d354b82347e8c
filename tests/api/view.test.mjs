// The state that `view()` returns.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Cluster } from "./package.mjs";

test("a view has the leader's state under the names of Figure 2", () => {
  const cluster = new Cluster({ servers: 3 });
  cluster.run(["elect S1", 'propose S1 "set x 5"', "wait until all commit 2"]);
  const { servers: [leader], violations } = cluster.view();
  assert.equal(leader.role, "leader");
  assert.deepEqual([leader.currentTerm, leader.votedFor, leader.commitIndex, leader.lastApplied], [1, "S1", 2, 2]);
  assert.deepEqual(leader.log.entries.at(-1), { index: 2, term: 1, command: "set x 5" });
  assert.deepEqual(leader.followers.S2, { nextIndex: 3, matchIndex: 2 });
  assert.deepEqual(violations, []);
});
