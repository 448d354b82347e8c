// After the first visit the page needs no network.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { Cluster } from "../harness/cluster.mjs";
import { bootState, openCluster, openPage, speak } from "../harness/open.mjs";
import { DIST, builtPath } from "../harness/server.mjs";
import { soon, until } from "../harness/soon.mjs";
import { installOfflineCopy } from "../harness/storage.mjs";
import { reload, shows } from "../harness/tasks.mjs";
import { TestsPanel } from "../harness/tests-panel.mjs";
import { Editor } from "../harness/write-raft.mjs";

const WORKER = "service-worker.js";

test("without a network the whole page runs; with one, a new version takes the old one's place", async (t) => {
  let down = false;
  let marked = "";
  const gone = (file) => down && { status: 502, body: `no ${file}` };
  const worker = await readFile(join(DIST, WORKER), "utf8");
  const renewed = (file) => file === WORKER && marked && { headers: { "content-type": "text/javascript" }, body: worker.replace(/VERSION="[^"]*"/, `VERSION="${marked}"`) };
  const { page, context, url } = await openCluster(t, {
    query: "?speed=10",
    context: { serviceWorkers: "allow" },
    respondInstead: (file) => gone(file) || renewed(file),
    troublesExpected: true,
  });
  await page.evaluate(() => navigator.serviceWorker.ready);
  const caches = () => page.evaluate(() => globalThis.caches.keys());
  const [first] = await caches();
  assert.match(first, /^raftglass [0-9a-f]{16} http/);

  // Another address of the page, so that nothing of it is in the browser's own cache.
  await context.setOffline(true);
  down = true;
  await page.goto(`${url.split("?")[0]}?speed=10&servers=3`);
  await bootState(page, "running");
  const cluster = new Cluster(page);
  await cluster.commit("set x 5");
  await speak(page, "zh-Hans");
  await page.getByRole("textbox", { name: "命令", exact: true }).waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.lang), "zh-Hans");
  // What is fetched later is there, too.
  await page.keyboard.press("?");
  await page.locator("dialog kbd").first().waitFor();
  assert.ok(await page.evaluate(() => [...document.styleSheets].some(({ href }) => href?.includes("later"))));

  down = false;
  marked = "0123456789abcdef";
  await context.setOffline(false);
  await page.reload();
  await page.evaluate(async () => (await navigator.serviceWorker.getRegistration()).update());
  await until(caches, (names) => names.some((name) => name.includes(marked)), "the new version");
  // The old one serves whoever has it open, and goes with them.
  assert.ok((await caches()).includes(first));
  // A document outside the worker's scope sees the caches without keeping the old worker alive.
  await page.goto(new URL("/elsewhere", url).href);
  await until(caches, (names) => !names.includes(first), "the new version to take over");
  await page.goto(url);
  await until(caches, (names) => names.length === 1 && names[0].includes(marked), "the old version to go");
});

/** What hosts do with `index.html`, and what is then kept. */
const HOSTS = {
  "that redirects the page's file to its folder": (file) => file === "index.html" && { status: 308, headers: { location: "./" } },
  "that redirects the folder to the page's file": (file) => file === "" && { status: 302, headers: { location: "./index.html" } },
};

/** How a network is that is no use. */
const NETWORKS = {
  "is not there": null,
  hangs: () => new Promise(() => {}),
  "answers with errors of the host's": () => ({ status: 500, headers: { "content-type": "text/html" }, body: "" }),
};

async function kept(t, options) {
  const opened = await openCluster(t, { query: "?speed=10", context: { serviceWorkers: "allow" }, troublesExpected: true, ...options });
  await opened.page.evaluate(() => navigator.serviceWorker.ready);
  return opened;
}

for (const [host, redirects] of Object.entries(HOSTS)) {
  test(`from a host ${host} the page starts without a network`, async (t) => {
    const { page, context, url } = await kept(t, { respondInstead: redirects });
    await context.setOffline(true);
    for (const address of ["?servers=3", "index.html?servers=4"]) {
      await page.goto(url.split("?")[0] + address);
      await bootState(page, "running");
    }
  });
}

