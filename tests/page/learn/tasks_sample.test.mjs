// One pair of tasks, for CI. tasks.test.mjs has all pairs.

import { test } from "node:test";
import { TASKS, checkPair, openOwnRun } from "../harness/tasks.mjs";

test("a round of questions inside a challenge survives a reload, Back and Forward, and is left for the own run", async (t) => {
  await checkPair(await openOwnRun(t), TASKS.challenge, TASKS.round);
});
