// What the page shows of a run that does not play.

import { settled } from "../../page/harness/activity.mjs";

/** Several pages at once on a busy machine take their time. */
export const PATIENCE = 120_000;

/**
 * What the services of all servers hold. The releases showed that beside the logs, so it is empty without them.
 * @param {import("../../page/harness/cluster.mjs").Cluster} cluster
 */
export async function values(cluster) {
  const states = await cluster.frame.locator(".logs").count() > 0 ? await cluster.states() : [];
  return states.map((text) => text.trim().replace(/\s+/g, " "));
}

/**
 * Place, digest, servers and key-value contents, as soon as all of it is drawn.
 * @param {import("../../page/harness/cluster.mjs").Cluster} cluster
 */
export async function still(cluster) {
  const isThere = ({ playing, digest, servers }) => !playing && digest && servers.length > 0;
  await cluster.until(isThere, "a page that is paused", PATIENCE);
  await settled(cluster.frame);
  const { timeUs, playing, digest, servers } = await cluster.view();
  return { timeUs, playing, digest, servers, values: await values(cluster) };
}
