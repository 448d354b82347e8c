// A figure that was never on screen is printed from a still picture.

import assert from "node:assert/strict";
import { test } from "node:test";
import { openHost } from "../harness/host.mjs";

const CHECK = `raftglass servers=3 election-timeout=60..60s heartbeat=60s latency=10..10ms disk=1..1ms backtracking=one-by-one
hide ring
disk S1 holds term 2 log 1 1 1 2
disk S2 holds term 2 log 1 1 1 2
disk S3 holds term 2 log 1 1 1 1
elect S1
wait 15ms
show reason message AppendEntriesReply any S1
> S2 accepts, and S3 refuses.`;

test("an unseen figure is printed in the screen's font, with whole labels", async (t) => {
  const { page } = await openHost(t, { body: `<div class="far"></div><raft-glass><script type="text/raft">${CHECK}</script></raft-glass>` });
  await page.evaluate(() => customElements.whenDefined("raft-glass").then(() => dispatchEvent(new Event("beforeprint"))));
  await page.emulateMedia({ media: "print" });
  const labels = await page.locator("raft-glass .still text").evaluateAll((texts) => texts.map((text) => {
    const { fontFamily, fontWeight } = getComputedStyle(text);
    const { x, width } = text.getBBox();
    return { text: text.textContent, fontFamily, fontWeight, isWhole: x + width <= text.ownerSVGElement.viewBox.baseVal.width };
  }));
  const refusal = labels.find(({ text }) => text === "mismatch at index 4");
  assert.deepEqual([refusal.fontWeight, refusal.fontFamily.split(",")[0]], ["400", "system-ui"]);
  assert.deepEqual(labels.filter(({ isWhole }) => !isWhole), []);
});
