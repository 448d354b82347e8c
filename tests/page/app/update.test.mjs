// An update of a hosted site, as readers with a warm cache meet it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Cluster, storage } from "../harness/cluster.mjs";
import { showsStep } from "../harness/course-pages.mjs";
import { dropFile } from "../harness/drop.mjs";
import { hostPage, openAt } from "../harness/host.mjs";
import { bootState, pastOpen } from "../harness/open.mjs";
import { installOfflineCopy } from "../harness/storage.mjs";
import { isUnchanged, updatedHost, versionOf } from "../harness/updated-host.mjs";
import { Editor, workbench } from "../harness/write-raft.mjs";

const [PAGE, LESSON, FIGURE] = ["?speed=10", "?script-url=own.raft", "host.html"];
/** The files that work with any version of the page. */
const PUBLIC = /\/(embed\.js|recover\.js|host[\w-]*\.\w+|own\.raft)$/;

const ownFiles = (version) => ({
  "own.raft": `raftglass servers=3\nelect S1\n> The ${version} text.\n? Who leads?\n+ S1\n- S2\n> Second.\ncrash S1\n> Last.\n`,
  "host.html": hostPage({ body: '<raft-glass script-url="own.raft"></raft-glass>' }),
  "host-2.html": hostPage({ body: '<raft-glass script-url="own.raft" theme="dark"></raft-glass>' }),
});

/** Opens a browser. `visit(path)` returns the web app's page or frame, and `assertOnly(version)` checks the files of that document. */
async function reader(t, { hasWorker = false, evicted } = {}) {
  const host = await updatedHost(t, ownFiles, evicted);
  const context = { serviceWorkers: hasWorker ? "allow" : "block" };
  const { page, frameOf } = await openAt(t, "about:blank", { servers: [host], context, troublesExpected: true });
  let responses = [];
  page.on("response", (response) => {
    if (response.request().isNavigationRequest()) responses = [];
    if (response.ok() && !PUBLIC.test(new URL(response.url()).pathname)) responses.push(response);
  });
  const assertOnly = (version) => {
    assert.ok(responses.some((response) => /later.*\.css/.test(response.url())));
    const others = responses.filter((response) => versionOf(response) !== version).map((response) => response.url());
    assert.deepEqual(others.filter((url) => !isUnchanged(url)), []);
  };
  const visit = async (path) => {
    // Going to the current URL would be a reload.
    await page.goto("about:blank");
    await page.goto(host.url + path, { waitUntil: "commit" });
    const app = path.startsWith("host") ? await frameOf("raft-glass") : page;
    await bootState(app, "running");
    return app;
  };
  if (hasWorker) await installOfflineCopy(await visit(PAGE));
  return { host, page, visit, assertOnly };
}

async function writeValue(page) {
  await new Cluster(page).commit("set x 5");
  await pastOpen(page);
}

async function assertValueIsKept(page) {
  const cluster = new Cluster(page);
  await cluster.drawn();
  await cluster.play();
  await cluster.commit("set y 6");
  await cluster.untilStates(Array(5).fill("x=5  y=6"));
}

/** Accepts the offer in `scope`, and waits until `app`, a page or frame, runs again. */
async function acceptReload(app, scope = app) {
  await scope.getByText("A newer version of this page is available").first().waitFor();
  await app.evaluate(() => (document.documentElement.dataset.beforeReload = ""));
  await scope.getByRole("button", { name: "Reload", exact: true }).first().click();
  await app.waitForSelector('html[data-boot="running"]:not([data-before-reload])', { state: "attached" });
}

for (const hasWorker of [false, true]) {
  const how = `${hasWorker ? "with" : "without"} the service worker`;

  test(`a reloaded page has only new files, and keeps its run, ${how}`, async (t) => {
    const { host, page, visit, assertOnly } = await reader(t, { hasWorker });
    await writeValue(await visit(PAGE));
    host.update();
    await page.reload();
    await assertValueIsKept(page);
    assertOnly("new");
  });

  for (const [what, path, unvisited] of [["lesson", LESSON, `${LESSON}&theme=dark`], ["figure", FIGURE, "host-2.html"]]) {
    test(`a ${what} at another URL has only new files and the corrected text, ${how}`, async (t) => {
      const { host, visit, assertOnly } = await reader(t, { hasWorker });
      await showsStep(await visit(path), /The old text/);
      host.update();
      const app = await visit(unvisited);
      await showsStep(app, /text/);
      assertOnly("new");
      await showsStep(app, /The new text/);
    });
  }
}

test("a cached figure keeps its old files, and gets the corrected text", async (t) => {
  const { host, visit, assertOnly } = await reader(t);
  await showsStep(await visit(FIGURE), /The old text/);
  host.update();
  await showsStep(await visit(FIGURE), /The new text/);
  assertOnly("old");
});

