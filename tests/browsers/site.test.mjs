// The built page, the element in a course page, and the JavaScript API, under the strict policy.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { installActivity } from "../page/harness/activity.mjs";
import { hostPage } from "../page/harness/host.mjs";
import { faultsOf } from "../page/harness/boxes.mjs";
import { Cluster, allCommitted } from "../page/harness/cluster.mjs";
import { DIST, serve } from "../page/harness/server.mjs";
import { listen, openBrowser, troubles } from "./driver.mjs";

const COURSE = hostPage({ body: '<raft-glass id="glass" servers="3" seed="1" paused loading="eager"></raft-glass>' });
const API = '<!doctype html><title>course</title><link rel="icon" href="data:,"><script type="module" src="program.js"></script>';
const PROGRAM = `import { Cluster } from "./api/index.js";
const cluster = new Cluster({ servers: 3, seed: 5 });
cluster.advance(1_000);
globalThis.found = cluster.digest();`;

/** The site, with a course's pages beside it. WebDriver cannot run a script before those of a page, so the page loads one. */
const FILES = {
  "": ["text/html", readFileSync(`${DIST}index.html`, "utf8").replace("<script", '<script src="activity.js"></script><script')],
  "activity.js": ["text/javascript", `(${installActivity})();`],
  "course.html": ["text/html", COURSE],
  "host.css": ["text/css", ""],
  "host.js": ["text/javascript", ""],
  "api.html": ["text/html", API],
  "program.js": ["text/javascript", PROGRAM],
};

test("the site", async (t) => {
  const respondInstead = (file) => FILES[file] && { headers: { "content-type": FILES[file][0] }, body: FILES[file][1] };
  const server = await serve({ policy: { "frame-src": "'self'" }, respondInstead });
  t.after(() => server.close());
  const { driver, page } = await openBrowser(t);
  const cluster = new Cluster(page);
  const role = (id, wanted) => cluster.until((view) => cluster.server(view, id)?.role === wanted, `${id} to be a ${wanted}`);

  await t.test("the page elects, commits, loses its leader, finds another, and resumes", async () => {
    await page.goto(`${server.url}?seed=5&speed=2`);
    await page.evaluate(listen);
    await cluster.drawn();
    const { id } = await cluster.leader();
    await page.until(() => document.querySelector(".tl-strip") !== null);
    await page.press("/");
    await page.press("set x 5");
    await page.press("enter");
    await cluster.until((view) => allCommitted(view, 2), "the command to be committed");
    await page.press("escape");
    await page.evaluate(() => document.activeElement.blur());
    await page.press(id.slice(1));
    await page.press("c");
    await role(id, "stopped");
    const next = await cluster.leader();
    assert.notEqual(next.id, id);
    await page.press("c");
    await cluster.until((view) => allCommitted(view, 3), "everybody to be up to date");
    assert.equal(await page.evaluate(troubles), "");
    await page.reload();
    await page.evaluate(listen);
    await cluster.until((view) => allCommitted(view, 3), "the disks and a leader");
    await page.until(() => [...document.querySelectorAll(".stored")].filter((value) => /x\s*=\s*5/.test(value.textContent)).length === 5);
  });

  await t.test("every panel is drawn, and nothing is cut or covered", async () => {
    await page.press(" ");
    await cluster.until(({ playing, digest }) => !playing && digest, "the pause");
    const found = await faultsOf(page);
    await page.click(".head .inspect");
    await page.until(() => document.querySelector('button[data-panel="diagram"]') !== null);
    // The logs have no tab: they are on the stage.
    found.push(...await faultsOf(page));
    for (const panel of await page.evaluate(() => [...document.querySelectorAll(".tab[data-panel]")].map((tab) => tab.dataset.panel))) {
      await page.click(`button[data-panel="${panel}"]`);
      await page.until((panel) => document.querySelector(`.dock.shows-${panel} > :last-child`)?.innerText.trim().length > 0, panel);
      found.push(...(await faultsOf(page)).map((fault) => `${panel}: ${fault}`));
    }
    assert.deepEqual(found, []);
    assert.equal(await page.evaluate(troubles), "");
  });

  await t.test("the diagram is saved as a picture", async () => {
    await page.click('button[data-panel="diagram"]');
    const size = await driver.executeAsyncScript((done) => {
      const { createObjectURL } = URL;
      URL.createObjectURL = (blob) => (done([blob.type, blob.size]), createObjectURL.call(URL, blob));
      [...document.querySelectorAll(".diagram button")].find((button) => /PNG/.test(button.ariaLabel ?? button.innerText)).click();
    });
    assert.ok(size[1] > 5_000, `${size}`);
  });

  await t.test("the element is told what to do, and tells what happens", async () => {
    await page.goto(`${server.url}course.html`);
    await page.evaluate(listen);
    const told = await driver.executeAsyncScript((done) => {
      const glass = document.querySelector("raft-glass");
      const heard = [];
      for (const name of ["leader", "commit"]) glass.addEventListener(`raft-${name}`, ({ detail }) => heard.push(`${detail.kind} ${detail.server}`));
      glass.run('elect S1\npropose S1 "set x 5"\nwait until all key x 5').then(() => glass.state())
        .then((state) => done({ heard, servers: state.servers.length }), (error) => done({ error: `${error}` }));
    });
    assert.deepEqual(told, { heard: ["leader S1", "commit S1", "commit S1"], servers: 3 });
    assert.equal(await page.evaluate(troubles), "");
  });

  await t.test("the API's run is the same as everywhere", async () => {
    const { Cluster: Native } = await import("../../dist/api/node.js");
    const here = new Native({ servers: 3, seed: 5 });
    here.advance(1_000);
    await page.goto(`${server.url}api.html`);
    assert.equal(await page.until(() => globalThis.found), here.digest());
  });
});
