// `raftglass.html` from a file: URL.

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { Cluster, allCommitted } from "../page/harness/cluster.mjs";
import { SINGLE_FILE, temporaryFolder } from "../page/harness/single-file.mjs";
import { listen, openBrowser, troubles } from "./driver.mjs";

const LESSON = `raftglass servers=3
elect S1
> S1 starts an election.
? Who will lead?
answer "Only S1" when S1 leader
answer "Only S2" when S2 leader
wait 30ms
> S1 leads.
`;

test("the single file", async (t) => {
  const { page } = await openBrowser(t);
  const cluster = new Cluster(page);
  const shows = (text) => page.until((text) => document.querySelector(".lesson-card")?.innerText.includes(text), text);
  const press = (label) =>
    page.until((label) => {
      const button = [...document.querySelectorAll(".lesson-card button")].find((button) => button.innerText.includes(label));
      button?.click();
      return Boolean(button);
    }, label);

  await t.test("a reload restarts the servers from their disks, and nothing is requested", async () => {
    await page.goto(`${pathToFileURL(SINGLE_FILE)}?servers=3&seed=5&speed=2`);
    await page.evaluate(listen);
    await cluster.until((view) => allCommitted(view, 1), "a leader's no-op");
    assert.equal(await page.evaluate(troubles), "");
    await page.reload();
    await cluster.until((view) => allCommitted(view, 2), "the no-ops of two leaders");
    const requests = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
    assert.deepEqual(requests.filter((url) => !/^(blob|data):/.test(url)), []);
  });

  await t.test("it packs a lesson, which resumes in a later visit and ends with a result code", async () => {
    const file = join(await temporaryFolder(t), "quiz.html");
    await writeFile(file, await page.evaluate((script) => window.raftglassPack({ name: "quiz", script }), LESSON));
    await page.goto(String(pathToFileURL(file)));
    await press("Next");
    await shows("Who will lead?");
    await page.goto("about:blank");
    await page.goto(String(pathToFileURL(file)));
    await press("Only S1");
    assert.match(await page.until(() => document.querySelector(".result-code textarea")?.value), /^answers=quiz-1-/);
  });
});
