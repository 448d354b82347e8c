// What browsers have kept: each dump is put into a new browser's storage, and every run in it is opened.

import { describe, test } from "node:test";
import { Cluster } from "../api/package.mjs";
import { Cluster as Shown } from "../page/harness/cluster.mjs";
import { openPage } from "../page/harness/open.mjs";
import { fileOf } from "../page/harness/share.mjs";
import { assertHeld, cases, text } from "./harness/outcome.mjs";
import { state } from "./harness/state.mjs";
import { PATIENCE, still, values } from "./harness/visit.mjs";

/** How far a run goes on for a majority to apply what was committed, in virtual time. */
const GOES_ON_US = 20_000_000;

/**
 * What a browser has kept, by key. Long texts of a single character are told as `{ "repeat": ".", "times": 24576 }`.
 * @returns {Promise<{ local: Record<string, string>, session: Record<string, string> }>}
 */
async function dump(name) {
  const unfold = (kept) => Object.fromEntries(Object.entries(kept).map(([key, text]) => [key, typeof text === "string" ? text : text.repeat.repeat(text.times)]));
  const { local, session } = JSON.parse(await text(`storage/${name}`));
  return { local: unfold(local), session: unfold(session) };
}

/** The names of the runs that are kept. */
const runs = (kept) => [...new Set(Object.keys(kept).map((key) => key.match(/^raftglass\/1\/([^/]+)\//)?.[1]).filter(Boolean))].sort();

/** Opens the page in a browser that has kept this, and waits until it shows the run, or asks whether to go on from its disks. */
async function openWith(t, kept, query) {
  const keep = ({ local, session }) => {
    for (const [key, value] of Object.entries(local)) localStorage.setItem(key, value);
    for (const [key, value] of Object.entries(session)) sessionStorage.setItem(key, value);
  };
  const { page } = await openPage(t, { query, before: (page) => page.addInitScript(keep, kept) });
  page.setDefaultTimeout(PATIENCE);
  const cluster = new Shown(page);
  // While the run is replayed, the page is busy and has a button that stops it.
  const disks = page.locator(".waiting:not([aria-busy]) .choices button").first();
  const hasRun = await Promise.race([still(cluster).then(() => true), disks.waitFor().then(() => false)]);
  return { page, cluster, disks: hasRun ? null : disks };
}

/** What an ordinary visit finds: the page as it was liked. */
async function visited(t, kept) {
  const { page } = await openWith(t, kept, "?paused");
  const found = await page.evaluate(() => ({
    language: document.documentElement.lang,
    colours: getComputedStyle(document.documentElement).colorScheme,
    speed: Number(document.querySelector("[data-speed]")?.dataset.speed),
    panels: ["details", "events", "clients", "network", "script", "promises", "logs", "diagram"].filter((panel) => document.querySelector(`[data-panel="${panel}"]`)).join(" "),
  }));
  const draft = await page.evaluate(() => sessionStorage.getItem("raftglass/draft"));
  await page.context().close();
  return { ...found, ...(draft ? { draft: `${draft.length} characters: ${draft.slice(0, 60)}` } : {}) };
}

/** A run that is opened by its name: what is there, and what its service holds after it has gone on. */
async function reopened(t, kept, id, persist) {
  const { page, cluster, disks } = await openWith(t, kept, `?persist=${persist}&id=${id}&paused&lang=en&speed=10&theme=light&panels=details;logs`);
  // Its header cannot be read: the disks can still be gone on from.
  if (disks) await disks.click();
  const shown = await still(cluster);
  const found = { ...(disks ? { header: "unreadable" } : {}), shown, ...state(Cluster.from((await fileOf(page)).text)) };
  if (found.digest !== shown.digest) found.trouble = "the page shows another digest than its file says";
  found.values = await appliedBy(cluster, shown);
  // How its random number falls for a run that has none of its own is not what was kept.
  if (disks) for (const part of [found, found.shown]) delete part.digest;
  await page.context().close();
  return found;
}

/** It goes on, and what was committed is applied again. */
async function appliedBy(cluster, { timeUs, servers }) {
  const most = Math.max(...servers.map(({ lastIndex }) => lastIndex));
  const hasAll = ({ role, commitIndex }) => role !== "stopped" && commitIndex >= most;
  const settled = (view) => view.servers.filter(hasAll).length * 2 > view.servers.length;
  // What breaks a rule stops by itself, maybe before it is seen to play.
  const over = (view) => view.timeUs > timeUs + (view.playing ? GOES_ON_US : 0);
  await cluster.button("Play").click();
  const later = await cluster.until((view) => settled(view) || over(view), "what was committed", PATIENCE);
  return settled(later) ? (await values(cluster))[later.servers.findIndex(hasAll)] : "no majority";
}

const names = await cases("storage", /\.json$/);

describe("what was kept opens", { concurrency: 2 }, () => {
  for (const name of names) {
    test(name, async (t) => {
      const kept = await dump(name);
      const found = { visit: await visited(t, kept), runs: {} };
      for (const [persist, area] of [["named", kept.local], ["session", kept.session]]) {
        for (const id of runs(area)) found.runs[id] = await reopened(t, kept, id, persist);
      }
      await assertHeld(`storage/${name.replace(/\.json$/, "")}`, found);
    });
  }
});
