// The start does not depend on the order in which files arrive. Each visit has a new origin, and so an empty cache and storage.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { pathsOf } from "../../tools/site/manifest.mjs";
import { DIST, builtPath, serve } from "../page/harness/server.mjs";
import { soon } from "../page/harness/soon.mjs";
import { openBrowser } from "./driver.mjs";

/** The latency of a late file. No assertion depends on it. */
const LATE_MS = 1_000;
const RANDOM_STARTS = Number(process.env.RAFTGLASS_STARTS ?? 6);
const LESSON = "?lesson=first-election";
const ARTICLE = "learn/raft/index.html";
const SHEET = builtPath("page.css");

/** Runs in the page. Returns "running" once the app or the first figure has its servers, or the loader's error. */
function outcome(origin) {
  const figure = document.querySelector("raft-glass");
  const app = figure ? figure.shadowRoot?.querySelector("iframe")?.contentDocument : document;
  const state = location.origin === origin && app?.documentElement?.dataset.boot;
  if (state === "failed" || state === "panicked") return app.getElementById("boot").textContent;
  return state === "running" && !app.documentElement.hasAttribute("data-busy") && app.querySelector("#app [data-server]") && state;
}

async function visit(t, { driver, page }, path, respondInstead) {
  const server = await serve({ policy: { "frame-src": "'self'" }, respondInstead });
  t.after(() => server.close());
  await driver.get(server.url + path);
  return page.until(outcome, new URL(server.url).origin);
}

const delaying = (late) => (file) => file === late && delay(LATE_MS);

test("the start", async (t) => {
  const browser = await openBrowser(t);
  const starts = (name, path, respond) => t.test(name, async (t) => assert.equal(await visit(t, browser, path, respond), "running"));

  for (const file of [...pathsOf(DIST, "first").filter((path) => path !== "index.html"), builtPath("split_stage.wasm"), builtPath("later.css")]) {
    await starts(`a first visit, with ${file} late`, "", delaying(file));
  }
  for (const file of [SHEET, builtPath("split_lessons.wasm"), "lessons/first-election.raft"]) {
    await starts(`a lesson, with ${file} late`, LESSON, delaying(file));
  }
  for (const file of [SHEET, "embed.js", "learn/raft/article.css", "learn/raft/article.js", "learn/raft/play/word.raft"]) {
    await t.test(`the article, with ${file} late`, async (t) => {
      assert.equal(await visit(t, browser, ARTICLE, delaying(file)), "running");
      const fillsItsElement = () => {
        const figure = document.querySelector("raft-glass");
        return Math.abs(figure.shadowRoot.querySelector("iframe").offsetHeight - figure.clientHeight) <= 2;
      };
      await soon(() => browser.page.evaluate(fillsItsElement), true);
    });
  }
  for (let seed = 0; seed < RANDOM_STARTS; seed += 1) {
    const latencyMs = (file) => createHash("sha256").update(`${seed} ${file}`).digest()[0];
    await starts(`random delays, seed ${seed}`, ["", LESSON, ARTICLE][seed % 3], (file) => delay(latencyMs(file)));
  }

  for (const latencyMs of [0, LATE_MS]) {
    await t.test(`a style sheet that fails after ${latencyMs} ms is named`, async (t) => {
      const message = await visit(t, browser, LESSON, (file) => file === SHEET && delay(latencyMs, { status: 404 }));
      assert.match(message, /could not be loaded.*page-\w+\.css/);
    });
  }
});

const skip = process.env.RAFTGLASS_BROWSER !== "webkit" && "only WebKit runs the loader while the style sheet is pending";

test("a style sheet that hangs gets a message", { skip }, async (t) => {
  const browser = await openBrowser(t, "none");
  const firstScript = builtPath("visit.js");
  const fastTimers = "{ const real = setTimeout; window.setTimeout = (callback, ms) => real(callback, ms / 30); }";
  const responses = {
    [SHEET]: new Promise(() => {}),
    [firstScript]: { headers: { "content-type": "text/javascript" }, body: readFileSync(DIST + firstScript, "utf8") + fastTimers },
  };
  assert.match(await visit(t, browser, LESSON, (file) => responses[file]), /could not be loaded.*nothing arrived/);
  await browser.page.until(() => document.getElementById("boot").innerText.includes("could not be loaded"));
  await browser.page.until(() => performance.getEntriesByType("paint").length > 0);
});
