// Calls of the element that wait for something, or for which nobody waits any more.

import assert from "node:assert/strict";
import { test } from "node:test";
import { advanceDuring } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";

const SCRIPT = 'raftglass servers=3 seed=8\nelect S3\nwait 100ms\npropose S3 "set x 5"\nwait until all key x 5';

for (const [where, style] of [["in sight", ""], ["out of sight", "margin-top: 4000px"]]) {
  test(`lines right after a reset wait for its script, ${where}`, async (t) => {
    const { page } = await openHost(t, {
      body: `<div id="place"><raft-glass id="one" speed="10" loading="eager"></raft-glass></div>`,
      script: `document.querySelector("#place").style = ${JSON.stringify(style)};`,
    });
    const leader = await advanceDuring(page, page.locator("#one").evaluate(async (glass, script) => {
      await glass.reset(script);
      await glass.run("expect S3 key x 5\nwait 1ms");
      return (await glass.state()).servers.find(({ role }) => role === "leader").id;
    }, SCRIPT));
    assert.equal(leader, "S3");
  });
}

test("lines begin while a script waits for its reader", async (t) => {
  const { page } = await openHost(t, { body: `<raft-glass id="one" speed="10" loading="eager"></raft-glass>` });
  await advanceDuring(page, page.locator("#one").evaluate(async (glass) => {
    await glass.reset("raftglass servers=3 seed=8\nelect S3\nwait 50ms\n> Crash S3.\nexpect S3 stopped");
    await glass.run("expect S3 leader\ncrash S3");
  }));
});

test("a call that has timed out is stopped, and the next one begins", async (t) => {
  const { page } = await openHost(t, { body: `<raft-glass id="one" speed="0.01" paused loading="eager"></raft-glass>` });
  const { late, wrong, now } = await advanceDuring(page, page.locator("#one").evaluate(async (glass) => {
    await glass.state();
    const message = (promise) => promise.then(() => "done", (error) => error.message);
    const late = await message(glass.run("wait 50s\ncrash S1", { timeout: 300 }));
    const { now } = await glass.run("elect S2");
    await glass.run("wait 1ms", { timeout: 2 ** 31 });
    return { late, wrong: await message(glass.run("wait 1ms", { timeout: "x" })), now };
  }));
  assert.match(late, /no reply within 300 ms/);
  assert.match(wrong, /timeout has to be a number/);
  assert.ok(now < 50_000, `the first call went on to ${now} ms`);
});
