// Whose a run is when there are several tabs: on a plain http host, where the browser has no locks between tabs, and in
// the storage that each tab has for itself. What holds where there are locks is in runs.test.mjs.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { launchChromium } from "../../../tools/dev/chromium.mjs";
import { Cluster } from "../harness/cluster.mjs";
import { advanceUntil, browserFrames } from "../harness/frames.mjs";
import { openCluster, openTab } from "../harness/open.mjs";
import { clearedBanner, removeKeys } from "../harness/storage.mjs";

const HOST = "raftglass.example";
const QUERY = "?speed=10&seed=91";

const launched = launchChromium([`--host-resolver-rules=MAP ${HOST} 127.0.0.1`, "--no-proxy-server"], ["--disable-back-forward-cache"]);
after(async () => (await launched).close());

/** Opens the page as `openCluster` does, from a host that is neither https nor the reader's own machine. */
async function openPlain(t, options = {}) {
  const opened = await openCluster(t, { query: QUERY, host: HOST, browser: await launched, ...options });
  assert.equal(await opened.page.evaluate(() => navigator.locks), undefined, "there are locks here");
  return opened;
}

/** Waits until the page shows the run with the entry at `index`; it may have to wait for the run. */
function hasEntry(cluster, index) {
  return cluster.until(({ servers }) => servers.length === 5 && servers.every(({ lastIndex }) => lastIndex >= index), "the run");
}

const refused = (page) => page.getByRole("heading", { name: "This run is open in another tab" });

/** Notes in each page that comes whether it has said that the run is open elsewhere. */
function noteRefusals() {
  new MutationObserver(() => {
    if (/in another tab/.test(document.getElementById("app")?.textContent)) sessionStorage.setItem("refused", "yes");
  }).observe(document, { subtree: true, childList: true, characterData: true });
}

test("without locks a reload goes on with the run, also two in a row", async (t) => {
  const { page, cluster } = await openPlain(t, { before: (page) => page.addInitScript(noteRefusals) });
  const index = await cluster.commit("set x 5");
  await page.reload();
  await hasEntry(cluster, index);
  // While it opens the run.
  for (let reloads = 0; reloads < 5; reloads += 1) {
    await page.reload();
    await browserFrames(page, reloads);
  }
  await hasEntry(cluster, index);
  assert.equal(await page.evaluate(() => sessionStorage.getItem("refused")), null);
  await cluster.commit("set x 6");
});

test("without locks a second tab is refused, and goes on by itself when the first is closed", async (t) => {
  const { page, context, cluster, url } = await openPlain(t);
  const index = await cluster.commit("set x 5");
  const second = await openTab(context, url);
  await refused(second).waitFor();
  await second.getByText("When you close the other tab, the run continues here.").waitFor();
  await cluster.commit("set x 6");
  await page.close();
  const next = new Cluster(second);
  await hasEntry(next, index + 1);
  await next.commit("set x 7");
});

