// *Save as a web page* with each kind of content, and the limits of the single file.

import assert from "node:assert/strict";
import { readFile, readdir, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { Cluster, allCommitted } from "../harness/cluster.mjs";
import { dropFile } from "../harness/drop.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { browser, openCluster, openPage } from "../harness/open.mjs";
import { DIST, builtPath } from "../harness/server.mjs";
import { openShare } from "../harness/share.mjs";
import { SINGLE_FILE, offlineProfile, savePage, temporaryFolder } from "../harness/single-file.mjs";
import { card, command, press, shows } from "../harness/tasks.mjs";

const lesson = (subject) => `// About ${subject}
raftglass servers=3
elect S1
> First, ${subject}.
wait 30ms
> Second, ${subject}.
? Who leads?
answer "S1" when S1 leader
answer "S2" when S2 leader
crash S3
> Last, ${subject}.
`;
const CHALLENGE = await readFile("www/challenges/elect-s3.raft", "utf8").then((text) => text.replace("Make S3 the leader.", "Promote S3."));

/** Saves the task of a hosted page that has `script` as `week 1.raft`, and returns the file. */
async function saveTask(t, query, script) {
  const respondInstead = (name) => name === "week%201.raft" && { headers: { "content-type": "text/plain" }, body: script };
  // The harness seeds the page's random numbers with `test`.
  const { page } = await openPage(t, { query, respondInstead, test: script ?? query });
  await advanceUntil(card(page));
  await command(page, "Share");
  return savePage(t, page);
}

test("two pages keep their progress apart, even if their scripts have one name", async (t) => {
  const votes = await saveTask(t, "?script-url=week+1.raft", lesson("votes"));
  const logs = await saveTask(t, "?script-url=week+1.raft", lesson("logs"));
  assert.equal(basename(votes), "week 1.html");
  const open = await offlineProfile(t);
  const first = await open(votes);
  await press(first, "Next");
  await shows(first, "Second, votes.");
  await first.close();

  await shows(await open(logs), "First, logs.");
  const again = await open(votes);
  await shows(again, "Second, votes.");
  await again.reload();
  await shows(again, "Second, votes.");
  await shows(await open(votes), "Second, votes.");
});

test("a built-in lesson opens at once and in the student's language, and URL parameters take precedence", async (t) => {
  const file = await saveTask(t, "?lesson=heartbeat");
  assert.equal(basename(file), "lesson-heartbeat.html");
  const open = await offlineProfile(t);
  const page = await open(file, "?lang=zh&forcedownload=0");
  await shows(page, /心跳/);
  assert.equal(await page.locator(".notice").count(), 0);
  await shows(await open(file, "?challenge=elect-s3"), "Make S3 the leader.");
});

test("a custom challenge keeps its goal, and an attempt survives closing the page", async (t) => {
  const file = await saveTask(t, "?script-url=week+1.raft", CHALLENGE);
  const open = await offlineProfile(t);
  const page = await open(file);
  await shows(page, "Promote S3.");
  const cluster = new Cluster(page);
  await cluster.until(({ playing, timeUs }) => !playing && timeUs > 0, "the start of the challenge");
  await command(page, "timeout S3");
  await cluster.play();
  await shows(page, "Result code");
  await page.close();
  await shows(await open(file), "Result code");
});

test("a dropped lesson without questions stays a lesson, and its page offers no storyboard", async (t) => {
  const open = await offlineProfile(t);
  const teacher = await open(SINGLE_FILE, "?seed=1");
  await dropFile(teacher, "raftglass servers=3\nelect S1\n> First.\nwait 30ms\n> Last.\n");
  await shows(teacher, "First.");
  await openShare(teacher);
  await teacher.getByRole("button", { name: "Storyboard" }).waitFor();
  const student = await open(await savePage(t, teacher));
  await shows(student, "1 of 2");
  await command(student, "Share");
  await student.getByRole("button", { name: "Save as a web page" }).waitFor();
  assert.equal(await student.getByRole("button", { name: "Storyboard" }).count(), 0);
});

test("a run opens as it was, also after a reload, and its page saves another", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?servers=3&seed=5&speed=10" });
  await cluster.commit("set x 5");
  await cluster.stop();
  const { digest } = await cluster.until((view) => view.digest, "the digest");
  await openShare(page);
  const open = await offlineProfile(t);
  const copy = await open(await savePage(t, page));
  const isSame = (view) => view.digest === digest && allCommitted(view, 2);
  await new Cluster(copy).until(isSame, "the run");
  await copy.reload();
  await new Cluster(copy).until(isSame, "the run after a reload");
  await openShare(copy);
  await new Cluster(await open(await savePage(t, copy))).until(isSame, "the run in the second page");
});

