// Every way of opening a run, against a reload, Back, offline use and a full storage.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Cluster } from "../harness/cluster.mjs";
import { dropFile } from "../harness/drop.mjs";
import { advanceUntil, passing } from "../harness/frames.mjs";
import { openPage } from "../harness/open.mjs";
import { linkField, openShare } from "../harness/share.mjs";
import { soon } from "../harness/soon.mjs";
import { fillStorage, fullBanner, installOfflineCopy, storedRuns } from "../harness/storage.mjs";
import { TASKS, shows } from "../harness/tasks.mjs";

const SCRIPT = "raftglass servers=3\nelect S1\nwait 50ms";
const WITH_SCRIPT = `at=end&speed=10&script=${encodeURIComponent(SCRIPT)}`;
const html = (body) => ({ headers: { "content-type": "text/html", "content-security-policy": "" }, body: `<link rel="icon" href="data:,">${body}` });
const figure = (query) => html(`<iframe width="800" height="580" src="./?embed&${WITH_SCRIPT}${query}"></iframe>`);

/** The files of the course around the web app. The pages stay reachable while the web app is not. */
const PAGES = { "saved.html": figure("&persist=named&id=figure"), "unsaved.html": figure(""), "elsewhere.html": html("Elsewhere") };
const SCRIPTS = { "mine.raft": { body: SCRIPT } };

/** Returns the cluster of the page or of its figure. */
async function clusterOf(page) {
  const frame = page.url().includes("saved.html") ? await (await page.waitForSelector("iframe")).contentFrame() : page;
  const cluster = new Cluster(frame);
  await frame.locator("[data-server]").first().waitFor();
  return cluster;
}

const column = (view, name) => view.servers.map((server) => server[name]);

/** Commits a command, and returns the cluster's view then. */
async function commit(page) {
  const cluster = await clusterOf(page);
  await cluster.play();
  await cluster.until(({ servers }) => servers.every(({ commitIndex }) => commitIndex >= 1), "the leader's first entry");
  if (cluster.frame === page) await cluster.propose("set mine 1");
  else await cluster.button("Send a command").click();
  return cluster.until(({ servers }) => servers.every(({ commitIndex }) => commitIndex >= 2), "the command to be committed");
}

/** Commits a command, and returns a check that all servers have restarted with it. */
async function restarts(page) {
  const before = await commit(page);
  return async () => {
    const cluster = await clusterOf(page);
    const after = await cluster.drawn();
    assert.deepEqual(column(after, "lastIndex"), column(before, "lastIndex"), "the logs come from the disks");
    assert.deepEqual(column(after, "commitIndex"), before.servers.map(() => 0), "the memory is lost");
    return cluster;
  };
}

/** Commits a command, and returns a check that the script has started again without it. */
async function startsAgain(page) {
  await commit(page);
  return async () => {
    const cluster = await clusterOf(page);
    assert.deepEqual(column(await cluster.until(({ servers }) => servers[0].commitIndex > 0, "the script"), "lastIndex"), [1, 1, 1]);
    return cluster;
  };
}

/** Returns a function that works on a task, and returns a check that the task resumes there. */
const resumes = (task, firstText) => async (page) => {
  await shows(page, firstText);
  await new Cluster(page).until(({ playing }) => !playing, "the start of the task");
  await task.work(page);
  const position = await task.position(page);
  return async () => {
    await soon(() => task.position(page), position, passing(page));
    return new Cluster(page);
  };
};

async function openLink(page) {
  await (await clusterOf(page)).leader();
  await openShare(page);
  const link = await linkField(page).inputValue();
  await page.goto("about:blank");
  await page.goto(link);
}

async function keep(page) {
  const button = page.getByRole("button", { name: "Save it" });
  await button.click();
  await button.waitFor({ state: "detached" });
}

/**
 * `open` follows the visit to `query`. `work` changes the run, and returns the check for each return to it. A lesson needs no
 * further space, because it is replayed in that of its earlier run.
 */
const WAYS = {
  plain: { query: "", open: (page) => page.getByRole("button", { name: "Skip" }).click(), work: restarts },
  seed: { query: "?seed=7&servers=3&speed=10", work: restarts },
  script: { query: `?${WITH_SCRIPT}`, work: restarts },
  "script URL": { query: "?at=end&speed=10&script-url=mine.raft", work: restarts },
  "link that was saved": { query: "?seed=7&speed=10&persist=none", open: (page) => openLink(page).then(() => keep(page)), work: restarts },
  "file that was saved, under a URL with a script": {
    query: `?${WITH_SCRIPT}`,
    open: (page) => clusterOf(page).then(() => dropFile(page, SCRIPT.replace("3", "4"))).then(() => keep(page)),
    work: restarts,
  },
  lesson: { query: "?lesson=split-vote&speed=10", work: resumes(TASKS.lesson, "1 of 7"), needsSpace: false },
  challenge: { query: "?challenge=elect-s3&speed=10", work: resumes(TASKS.challenge, "0 actions so far") },
  "figure with persist": { query: "saved.html", work: restarts },
  "figure without persist": { query: "unsaved.html", work: startsAgain, isStored: false, needsSpace: false },
};

/** The ways to return to a run. They apply in this order, each on top of those before it. */
const RETURNS = {
  reload: ({ page }) => page.reload(),
  async Back({ page }) {
    await page.goto(new URL("elsewhere.html", page.url()).href);
    await page.goBack();
  },
  async offline({ page, disconnect }) {
    await installOfflineCopy(page);
    disconnect();
    await page.reload();
  },
  async "full storage"({ page }) {
    await fillStorage(page);
    await page.reload();
  },
};

for (const [name, { query, open, work, isStored = true, needsSpace = true }] of Object.entries(WAYS)) {
  test(`a run is reopened: ${name}`, async (t) => {
    let down = false;
    const respondInstead = (file) => PAGES[file] ?? (down ? { status: 502 } : SCRIPTS[file]);
    const { page, troubles } = await openPage(t, { query, respondInstead, context: { serviceWorkers: "allow" }, ready: null, troublesExpected: true });
    await open?.(page);
    const check = await work(page);
    const runs = await storedRuns(page);
    assert.equal(runs.length > 0, isStored);

    for (const [how, returnToRun] of Object.entries(RETURNS)) {
      await t.test(how, async () => {
        await returnToRun({ page, disconnect: () => (down = true) });
        const cluster = await check();
        if (how === "full storage" && needsSpace) {
          await advanceUntil(fullBanner(cluster.frame));
          assert.equal((await cluster.view()).playing, false);
        } else {
          assert.equal(await fullBanner(cluster.frame).count(), 0);
        }
        assert.deepEqual(await storedRuns(page), runs);
      });
    }
    assert.deepEqual(troubles.filter((trouble) => !trouble.includes("502")), []);
  });
}