test("without locks a removed lease or a cleared storage is not blamed on another tab", async (t) => {
  const { page, cluster } = await openPlain(t);
  await removeKeys(page, /\/lease\//);
  await cluster.commit("set x 5");
  await page.evaluate(() => localStorage.clear());
  await advanceUntil(clearedBanner(page));
  await cluster.button("Save again").click();
  const index = await cluster.commit("set x 6");
  assert.equal(await page.getByText("Another tab").count(), 0);
  await page.reload();
  await hasEntry(cluster, index);
});

test("without locks the run of a tab that crashed is free after a while", async (t) => {
  const { page, context, cluster, url } = await openPlain(t);
  const index = await cluster.commit("set x 5");
  const crashed = page.waitForEvent("crash");
  page.goto("chrome://crash").catch(() => {});
  await crashed;
  const next = await openTab(context, url);
  await hasEntry(new Cluster(next), index);
});

for (const [where, open] of [["without locks", openPlain], ["with locks", (t) => openCluster(t, { query: QUERY })]]) {
  test(`${where} going back and forward leads to the run as it is then`, async (t) => {
    const { page, cluster, url } = await open(t);
    const index = await cluster.commit("set x 5");
    await page.goto(`${url}&servers=3`);
    await cluster.until(({ servers }) => servers.length === 3, "three servers");
    await page.goBack();
    await hasEntry(cluster, index);
    await page.goForward();
    await cluster.until(({ servers }) => servers.length === 3, "three servers again");
  });

  test(`${where} a page that was put aside gives its run to others, and goes on with what they have done`, async (t) => {
    const { page, context, cluster, url } = await open(t);
    await cluster.commit("set x 5");
    const tell = (name) => page.evaluate((name) => { dispatchEvent(new PageTransitionEvent(name, { persisted: true })); }, name);
    await tell("pagehide");
    const second = await openTab(context, url);
    const index = await new Cluster(second).commit("set x 6");
    await tell("pageshow");
    await refused(page).waitFor();
    await second.close();
    await hasEntry(cluster, index);
    await cluster.commit("set x 7");
  });
}

test("a page that the browser has kept whole goes on with the run as it is when somebody comes back", async (t) => {
  // What may not be stored is not kept either.
  const { page, context, cluster, url } = await openPlain(t, { headers: { "cache-control": "no-cache" } });
  await cluster.commit("set x 5");
  await page.evaluate(() => addEventListener("pageshow", ({ persisted }) => { sessionStorage.setItem("kept", persisted); }));
  await page.goto(`${url}&servers=3&persist=none`);
  const second = await openTab(context, url);
  const index = await new Cluster(second).commit("set x 6");
  await second.close();
  await Promise.all([page.waitForEvent("load"), page.evaluate(() => { history.back(); })]);
  await hasEntry(cluster, index);
  assert.equal(await page.evaluate(() => sessionStorage.getItem("kept")), "true");
});

for (const [where, open] of [["without locks", openPlain], ["with locks", openCluster]]) {
  test(`${where} a duplicated tab has its own copy of a run that is kept in the tab`, async (t) => {
    const { page, cluster } = await open(t, { query: `${QUERY}&persist=session&id=mine` });
    const index = await cluster.commit("set x 5");
    // What is opened from a page gets a copy of its sessionStorage, as a duplicated tab does.
    const [copy] = await Promise.all([page.waitForEvent("popup"), page.evaluate(() => { open(location.href); })]);
    const copied = new Cluster(copy);
    await hasEntry(copied, index);
    await Promise.all([copied.commit("set x 6"), cluster.commit("set x 7")]);
    await Promise.all([copied.untilStates(Array(5).fill("x=6")), cluster.untilStates(Array(5).fill("x=7"))]);
    await copy.reload();
    await hasEntry(copied, index + 1);
  });
}

test("two tabs each go on with their own run after a reload", async (t) => {
  const { page, context, cluster, url } = await openPlain(t);
  const index = await cluster.commit("set x 5");
  const second = await openTab(context, url);
  await second.getByRole("button", { name: "Open a copy" }).click();
  const copy = new Cluster(second);
  await hasEntry(copy, index);
  await copy.commit("set x 6");
  await Promise.all([page.reload(), second.reload()]);
  await Promise.all([hasEntry(cluster, index), hasEntry(copy, index + 1)]);
});

test("two frames of one tab do not write the same run of it", async (t) => {
  const frame = '<iframe src="./?embed&persist=session&id=mine&speed=10&seed=5" width="800" height="580"></iframe>';
  const respondInstead = (file) => file === "host.html" && {
    headers: { "content-type": "text/html", "content-security-policy": "" },
    body: `<!doctype html><title>A course</title><link rel="icon" href="data:,">${frame}${frame}`,
  };
  const { page, url } = await openCluster(t, { respondInstead });
  await page.goto(new URL("host.html", url).href);
  const frames = [page.frameLocator("iframe >> nth=0"), page.frameLocator("iframe >> nth=1")];
  const [one, other] = await Promise.all(frames.map(async (frame) => {
    const refusal = frame.getByRole("heading", { name: "This run is already open" });
    await refusal.or(frame.locator("[data-server]").first()).waitFor();
    return (await refusal.count()) > 0;
  }));
  assert.notEqual(one, other, "one of them has the run");
});

test("viewing another tab's run has one notice", async (t) => {
  const { context, url, cluster } = await openCluster(t, { query: QUERY });
  const index = await cluster.commit("set x 5");
  const second = await openTab(context, url);
  await second.getByRole("button", { name: "View without saving" }).click();
  await hasEntry(new Cluster(second), index);
  assert.deepEqual(await second.locator(".notices .notice > span").allInnerTexts(), ["This shows the run up to now. It is open elsewhere, and not saved here."]);
});
