// What the page shows of a run that does not play.

import assert from "node:assert/strict";
import { rendered } from "../../page/harness/frames.mjs";

/** Several pages at once on a busy machine take their time. */
export const PATIENCE = 120_000;

/**
 * What the services of all servers hold.
 * @param {import("../../page/harness/cluster.mjs").Cluster} cluster
 */
export const values = async (cluster) => (await cluster.states()).map((text) => text.trim().replace(/\s+/g, " "));

/**
 * Place, digest, servers and key-value contents, as soon as all of it is drawn.
 * @param {import("../../page/harness/cluster.mjs").Cluster} cluster
 */
export async function still(cluster) {
  const end = Date.now() + PATIENCE;
  for (let before = ""; ; ) {
    const isThere = ({ playing, digest, servers }) => !playing && digest && servers.length > 0;
    const { timeUs, playing, digest, servers } = await cluster.until(isThere, "a page that is paused", PATIENCE);
    const seen = { timeUs, playing, digest, servers, values: await values(cluster) };
    const now = JSON.stringify(seen);
    if (now === before) return seen;
    if (Date.now() > end) assert.fail(`it does not stand still: ${before} ${now}`);
    before = now;
    await rendered(cluster.frame);
  }
}
