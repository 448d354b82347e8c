// What a first visit does not need is fetched when it is asked for.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { pathsOf } from "../../../tools/site/manifest.mjs";
import { rendered, settled } from "../harness/activity.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { bootState, openCluster, openPage, pastOpen, speak } from "../harness/open.mjs";
import { DIST } from "../harness/server.mjs";
import { soon } from "../harness/soon.mjs";

const FAST = "?speed=10&seed=11";
const UNAVAILABLE = { status: 503, headers: { "content-type": "text/plain" }, body: "not now" };

/** A host that does not give the parts whose names begin so, until it is mended. */
function brokenHost(part) {
  const host = { broken: true, respondInstead: (file) => host.broken && file.startsWith(part) && UNAVAILABLE };
  return host;
}

/** Holds the rest of the program back until `send` is called. */
function heldBack() {
  let send;
  const come = new Promise((resolve) => {
    send = resolve;
  });
  const before = (page) => page.route(/split_stage|later-/, async (route) => {
    await come;
    await route.continue();
  });
  return { before, send };
}

/** Notes in the page when its cluster is there. */
function noteCluster() {
  new MutationObserver((_, observer) => {
    if (!document.querySelector("[data-server]")) return;
    window.pictured = performance.now();
    observer.disconnect();
  }).observe(document, { subtree: true, childList: true });
}

test("what is fetched before the first picture is what the size budget counts", async (t) => {
  const { page, url } = await openCluster(t, { before: (page) => page.addInitScript(noteCluster) });
  await page.waitForFunction(() => document.querySelector('link[href^="later-"]')?.sheet);
  const { pictured, asked } = await page.evaluate(() => ({
    pictured: window.pictured,
    asked: performance.getEntriesByType("resource").map(({ name, startTime }) => ({ name: new URL(name).pathname.split("/").pop(), startTime })),
  }));
  const before = asked.filter(({ startTime }) => startTime < pictured).map(({ name }) => name);
  const expected = pathsOf(DIST, "first").filter((file) => file !== "index.html" && !file.endsWith(".svg"));
  assert.ok(url.endsWith("/"), "the page itself is asked for without its name");
  assert.deepEqual(before.filter((file) => file && !/\.(svg|png)$/.test(file)).sort(), expected.sort());
  assert.ok(asked.length > before.length, "nothing was fetched later");
});

test("with open panels, the rest of the program arrives without being asked for, and does not wait for a leader", async (t) => {
  const asked = [];
  // Chromium sometimes reports a body that was read as a stream as aborted, so `requestfinished` may never come.
  const before = (page) => page.on("response", (response) => asked.push(new URL(response.url()).pathname.split("/").pop()));
  const { page, cluster } = await openCluster(t, { query: "?speed=0.001&seed=11", before, panels: true });
  await soon(() => asked.some((file) => file.startsWith("later-")), true);
  assert.ok((await cluster.view()).servers.every(({ role }) => role === "follower"));
  const later = pathsOf(DIST, "later");
  const unasked = (file) => /^(split_(chinese|time|trace|write)|(search|trace|write|editor|quickjs|backup)-)/.test(file);
  // What parts share lies in chunks: those of the tools come with them, or the inspector below does not open.
  const expected = later.filter((file) => !unasked(file) && !file.startsWith("chunk_"));
  await soon(() => asked.filter((file) => expected.includes(file)).sort(), expected.sort());
  assert.ok(!asked.some(unasked), "another language is fetched, or what reads traces, searches runs or tests programs");
  await page.getByRole("button", { name: /^S2: / }).first().click();
  await page.getByRole("button", { name: "Crash S2" }).waitFor();
});

test("a frame that waits for its button fetches nothing before it is pressed", async (t) => {
  const { page } = await openHost(t, { body: `<raft-glass id="click" loading="click"></raft-glass><raft-glass id="still" paused></raft-glass>` });
  await page.waitForFunction(() => document.querySelector("#still").state);
  assert.equal(page.frames().length, 2, "a frame was made before its button was pressed");
});