for (const [how, answers] of Object.entries(NETWORKS)) {
  test(`the page starts from what was kept when the network ${how}`, async (t) => {
    let down = false;
    const { page, context, url } = await kept(t, { respondInstead: () => down && answers?.() });
    down = true;
    if (!answers) await context.setOffline(true);
    await page.goto(`${url}&servers=3`);
    await bootState(page, "running");
    const cluster = new Cluster(page);
    await cluster.commit("set x 5");
    await cluster.button("New run").click();
    await page.getByRole("dialog", { name: "New run" }).waitFor();
  });
}

for (const [language, folder, starter] of [["en", "", "my_raft.js"], ["zh-Hans", "zh/", "my_raft.zh.js"]]) {
  test(`the course opens without a network, although it was never opened before (${language})`, async (t) => {
    let down = false;
    const options = { query: `?speed=10&lang=${language}`, context: { serviceWorkers: "allow" }, troublesExpected: true };
    const { page, context, url } = await openCluster(t, { ...options, respondInstead: () => down && { status: 502 } });
    await installOfflineCopy(page);
    down = true;
    await context.setOffline(true);
    for (const [kind, name] of [["lesson", "split-vote"], ["challenge", "elect-s3"]]) {
      const [, firstWords] = (await readFile(join(DIST, `${kind}s/${folder}${name}.raft`), "utf8")).match(/^> (.{12})/m);
      await page.goto(`${url}&${kind}=${name}`);
      await shows(page, firstWords);
    }
    await page.goto(`${url}&write`);
    const program = await readFile(new URL(`../../../src/cli/lab/skeleton/${starter}`, import.meta.url), "utf8");
    await soon(() => new Editor(page).text(), program);
  });
}

test("a host that does not serve scripts still gets an offline copy of the page", async (t) => {
  const respondInstead = (file) => file.endsWith(".raft") && { status: 404 };
  const { page, context } = await openCluster(t, { query: "?speed=10", context: { serviceWorkers: "allow" }, respondInstead, troublesExpected: true });
  await installOfflineCopy(page);
  await context.setOffline(true);
  await page.reload();
  await new Cluster(page).commit("set x 5");
});

test("the search's questions are cached on first use", async (t) => {
  let down = false;
  const { page, context } = await kept(t, { respondInstead: () => down && { status: 502 } });
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  assert.equal(await page.evaluate(async (path) => Boolean(await caches.match(path)), builtPath("questions/en.txt")), false);
  const search = async () => {
    await page.keyboard.press("Control+k");
    await page.getByRole("combobox", { name: "Question or command" }).fill("netsplit");
    await page.getByRole("option", { name: "What happens in a network partition?" }).waitFor();
  };
  await search();
  down = true;
  await context.setOffline(true);
  await page.reload();
  await new Cluster(page).drawn();
  await search();
});

/** Leaves the page's origin no room for another cache entry. */
async function fillCache(page) {
  const session = await page.context().newCDPSession(page);
  await session.send("Storage.overrideQuotaForOrigin", { origin: new URL(page.url()).origin, quotaSize: 1 });
  const put = () => caches.open("other").then((cache) => cache.put("other", new Response("x"))).catch(({ name }) => name);
  await soon(() => page.evaluate(put), "QuotaExceededError");
}

/** Stops the service worker, as the browser does with an idle one. */
async function stopWorker(page) {
  const session = await page.context().newCDPSession(page);
  let status;
  session.on("ServiceWorker.workerVersionUpdated", ({ versions }) => (status = versions.at(-1)?.runningStatus));
  await session.send("ServiceWorker.enable");
  await session.send("ServiceWorker.stopAllWorkers");
  await soon(() => status, "stopped");
}

/** Opens the page with its offline copy. `host` lists the requested files, and answers with errors while it is `down`. */
async function openInstalled(t) {
  const host = { down: false, asked: [] };
  const respondInstead = (file) => host.asked.push(file) && host.down && { status: 502 };
  const opened = await openCluster(t, { query: "?paused&seed=7", context: { serviceWorkers: "allow" }, respondInstead, troublesExpected: true });
  await installOfflineCopy(opened.page);
  await opened.page.waitForFunction(() => navigator.serviceWorker.controller);
  return { ...opened, host };
}

