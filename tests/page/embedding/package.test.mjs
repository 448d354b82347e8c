// The launch page of a SCORM package beside a mock of a learning platform: it keeps the student in its task, and reports the result.
// tests/api/scorm.test.mjs tests the command that makes packages.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { rendered } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { advanceUntil, passing } from "../harness/frames.mjs";
import { openAt } from "../harness/host.mjs";
import { PLATFORM } from "../harness/platform.mjs";
import { serve } from "../harness/server.mjs";
import { soon } from "../harness/soon.mjs";

const LESSON = `raftglass servers=3 noop=off election-timeout=60..60s heartbeat=60s
elect S1
wait 30ms
? Will S1 commit the next command?
answer "No" when S1 commit 0
answer "Yes" when S1 commit 1
propose S1 "set x 5"
wait 40ms
> A majority is enough.
`;

/** The script, kind and name that `raftglass scorm` writes into the launch page. */
const TASKS = {
  own: { script: "lesson.txt", kind: "lesson", name: "" },
  lesson: { script: "lessons/figure-8.txt", kind: "lesson", name: "figure-8" },
  challenge: { script: "challenges/elect-s3.txt", kind: "challenge", name: "elect-s3" },
  questions: { script: "practice:elected-1*2", kind: "practice", name: "elected-1*2" },
};
const TYPES = { html: "text/html; charset=utf-8", js: "text/javascript", css: "text/css", txt: "text/plain" };

/** @param {string} path */
const read = (path) => readFileSync(new URL(`../../../www/${path}`, import.meta.url), "utf8");

/**
 * Opens a package in a platform's frame. `setup` is a script that changes the mock.
 * @param {import("node:test").TestContext} t
 * @param {Record<string, string>} task
 */
async function openPackage(t, task, { width = 1000, height = 666, setup = "" } = {}) {
  const fields = { lang: "en", counts: "best", restart: "Start again", ...task };
  const files = {
    "platform.html": `<!doctype html><html lang="en"><title>A course</title><link rel="icon" href="data:,"><script src="platform.js"></script>
      <iframe src="start.html" title="Package" width="${width}" height="${height}"></iframe>`,
    "platform.js": PLATFORM + setup,
    "start.html": read("scorm/start.html").replace(/\{(\w+)\}/g, (_, name) => fields[name] ?? name),
    "scorm.js": read("scorm/scorm.js"),
    "scorm.css": read("scorm/scorm.css"),
    "lesson.txt": LESSON,
    "lessons/figure-8.txt": read("lessons/figure-8.raft"),
    "challenges/elect-s3.txt": read("challenges/elect-s3.raft"),
  };
  const respondInstead = (name) => files[name] && { headers: { "content-type": TYPES[name.split(".").pop()] }, body: files[name] };
  const server = await serve({ policy: { "frame-src": "'self'" }, respondInstead, test: t.name });
  const { page } = await openAt(t, `${server.url}platform.html`, { servers: [server] });
  const launch = page.frameLocator("iframe");
  const app = launch.frameLocator("iframe");
  const card = app.locator(".lesson-card");
  await advanceUntil(card);
  return { page, launch, app, card, said: (name) => page.evaluate((key) => window.said[key], name) };
}

for (const [name, task] of Object.entries(TASKS)) {
  test(`${name}: nothing leads away from the task, and it opens at the next visit and after Start again`, async (t) => {
    const { page, launch, app, card, said } = await openPackage(t, task);
    assert.equal(await app.getByRole("button", { name: /^(New run|Share|Learn|Leave|Close)/ }).count(), 0);
    assert.equal(await app.locator("a:not([href^='https://'])").count(), 0);

    await app.locator("body").evaluate((body) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File(["raftglass servers=7\n"], "other.raft"));
      body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    });
    await card.locator(".lesson-says").focus();
    await page.keyboard.press("n");
    await page.keyboard.press("Control+k");
    const field = app.locator("dialog [role=combobox]");
    for (const words of ["new run", "figure 8", "learn", "introduction", "write raft", "practice", "share"]) {
      await field.fill(words);
      await rendered(page);
      const offered = (await app.locator("dialog").getByRole("option").allInnerTexts()).join("\n");
      assert.doesNotMatch(offered, /new run|lesson|learn|introduction|write raft|practice|share/i);
    }
    await field.fill("raftglass servers=7");
    await field.press("Enter");
    await app.getByText("You cannot start another run on this page.").waitFor();
    assert.equal(await app.locator("[data-server='7']").count(), 0);
    assert.equal(await card.count(), 1);

    const run = await said("core.lesson_location");
    await page.frames()[1].goto(new URL("start.html", page.url()).href);
    await advanceUntil(card);
    assert.equal(await said("core.lesson_location"), run);
    assert.equal(await app.locator(".narration").getByText(/Power cut|The servers restart/).count(), 0);
    await launch.getByRole("button", { name: "Start again" }).click();
    assert.notEqual(await said("core.lesson_location"), run);
    await advanceUntil(card);
  });
}

test("the mark is reported once, when the last answer is chosen and before the run shows whether it is right", async (t) => {
  const { page, launch, card, said } = await openPackage(t, TASKS.own);
  await launch.locator("raft-glass").evaluate((glass) => {
    globalThis.events = [];
    for (const name of ["answer", "result"]) glass.addEventListener(`raft-${name}`, () => globalThis.events.push(name));
  });
  const yes = card.getByRole("button", { name: "Yes" });
  await advanceUntil(yes);
  await yes.click();
  // No frame is advanced here.
  await soon(() => said("core.score.raw"), "100");
  await card.getByText("Your answer: Yes").waitFor();
  assert.match(await launch.locator("#sent").innerText(), /100%/);
  assert.ok(await launch.getByRole("textbox").isVisible());
  assert.equal(await launch.getByRole("textbox").inputValue(), await said("suspend_data"));
  await soon(() => card.getByText("Result code").count(), 1, passing(page));
  assert.equal(await card.getByLabel("Result code").inputValue(), await said("suspend_data"));
  assert.deepEqual(await launch.locator("html").evaluate(() => globalThis.events), ["answer", "result"]);
});

test("the warning about a result that was not saved is above the task", async (t) => {
  const { page, launch, card } = await openPackage(t, TASKS.own, { width: 367, setup: 'API.LMSCommit = () => "false";' });
  const yes = card.getByRole("button", { name: "Yes" });
  await advanceUntil(yes);
  await yes.click();
  await launch.getByRole("alert").waitFor();
  const [frame, warning, task] = await Promise.all([page.locator("iframe"), launch.getByRole("alert"), launch.locator("iframe")].map((part) => part.boundingBox()));
  assert.ok(await launch.getByRole("textbox").isVisible());
  assert.ok(warning.y >= frame.y && warning.y + warning.height <= task.y, "the warning is not between the top and the task");
  assert.ok(task.y + task.height <= frame.y + frame.height, "the task does not fit");
  assert.deepEqual(await violations(page.frames()[1]), []);
});