test("a hosted copy offers the plain file, with the same parts as the built one", async (t) => {
  const { page } = await openCluster(t, { query: "?seed=5" });
  await openShare(page);
  const file = await savePage(t, page, "Download raftglass.html");
  assert.equal(basename(file), "raftglass.html");
  const withoutPacked = async (path) => (await readFile(path, "utf8")).replace(/(?<="application\/gzip"[^>]*>)[^<]*/g, "");
  assert.equal(await withoutPacked(file), await withoutPacked(SINGLE_FILE));
  const first = await (await offlineProfile(t))(file);
  await first.getByRole("button", { name: "Skip" }).waitFor();
});

test("if a part cannot be loaded, the dialog names it, and a second attempt works", async (t) => {
  let missing;
  const respondInstead = (name) => name === missing && { status: 404 };
  const { page } = await openCluster(t, { query: "?seed=5", respondInstead, troublesExpected: true });
  await openShare(page);
  for (missing of [builtPath("single_file/pack.js"), "lessons/heartbeat.raft"]) {
    await page.getByRole("button", { name: "Save as a web page" }).click();
    await page.getByRole("status").filter({ hasText: "The page was not saved" }).filter({ hasText: missing }).waitFor();
  }
  missing = undefined;
  assert.equal(basename(await savePage(t, page)), "raftglass-5.html");
});

test("a page works in the sandboxed preview of a file store", async (t) => {
  const html = await readFile(await saveTask(t, "?script-url=week+1.raft", lesson("votes")), "utf8");
  const page = await (await browser()).newPage();
  t.after(() => page.close());
  await page.setContent('<iframe sandbox="allow-scripts" width="1000" height="700"></iframe>');
  await page.locator("iframe").evaluate((frame, html) => Object.assign(frame, { srcdoc: html }).tagName, html);
  await page.frameLocator("iframe").getByText("First, votes.").first().waitFor();
});

test("the file has every lesson and challenge in both languages, and the offline copy does not have the file", async () => {
  const html = await readFile(SINGLE_FILE, "utf8");
  const scripts = (await readdir("www", { recursive: true })).filter((name) => /^(lessons|challenges)(\/[^./][^/]*)+\.raft$/.test(name));
  assert.ok(scripts.some((name) => name.includes("/zh/")));
  assert.deepEqual(scripts.filter((name) => !html.includes(`data-file="${name}"`)), []);
  assert.doesNotMatch(await readFile(`${DIST}service-worker.js`, "utf8"), /raftglass\.html|single_file/);
});

test("the file says what it leaves out", async (t) => {
  const open = await offlineProfile(t);
  const write = await open(SINGLE_FILE, "?write");
  await write.getByText("This single file leaves out Write Raft.").waitFor();
  await write.getByRole("button", { name: /cluster/ }).click();
  await new Cluster(write).drawn();
  await (await open(SINGLE_FILE, "?script-url=other.raft")).getByText("other.raft is not in this single file").waitFor();
});

test("a trace and the search for a faulty run work without a network", async (t) => {
  const page = await (await offlineProfile(t))(SINGLE_FILE, "?seed=5");
  await command(page, "Debug your own Raft");
  await page.getByText("This single file leaves out the recording hook.").waitFor();
  await page.getByRole("button", { name: "Open an example" }).click();
  await page.getByText("example.jsonl").first().waitFor();
  await page.goto(`${pathToFileURL(SINGLE_FILE)}?seed=5&paused&panels=rules*;logs`);
  await page.locator(".rules-list > li").filter({ hasText: "Consistency check" }).locator(".rules-line").click();
  await page.getByRole("button", { name: "A follower takes all entries that the leader sends." }).click();
  await page.getByRole("button", { name: "Find a run that breaks" }).click();
  await page.getByRole("button", { name: "Watch this run" }).waitFor();
  assert.deepEqual(page.workers(), []);
});

test("a file that was cut short says what to do", async (t) => {
  const file = join(await temporaryFolder(t), "raftglass.html");
  await writeFile(file, (await readFile(SINGLE_FILE)).subarray(0, 1_000_000));
  const page = await (await browser()).newPage();
  t.after(() => page.close());
  await page.goto(String(pathToFileURL(file)));
  await page.evaluate(() => document.getAnimations().forEach((delay) => delay.finish()));
  await page.getByText("This file may be incomplete").waitFor();
});
