// A frame that nobody sees: it becomes ready, answers, and does what its host wants.

import assert from "node:assert/strict";
import { test } from "node:test";
import { advanceDuring } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { serve } from "../harness/server.mjs";

/** The host's side by hand: everything that the frame `name` says, and one call as soon as its document is there. */
const BY_HAND = `
globalThis.said = { near: [], far: [] };
addEventListener("message", ({ source, data }) => {
  for (const [name, heard] of Object.entries(said)) if (source === document.getElementById(name).contentWindow) heard.push(data);
});
for (const name of Object.keys(said)) {
  const frame = document.getElementById(name);
  frame.addEventListener("load", () => frame.contentWindow.postMessage({ raftglass: 1, call: 1, method: "hello" }, "*"));
  frame.src = frame.dataset.src;
}`;

test("wherever an element is hidden, a call lets it begin, and is answered", async (t) => {
  const { page } = await openHost(t, {
    body: `<div class="far"></div>
      <raft-glass id="below" servers="3" speed="1/50"></raft-glass>
      <details><summary>More</summary><raft-glass id="closed" servers="4"></raft-glass></details>
      <div hidden><raft-glass id="none" servers="5"></raft-glass></div>
      <raft-glass id="click" loading="click" servers="2"></raft-glass>`,
  });
  const found = await advanceDuring(page, page.evaluate(async () => {
    const glasses = ["below", "closed", "none", "click"].map((id) => document.getElementById(id));
    const leaders = [];
    glasses[0].addEventListener("raft-leader", () => leaders.push("leader"));
    const servers = (await Promise.all(glasses.map((glass) => glass.state()))).map((state) => state.servers.length);
    return { servers, leaders, scrolled: scrollY };
  }));
  assert.deepEqual(found, { servers: [3, 4, 5, 2], leaders: [], scrolled: 0 });

  // Lines that need time get it. Then it stands still again.
  const times = await advanceDuring(page, page.locator("#none").evaluate(async (glass) => {
    const { now } = await glass.run("elect S2\nwait 5s\nexpect S2 leader");
    const before = await glass.state();
    await document.querySelector("#below").run("wait 1s");
    return { now, before: before.now, after: (await glass.state()).now, speed: before.speed };
  }));
  assert.ok(times.now >= 5_000, JSON.stringify(times));
  assert.deepEqual([times.before, times.after, times.speed], [times.now, times.now, 0.02]);
});

test("a plain frame is ready before its first election, in sight or not, and answers what came early", async (t) => {
  const elsewhere = await serve({ policy: null, headers: { "access-control-allow-origin": "*" } });
  t.after(() => elsewhere.close());
  const frame = (id, site) => `<iframe id="${id}" title="Raft" width="800" height="500" data-src="${site}index.html?embed&seed=3&speed=1/100"></iframe>`;
  const { page } = await openHost(t, {
    body: `${frame("near", "")}<div class="far"></div>${frame("far", elsewhere.url)}`,
    script: BY_HAND,
    server: { policy: { "frame-src": "'self' http://127.0.0.1:*" } },
  });
  await advanceDuring(page, page.waitForFunction(() => Object.values(globalThis.said).every((heard) => heard.some(({ call }) => call === 1))));
  const said = await page.evaluate(() => globalThis.said);
  for (const [name, heard] of Object.entries(said)) {
    const order = heard.map(({ event, result }) => event ?? (result && "hello")).filter((what) => ["ready", "hello", "leader"].includes(what));
    assert.deepEqual(order.slice(0, 2), ["ready", "hello"], name);
    assert.equal(heard.find(({ call }) => call === 1).result.seed, 3);
  }
});

test("a script that begins at its end is there before anybody is answered", async (t) => {
  const { page } = await openHost(t, {
    body: `<div class="far"></div><raft-glass id="one" at="end" paused><script type="text/raft">
      raftglass servers=3 seed=7
      elect S1
      > S1 leads.
      propose S1 "set x 5"
      wait until all key x 5
      crash S1
    </script></raft-glass>`,
  });
  const one = page.locator("#one");
  const { servers, playing, now } = await one.evaluate((glass) => glass.state());
  assert.deepEqual([servers[0].state, servers[1].log.lastIndex > 0, playing], ["stopped", true, false]);
  assert.deepEqual(await one.evaluate((glass) => glass.run("expect S2 key x 5")), { now });
  // An exercise is begun again where it began.
  const again = await one.evaluate(async (glass) => {
    await glass.run("restart S1\nwait 1s");
    await glass.reset();
    return glass.state();
  });
  assert.deepEqual([again.now, again.servers[0].state, again.playing], [now, "stopped", false]);
});
