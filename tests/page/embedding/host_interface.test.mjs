// A host page that uses all that Raftglass offers to those around it.

import { test } from "node:test";
import { openAt } from "../harness/host.mjs";
import { serve } from "../harness/server.mjs";
import { outcomesIn } from "../harness/outcomes.mjs";
import { text as releasedText } from "../../released/harness/outcome.mjs";
import { PATIENCE } from "../../released/harness/visit.mjs";

const { assertHeld, text } = outcomesIn(new URL("interface/host/", import.meta.url));
const TYPES = { "host.html": "text/html; charset=utf-8", "host.js": "text/javascript", "lesson.raft": "text/plain" };

test("a host page with every attribute, method, event and message", async (t) => {
  const files = Object.fromEntries(await Promise.all(Object.keys(TYPES).map(async (file) => [file, await text(file)])));
  const link = (await releasedText("shared/02-commits.link")).trim();
  // It begins with the page: later, the frames may have told something already.
  files["host.js"] += `\nglobalThis.account(${JSON.stringify(link)}).then((found) => (globalThis.found = found));`;
  const respondInstead = (file) => file in files && { headers: { "content-type": TYPES[file] }, body: files[file] };
  const server = await serve({ policy: null, respondInstead });
  // The script of the host page runs the whole scenario, so the test has no line at which to advance the clock.
  const { page, troubles } = await openAt(t, `${server.url}host.html`, { servers: [server], realTime: true });
  // It waits for each event in turn: who waits in vain says after what.
  page.setDefaultTimeout(2 * PATIENCE);
  await page.waitForFunction(() => globalThis.found).catch(async (error) => {
    throw new Error(`it waits in vain, after: ${await page.evaluate(() => Object.keys(globalThis.progress))}`, { cause: error });
  });
  const found = await page.evaluate(() => globalThis.found);
  const kept = await page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith("raftglass/1/")).map((key) => key.split("/")[2]));
  await assertHeld("host", { ...found, kept: [...new Set(kept)], troubles });
});