test("servers crash before a single panel is there, and an undo waits for the timeline", async (t) => {
  const { before, send } = heldBack();
  const { page, cluster } = await openCluster(t, { query: FAST, before, panels: true });
  const { id } = await cluster.leader();
  await page.getByRole("button", { name: /^S2: / }).first().click();
  await cluster.button("Crash the leader").click();
  await cluster.until((view) => cluster.server(view, id).role === "stopped", `the crash of ${id}`);
  await page.keyboard.press("Control+z");
  await cluster.propose("put x 5");
  await cluster.answered(/^Not proposed: .*Try set x 5/);
  await page.getByText("Fetching…").first().waitFor();
  send();
  await cluster.until((view) => cluster.server(view, id).role !== "stopped", `${id} as if it had not crashed`);
  await page.getByRole("button", { name: "Crash S2" }).waitFor();
});

test("the page says that it is busy until its parts are loaded and rendered", async (t) => {
  const { before, send } = heldBack();
  const { page } = await openPage(t, { query: "?paused&seed=11", before, panels: true });
  await rendered(page);
  assert.equal(await page.evaluate(() => globalThis.pageActivity.pendingWork(true)), "the page is busy");
  send();
  await settled(page);
  assert.deepEqual([await page.getByText("Fetching…").count(), await page.locator("[data-digest]").count()], [0, 1]);
});

test("the past of a long paused run opens while no panel is there", async (t) => {
  const { before, send } = heldBack();
  const { page } = await openPage(t, { query: "?paused&seed=5&at=60000", before, panels: true });
  const clock = page.locator(".clock");
  await clock.getByText("60.000 s").waitFor();
  await page.evaluate(() => globalThis.pageActivity.runSlices());
  await page.keyboard.press("ArrowLeft");
  send();
  await soon(async () => (await clock.innerText()).includes("60.000 s"), false);
  await pastOpen(page);
});

test("panels that cannot be fetched say so, and come at the next try", async (t) => {
  const host = brokenHost("split_stage");
  const { page, cluster } = await openCluster(t, { query: FAST, troublesExpected: true, respondInstead: host.respondInstead, panels: true });
  await cluster.stop();
  const notice = page.locator(".notice").filter({ hasText: "could not be loaded" });
  await notice.waitFor();
  host.broken = false;
  await page.locator(".dock").getByRole("button", { name: "Try again" }).click();
  await notice.waitFor({ state: "detached" });
  await page.getByRole("button", { name: /^S2: / }).first().click();
  await page.getByRole("button", { name: "Crash S2" }).waitFor();
});

test("the introduction goes back where no panel can be fetched", async (t) => {
  const { respondInstead } = brokenHost("split_stage");
  const { page, cluster } = await openCluster(t, { troublesExpected: true, respondInstead });
  const introduction = page.getByRole("region", { name: "Introduction" });
  await advanceUntil(introduction.getByText("asks the others to vote"));
  await page.keyboard.press("ArrowLeft");
  await advanceUntil(introduction.getByText("asks the others to vote"), { state: "detached" });
  await advanceUntil(introduction.getByText("so it leads"));
  await cluster.leader();
});

test("a dialog opens at once and is filled when its part comes; one that was closed stays closed", async (t) => {
  const { before, send } = heldBack();
  const { page } = await openCluster(t, { query: "?learn&speed=10&seed=11", before });
  const dialog = (name) => page.getByRole("dialog", { name });
  const press = (name) => page.locator(".head").getByRole("button", { name, exact: true }).click();
  // The address asks for this one.
  await dialog("Learn").getByText("Fetching…").waitFor();
  await page.keyboard.press("Escape");
  for (const [name, title] of [["Share", "Share this run"], ["Learn", "Learn"]]) {
    await press(name);
    await dialog(title).getByText("Fetching…").waitFor();
    await dialog(title).getByRole("button", { name: "Close" }).click();
    await dialog(title).waitFor({ state: "detached" });
  }
  await press("New run");
  await dialog("New run").getByText("Fetching…").waitFor();
  send();
  await dialog("New run").getByRole("textbox", { name: "Seed" }).waitFor();
  assert.equal(await page.getByRole("dialog").count(), 1);
  await soon(() => page.evaluate(() => document.activeElement.closest("dialog") !== null), true);
  await page.keyboard.press("Escape");
  await soon(() => page.evaluate(() => document.activeElement.getAttribute("aria-label")), "New run");
});

