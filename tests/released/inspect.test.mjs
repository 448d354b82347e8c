// The preference for *Inspect*, as release 0.4.0 stored it beside the layout of the panels.

import assert from "node:assert/strict";
import { test } from "node:test";
import { rendered } from "../page/harness/activity.mjs";
import { Cluster } from "../page/harness/cluster.mjs";
import { soon } from "../page/harness/soon.mjs";
import { text } from "./harness/outcome.mjs";
import { openStored } from "./harness/stored.mjs";

const { open, closed } = JSON.parse(await text("inspect.json"));

for (const [name, local, isOpen] of [["open", open, true], ["closed", closed, false]]) {
  test(`panels that were left ${name} are ${name} on the next visit`, async (t) => {
    const { page } = await openStored(t, local, "?paused");
    const cluster = new Cluster(page);
    await cluster.drawn();
    assert.equal(await cluster.button("Inspect").getAttribute("aria-pressed"), String(isOpen));
    await rendered(page);
    await soon(() => page.locator('[data-panel="details"]').isVisible(), isOpen);
  });
}