/** Fetches a lesson in the page, and returns whether the host was asked for it. */
async function asksHost(page, host) {
  const lesson = "lessons/split-vote.raft";
  host.asked.length = 0;
  assert.equal(await page.evaluate(async (file) => (await fetch(file)).text(), lesson), await readFile(join(DIST, lesson), "utf8"));
  return host.asked.includes(lesson);
}

test("with a full cache, what is cached on first use comes from the host", async (t) => {
  const { page } = await openInstalled(t);
  await fillCache(page);
  const status = () => page.evaluate(async (path) => (await fetch(path)).status, builtPath("questions/en.txt"));
  assert.equal(await status(), 200);
  const tests = await TestsPanel.open(page);
  await tests.click("Run the first test");
  await tests.shows(/InitialElection failed/);
  // The worker cannot even create its cache again.
  await page.evaluate(async () => Promise.all((await caches.keys()).map((name) => caches.delete(name))));
  assert.equal(await status(), 200);
});

test("with a full cache, the offline copy opens and does not wait for the host", async (t) => {
  const { page, host } = await openInstalled(t);
  await fillCache(page);
  host.down = true;
  await reload(page);
  assert.equal(await asksHost(page, host), false);
});

test("after a restart, the worker still knows which pages came from the offline copy", async (t) => {
  const { page: online, context, url, host } = await openInstalled(t);
  host.down = true;
  const offline = [];
  for (const seed of [8, 9]) {
    const page = await context.newPage();
    await page.goto(url.replace("seed=7", `seed=${seed}`));
    await new Cluster(page).until(({ digest }) => digest, "the digest");
    offline.push(page);
    await stopWorker(online);
  }
  host.down = false;
  for (const page of offline) assert.equal(await asksHost(page, host), false);
  assert.equal(await asksHost(online, host), true);
});

test("what is no file of the page's is not kept for one", async (t) => {
  const page404 = { headers: { "content-type": "text/html" }, body: "<!doctype html><title>Not here</title>" };
  const { page } = await openCluster(t, {
    context: { serviceWorkers: "allow" },
    respondInstead: (file) => file.startsWith("later-") && page404,
    troublesExpected: true,
  });
  const installed = await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.register("./service-worker.js");
    const worker = registration.installing ?? registration.waiting ?? registration.active;
    return new Promise((resolve) => {
      const look = () => ["redundant", "activated"].includes(worker.state) && resolve(worker.state);
      worker.addEventListener("statechange", look);
      look();
    });
  });
  assert.equal(installed, "redundant");
});

test("the page of a first visit keeps its parts when the host has others", async (t) => {
  let gone = false;
  const { page } = await kept(t, { query: "?speed=10", respondInstead: (file) => gone && /^split_/.test(file) && { status: 404 } });
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  gone = true;
  await speak(page, "zh-Hans");
  await page.getByRole("textbox", { name: "命令", exact: true }).waitFor();
});

test("in another page's frame nothing is kept", async (t) => {
  const respondInstead = (file) => file === "host.html" && {
    headers: { "content-type": "text/html", "content-security-policy": "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'" },
    body: '<!doctype html><title>A course</title><iframe title="Raft" src="./?embed&speed=10"></iframe>',
  };
  const before = async (page) => {
    await page.clock.install();
    await page.addInitScript(() => {
      const { register } = ServiceWorkerContainer.prototype;
      ServiceWorkerContainer.prototype.register = function (...args) {
        top.registered = true;
        return register.apply(this, args);
      };
    });
  };
  const { page, url } = await openPage(t, { query: "host.html", context: { serviceWorkers: "allow" }, respondInstead, before, ready: null, troublesExpected: true });
  /** Returns whether a document registers the worker within five seconds after it has started. */
  const registers = async (document) => {
    await document.locator('html[data-boot="running"] [data-server]').first().waitFor();
    await page.clock.fastForward(16_000);
    return page.evaluate(() => Boolean(globalThis.registered));
  };
  assert.equal(await registers(page.frameLocator("iframe")), false);
  assert.equal(await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length), 0);
  await page.goto(new URL("./", url).href);
  assert.equal(await registers(page), true, "outside an iframe, five seconds are enough");
});
