// The script lines `show`, `because` and `!` of releases 0.4.0 and 0.6.0, which have an effect only in the web app.

import assert from "node:assert/strict";
import { test } from "node:test";
import { openCluster } from "../page/harness/open.mjs";
import { soon } from "../page/harness/soon.mjs";
import { press, shows } from "../page/harness/tasks.mjs";
import { text } from "./harness/outcome.mjs";

const query = `?script=${encodeURIComponent(await text("scripts/13-a-lesson.raft"))}&speed=10`;

test("a lesson highlights its items, waits for the reader's action, and explains wrong answers", async (t) => {
  const { page, cluster } = await openCluster(t, { query });
  const data = (selector, name) => page.locator(selector).evaluateAll((all, key) => all.map(({ dataset }) => dataset[key]), name);
  const roles = () => data("[data-server]", "role");

  await shows(page, "S1 has appended an entry.");
  await soon(() => data("[data-highlight]", "highlight"), ["S3"]);
  await soon(() => data(".log-row:has(.highlight)", "log"), ["S1"]);
  await soon(() => data(".glyph.marked", "to"), ["S2"]);

  await press(page, "Next");
  await press(page, "No, it needs every server");
  await shows(page, "Crash S2.");
  await cluster.until(({ playing }) => !playing, "the reader's turn");
  assert.deepEqual(await roles(), ["leader", "follower", "follower"]);
  await press(page, "Next");
  await shows(page, "A majority is enough.");
  await soon(roles, ["leader", "stopped", "follower"]);
  await soon(() => data(".log-row:has(.highlight)", "log"), ["S1", "S3"]);

  await press(page, "Next");
  await press(page, "S3");
  await shows(page, "S3 has not started an election.");
  await shows(page, "Let time pass.");
  await press(page, "Next");
  await shows(page, "The end.");
});

test("`show conclusions` marks an outdated leader at a question, and `show consequences` plays past a violation", async (t) => {
  const script = await text("scripts/15-consequences.raft");
  const { page } = await openCluster(t, { query: `?script=${encodeURIComponent(script)}&speed=10` });
  await shows(page, "Which leader is outdated?");
  await page.locator(".server.outdated [data-server=S1]").waitFor();
  await press(page, "S1");
  await shows(page, "The write is lost.");
});