test("a dialog that cannot be fetched says so, and is filled at the next try", async (t) => {
  const host = brokenHost("split_stage");
  const { page } = await openCluster(t, { query: FAST, troublesExpected: true, respondInstead: host.respondInstead });
  // The page's own first load must have failed. Otherwise the dialog shows that failure while its own load is still under way.
  await page.getByRole("alert").filter({ hasText: "could not be loaded" }).waitFor();
  await page.keyboard.press("?");
  const dialog = page.getByRole("dialog");
  await dialog.getByText("could not be loaded").waitFor();
  host.broken = false;
  await dialog.getByRole("button", { name: "Try again" }).click();
  await dialog.getByRole("checkbox", { name: "Use these shortcuts" }).waitFor();
});

/** A host that has a newer version of the page, without the old one's parts, until it is asked for that. */
async function renewedHost(part) {
  const html = await readFile(join(DIST, "index.html"), "utf8");
  const newer = { headers: { "content-type": "text/html" }, body: html.replaceAll(/raftglass-[A-Z2-7]+/g, "raftglass-22222222") };
  const host = {
    renewed: false,
    respondInstead: (file) => host.renewed && (file === "" ? newer : file.startsWith(part) && { status: 404 }),
  };
  return host;
}

for (const [kept, query] of [["saved", ""], ["in memory", "&persist=none"]]) {
  test(`when the host has a newer version that is said, and a reload takes a run along that is ${kept}`, async (t) => {
    const host = await renewedHost("split_chinese");
    const { page, cluster } = await openCluster(t, { query: FAST + query, troublesExpected: true, respondInstead: host.respondInstead });
    const index = await cluster.commit("set x 5");
    await pastOpen(page);
    host.renewed = true;
    await speak(page, "zh-Hans");
    const notice = page.getByRole("alert").filter({ hasText: "A newer version of this page is available" });
    await notice.waitFor();
    assert.equal(await page.getByText("Check your connection").count(), 0);
    host.renewed = false;
    await notice.getByRole("button", { name: "Reload" }).click();
    await notice.waitFor({ state: "detached" });
    await cluster.until(({ servers }) => servers.length === 5 && servers.every(({ lastIndex }) => lastIndex >= index), "the run");
    await cluster.play();
    await cluster.commit("set y 6");
    await cluster.untilStates(Array(5).fill("x=5  y=6"));
  });
}

test("a saved run of an older page opens, and a reload brings the newer one", async (t) => {
  const host = await renewedHost("split_stage");
  const { page, cluster } = await openCluster(t, { query: FAST, troublesExpected: true, respondInstead: host.respondInstead });
  const index = await cluster.commit("set x 5");
  const isThere = () =>
    cluster.until(({ servers }) => servers.length === 5 && servers.every(({ lastIndex }) => lastIndex >= index), "the saved run");
  const html = { headers: { "content-type": "text/html" }, body: await readFile(join(DIST, "index.html"), "utf8") };
  // The old page once more, as from the browser's cache; then what the host has.
  await page.route((url) => url.pathname.endsWith("/"), (route) => route.fulfill(html), { times: 1 });
  host.renewed = true;
  await page.reload();
  await isThere();
  const notice = page.locator(".notice").filter({ hasText: "A newer version of this page is available" });
  await notice.waitFor();
  host.renewed = false;
  await notice.getByRole("button", { name: "Reload" }).click();
  await notice.waitFor({ state: "detached" });
  await isThere();
});

test("a lesson that cannot be opened for lack of a part opens at the next try", async (t) => {
  const host = brokenHost("split_stage");
  const { page } = await openPage(t, { query: "?lesson=first-election", troublesExpected: true, respondInstead: host.respondInstead });
  await bootState(page, "running");
  await page.getByRole("heading", { name: "This run could not be opened" }).waitFor();
  host.broken = false;
  await page.getByRole("button", { name: "Try again" }).first().click();
  await advanceUntil(page.locator(".lesson-card"));
});
