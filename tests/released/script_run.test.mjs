// A run that release 0.4.0 started from the script in its URL and stored under an `id`, with a command of the user's own.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Cluster } from "../page/harness/cluster.mjs";
import { passing } from "../page/harness/frames.mjs";
import { soon } from "../page/harness/soon.mjs";
import { text } from "./harness/outcome.mjs";
import { openStored } from "./harness/stored.mjs";
import { still, values } from "./harness/visit.mjs";

const { query, digest, local } = JSON.parse(await text("script_run.json"));

test("the same URL opens the run with the user's command, and does not play the script again", async (t) => {
  const { page } = await openStored(t, local, `${query}&paused`);
  const cluster = new Cluster(page);
  assert.equal((await still(cluster)).digest, digest);
  await cluster.play();
  await soon(() => values(cluster), Array(3).fill("mine=1 x=5"), passing(page));
});
