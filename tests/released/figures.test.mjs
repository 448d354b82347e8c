// Figures as release 0.7.0 stored them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Cluster, leaderOf } from "../page/harness/cluster.mjs";
import { advanceUntil, passing } from "../page/harness/frames.mjs";
import { soon } from "../page/harness/soon.mjs";
import { press, shows } from "../page/harness/tasks.mjs";
import { text } from "./harness/outcome.mjs";
import { openStored } from "./harness/stored.mjs";

async function open(t, name) {
  const { local, query, run } = JSON.parse(await text(`figures/${name}.json`));
  const { page } = await openStored(t, local, query, run);
  return page;
}

test("a half-played figure continues at its line", async (t) => {
  const page = await open(t, "script_line");
  await press(page, "Continue");
  await shows(page, "S2 has taken over.");
  assert.equal(leaderOf(await new Cluster(page).view()).id, "S2");
});

test("a playable figure keeps its tick, and its next goal can be reached", async (t) => {
  const page = await open(t, "first_goal");
  const ticks = () => page.locator(".figure-goals .reached").count();
  await soon(ticks, 1, passing(page));
  for (const name of ["Crash a follower", "Crash a follower", "Write x = 3"]) {
    const button = page.locator(".figure-bar").getByRole("button", { name, disabled: false });
    await advanceUntil(button);
    await button.click();
  }
  await soon(ticks, 2, passing(page));
});