for (const evicted of [/^(boot|recover)/, /^visit/, /_bg\.wasm/]) {
  test(`a cached figure reloads itself if ${evicted} is gone`, async (t) => {
    const { host, visit, assertOnly } = await reader(t, { evicted });
    await showsStep(await visit(FIGURE), /The old text/);
    host.update();
    await showsStep(await visit(FIGURE), /The new text/);
    assertOnly("new");
  });
}

test("a cached figure whose styles are gone offers a reload instead of an unstyled lesson", async (t) => {
  const { host, visit } = await reader(t, { evicted: /^later/ });
  await showsStep(await visit(FIGURE), /The old text/);
  host.update(/^later/);
  const frame = await visit(FIGURE);
  await acceptReload(frame, frame.getByRole("main"));
  await showsStep(frame, /The new text/);
});

test("an open page that needs a removed style sheet reloads with its unsaved run", async (t) => {
  const { host, page, visit } = await reader(t);
  await writeValue(await visit(`${PAGE}&persist=none`));
  host.update(/^trace-/);
  await dropFile(page, '{"rpc":"RequestVote"}', "lab.trace");
  await acceptReload(page);
  await assertValueIsKept(page);
});

for (const query of ["?lesson=first-election", "?lesson=first-election&persist=none", `${LESSON}&embed`]) {
  test(`an open lesson that needs a removed file continues at its step (${query})`, async (t) => {
    const { host, page, visit } = await reader(t);
    await showsStep(await visit(query), /1 of \d/);
    await page.getByRole("button", { name: "Next" }).click();
    await showsStep(page, /2 of \d/);
    host.update();
    await page.keyboard.press("?");
    await acceptReload(page, page.getByRole("dialog"));
    await showsStep(page, /2 of \d/);
  });
}

test("Write Raft keeps the program if its tests' files are gone", async (t) => {
  const { host, page, visit } = await reader(t, { evicted: /^write\/worker/ });
  await workbench(await visit("?write"));
  const editor = new Editor(page);
  await editor.append("// Mine.");
  host.update();
  await page.locator(".workbench-pane .main").first().click();
  await acceptReload(page);
  await workbench(page);
  assert.match(await editor.text(), /\/\/ Mine\.$/);
});

test("a script from script-url still opens while the host is unreachable", async (t) => {
  const { host, visit } = await reader(t, { hasWorker: true });
  await showsStep(await visit(LESSON), /The old text/);
  await host.close();
  await showsStep(await visit(`${LESSON}&persist=none`), /The old text/);
});

test("after a rollback, Reload opens the earlier version with the same run", async (t) => {
  const { host, page, visit } = await reader(t);
  const program = () => page.evaluate(() => document.querySelector("script[data-wasm]").dataset.wasm);
  host.update();
  await writeValue(await visit(PAGE));
  const withdrawn = await program();
  host.rollBack();
  await page.evaluate(() => document.activeElement.blur());
  await page.keyboard.press("?");
  await acceptReload(page, page.getByRole("dialog"));
  assert.notEqual(await program(), withdrawn);
  await assertValueIsKept(page);
});

test("a run with an unknown action is left alone, and the page offers a reload only if the host has another version", async (t) => {
  const { host, page, visit } = await reader(t);
  await writeValue(await visit(PAGE));
  await page.goto(`${host.url}manifest.txt`);
  await page.evaluate(() => {
    const key = Object.keys(localStorage).find((key) => key.endsWith("/record/1"));
    localStorage[key] = localStorage[key].replace("propose", "suggest");
  });
  const before = await storage(page);
  host.update();
  await visit(PAGE);
  await acceptReload(page);
  await page.getByText("“suggest”, which this version does not know").waitFor();
  assert.deepEqual(await page.locator("main button").allInnerTexts(), ["Recover from disks", "New run"]);
  assert.deepEqual(await storage(page), before);
});

for (const [what, pending, old] of [["the old page", /^index\.html$/, true], ["no lesson of one name", /split-vote\.raft$/, false]]) {
  test(`the offline copy is not replaced while the host has ${what}`, async (t) => {
    const { host, page } = await reader(t, { hasWorker: true });
    /** Returns the state in which the host's service worker ends its installation. */
    const install = () => page.evaluate(async () => {
      const { installing } = await (await navigator.serviceWorker.getRegistration()).update();
      return new Promise((resolve) => installing.addEventListener("statechange", () => resolve(installing.state)));
    });
    host.upload(pending, old);
    assert.equal(await install(), "redundant");
    host.update();
    assert.equal(await install(), "installed");
  });
}

test("a page whose files have not arrived shows its message, and no unstyled picture", async (t) => {
  const { host, page } = await reader(t);
  host.upload(/^(?!index\.html)/, false);
  await page.goto(host.url);
  const { y } = await page.getByText("Still nothing?").boundingBox();
  assert.ok(y < 200, `the message is at ${y}`);
  assert.equal(await page.locator("#still").isVisible(), false);
});
