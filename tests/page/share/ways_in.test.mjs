// A script means the same, however it is opened. crates/view/tests/reader/ways_in.rs compares many more scripts, without a browser.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { Cluster } from "../harness/cluster.mjs";
import { dropFile } from "../harness/drop.mjs";
import { advance, advanceUntil, passing } from "../harness/frames.mjs";
import { hostPage, openAt } from "../harness/host.mjs";
import { bootState } from "../harness/open.mjs";
import { serve } from "../harness/server.mjs";
import { chooseOwnRun, linkField, openShare } from "../harness/share.mjs";
import { offlineProfile, savePage } from "../harness/single-file.mjs";
import { PATIENCE, soon, until } from "../harness/soon.mjs";
import { card, press, shows } from "../harness/tasks.mjs";

const read = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
const TYPES = { html: "text/html; charset=utf-8", js: "text/javascript", css: "text/css" };

const FIGURE_7 = read("docs/guides/writing-lessons.md").match(/```raftglass\n(\/\/ Figure 7[^`]*)```/)[1];
const WHO_VOTES = read("tests/released/scripts/20-time-view.raft");
const QUIZ = `// Two are down
raftglass servers=5 election-timeout=60..60s heartbeat=60s
elect S1
wait 30ms
crash S4
crash S5
? Is there still a majority?
- No
+ Yes
show S4
> Three of five servers run.
`;
const CHALLENGE = `// Depose S1
raftglass servers=3
elect S1
wait 30ms
> Make S3 the leader.
goal "S3 leads" when S3 leader
hint "Let its timer expire."
timeout S3
wait until S3 leader
`;

/** Serves `script` as a file, in two elements and in a SCORM package. Returns a function that opens a path in a new profile. */
function site(t, script) {
  const fields = { lang: "en", counts: "best", script: "own.raft", kind: "lesson", name: "" };
  const files = {
    "own.raft": script,
    "src.html": hostPage({ body: '<raft-glass src="own.raft"></raft-glass>' }),
    "inline.html": hostPage({ body: `<raft-glass><script type="text/raft">${script}</script></raft-glass>` }),
    "host.js": " ",
    "host.css": " ",
    "start.html": read("www/scorm/start.html").replace(/\{(\w+)\}/g, (_, name) => fields[name] ?? name).replace("<title>", '<link rel="icon" href="data:,">$&'),
    "scorm.js": read("www/scorm/scorm.js"),
    "scorm.css": read("www/scorm/scorm.css"),
  };
  const respondInstead = (name) => files[name] && { headers: { "content-type": TYPES[name.split(".").pop()] ?? "text/plain" }, body: files[name] };
  return async (path) => {
    const server = await serve({ policy: { "frame-src": "'self'" }, respondInstead, test: t.name });
    const { page, frameOf } = await openAt(t, server.url + path, { context: { serviceWorkers: "block" }, servers: [server] });
    const app = path.endsWith(".html") ? await frameOf("raft-glass") : page;
    await bootState(app, "running");
    return app;
  };
}

async function dropped(open, script) {
  const page = await open("?paused");
  await dropFile(page, script, "own.raft");
  return page;
}

/** Returns the fragment of the link in the Share dialog. */
async function linkOf(page, { attempt = false } = {}) {
  await openShare(page);
  if (attempt) await chooseOwnRun(page);
  const link = await linkField(page).inputValue();
  await page.keyboard.press("Escape");
  return new URL(link).hash;
}

/** Waits for a step with this text, and returns its cluster, the kind of its picture, its labels and its card. */
async function screen(app, text) {
  await shows(app, text);
  const { digest } = await new Cluster(app).until((view) => view.digest, "a paused cluster");
  await settled(app);
  const classes = await app.locator(".page").getAttribute("class");
  return {
    digest,
    picture: classes.split(" ").filter((name) => /^(guided|challenge|with(out)?-)/.test(name)),
    labels: await app.locator(".board > ul li").allTextContents(),
    // A result code, and the advice beside it, depend on the file's name and on the host.
    card: (await card(app).locator(".lesson-place, .lesson-says").allTextContents()).map((part) => part.split("Result code")[0]),
  };
}

const stopped = async (app) => (await new Cluster(app).view()).servers.filter(({ role }) => role === "stopped").map(({ id }) => id);

async function answerQuiz(app) {
  await press(app, "No");
  return screen(app, "Three of five");
}

const WALKS = {
  "Figure 7": [FIGURE_7, async (app) => {
    const first = await screen(app, "The top server is down");
    await press(app, "Next");
    const last = await screen(app, "Three servers can win");
    assert.deepEqual(await stopped(app), ["S1"]);
    return [first, last];
  }],
  "a quiz": [QUIZ, async (app) => {
    const screens = [await screen(app, "Is there still"), await answerQuiz(app)];
    assert.deepEqual(await stopped(app), ["S4", "S5"]);
    return screens;
  }],
  "the time view": [WHO_VOTES, async (app) => {
    const question = await screen(app, "For whom will S3 vote?");
    await press(app, "S4");
    assert.ok(question.labels.includes("S4's timer expires in 45 ms."));
    return [question, await screen(app, "S4's request arrives")];
  }],
  "a challenge": [CHALLENGE, async (app) => [await screen(app, "S3 leads")]],
};

for (const [name, [script, walk]] of Object.entries(WALKS)) {
  test(`${name} shows the same at each step, however it is opened`, async (t) => {
    const open = site(t, script);
    const sender = await dropped(open, script);
    const expected = await walk(sender);
    const ways = ["src.html", "inline.html", "start.html", `?${new URLSearchParams({ script })}`, "?script-url=own.raft", await linkOf(sender)];
    for (const way of ways) assert.deepEqual(await walk(await open(way)), expected, way);
    await openShare(sender);
    const saved = await (await offlineProfile(t))(await savePage(t, sender));
    assert.deepEqual(await walk(saved), expected, "the saved page");
  });
}

test("a lesson's faults end when its reader plays on or acts, but not when its host plays", async (t) => {
  const app = await site(t, QUIZ)("src.html");
  const { digest } = await answerQuiz(app);
  const cluster = new Cluster(app);
  const call = (method) => app.page().locator("raft-glass").evaluate((element, name) => element[name](), method);

  await cluster.act("S4", "Restart S4");
  await soon(() => stopped(app), [], passing(app));
  await press(app, "Return to this step");
  await cluster.until((view) => view.digest === digest, "the last step");

  const { timeUs } = await cluster.view();
  await call("play");
  await cluster.until((view) => view.timeUs > timeUs, "time to pass");
  await call("pause");
  await call("step");
  assert.deepEqual(await stopped(app), ["S4", "S5"]);
  await cluster.play();
  await soon(() => stopped(app), [], passing(app));
});

test("on a phone, playing on from the last step keeps its buttons in one row", async (t) => {
  const page = await site(t, "")("?lesson=split-vote&speed=10");
  await page.setViewportSize({ width: 390, height: 664 });
  const next = card(page).getByRole("button", { name: /^Next lesson/ });
  await until(() => next.isVisible(), Boolean, "the last step", PATIENCE, async () => {
    await page.keyboard.press("PageDown");
    await advance(page);
  });
  const height = await page.evaluate(() => document.documentElement.scrollHeight);
  await new Cluster(page).play();
  await advanceUntil(card(page).locator(".earlier-mark"));
  await settled(page);
  const [back, forward] = await Promise.all([card(page).getByRole("button", { name: "Back", exact: true }).boundingBox(), next.boundingBox()]);
  assert.ok(forward.y < back.y + back.height && back.y < forward.y + forward.height, "the buttons wrap");
  assert.ok(await page.evaluate(() => document.documentElement.scrollHeight) <= height, "the page grows");
});

test("a reload keeps the answer in a shared task, and in a shared run of it", async (t) => {
  const open = site(t, QUIZ);
  const sender = await dropped(open, QUIZ);
  await shows(sender, "Is there still");
  for (const attempt of [false, true]) {
    const link = await linkOf(sender, { attempt });
    const page = await open(link);
    if (attempt) await page.locator(".arrived").waitFor();
    const { digest } = await answerQuiz(page);
    await page.locator(".arrived").waitFor({ state: "detached" });
    // A bookmark of the open link.
    if (!attempt) await page.goto(page.url());
    await page.reload();
    assert.equal((await screen(page, "Three of five")).digest, digest);
    await shows(page, "0 of 1 question");
    if (!attempt) assert.equal(new URL(page.url()).hash, link, "a bookmark would not lead to the task");
    await card(page).getByRole("button", { name: "Close" }).click();
    await soon(() => new URL(page.url()).hash, "");
  }
});

test("a shared challenge survives a reload at its solution", async (t) => {
  const open = site(t, CHALLENGE);
  const sender = await dropped(open, CHALLENGE);
  await shows(sender, "S3 leads");
  const page = await open(await linkOf(sender));
  await press(page, /hint/i);
  await press(page, "Watch the solution");
  await advanceUntil(card(page).getByRole("button", { name: "Back to your attempt" }));
  await page.reload();
  await press(page, "Back to your attempt");
  await shows(page, "Let its timer expire.");
});

test("the first action saves a shared run", async (t) => {
  const open = site(t, "");
  const sender = await open("?paused&seed=7");
  const page = await open(await linkOf(sender));
  await page.locator(".arrived").waitFor();
  await new Cluster(page).act("S2", "Crash S2");
  await page.locator(".arrived").waitFor({ state: "detached" });
  await page.reload();
  await new Cluster(page).drawn();
  assert.deepEqual(await stopped(page), ["S2"]);
});

test("a duration without a unit is an error where its author can correct it, and a warning in a link", async (t) => {
  const script = "raftglass servers=3\nwait 2000\n> Two seconds later.";
  const open = site(t, script);
  for (const way of ["src.html", "inline.html", "?script-url=own.raft"]) {
    const app = await open(way);
    await app.getByText(/Line 2, column 6: “2000” has no unit/).waitFor();
    assert.equal(await card(app).count(), 0, way);
  }
  const page = await open(`?${new URLSearchParams({ script })}`);
  await shows(page, "Two seconds later.");
  await page.getByText(/“2000” has no unit.* This link runs with microseconds\./).waitFor();
});
