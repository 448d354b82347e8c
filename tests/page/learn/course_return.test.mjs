// A student who returns to the page sees *Continue* without opening Learn.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { builtInNames } from "../harness/built-in.mjs";
import { Cluster } from "../harness/cluster.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { bootState, openCluster } from "../harness/open.mjs";
import { counts } from "../harness/stage.mjs";


// Stored progress, by preference.
const PARTWAY = { lessons: "first-election" };
const FINISHED = {
  lessons: [...builtInNames("lessons"), ...builtInNames("challenges").map((name) => `${name}*1`), "wrote-rules wrote-elections wrote-agreement wrote-persistence wrote-safety"].join(" "),
  practice: ["timing", "story", "elected", "message"].map((kind) => `${kind}~1~111`).join(" "),
};

function store(progress) {
  for (const [name, text] of Object.entries(progress)) localStorage.setItem(`raftglass/preference/${name}`, text);
}

const continueButton = (page) => page.getByRole("button", { name: "Continue the course" });
const nextLesson = (page) => advanceUntil(page.locator(".lesson-card").getByText("A split vote"));

/** Opens an own run, stores `progress`, and visits the page again with `query`. */
async function revisit(t, progress, { query = "", ...options } = {}) {
  const opened = await openCluster(t, { query: "?seed=7&paused", ...options });
  const { page, url } = opened;
  await page.evaluate(store, progress);
  await page.goto(url.replace(/\?.*/, query));
  await bootState(page, "running");
  await new Cluster(page).drawn();
  return opened;
}

/** Waits until the page has the code of the course, and so has decided about *Continue*. */
async function loadCourse(page) {
  await page.locator(".head").getByRole("button", { name: "Learn", exact: true }).click();
  await page.locator(".course-next").waitFor();
}

for (const [width, height] of [[1366, 768], [390, 844]]) {
  test(`one press on Continue opens the next step, and replaces no control (${width} px)`, async (t) => {
    const { page } = await revisit(t, PARTWAY, { context: { viewport: { width, height } } });
    assert.equal(await continueButton(page).innerText(), "Continue");
    await page.locator(".tl-strip").waitFor();
    const withContinue = await page.locator(".head button:visible").count();
    assert.deepEqual(await violations(page), []);
    assert.ok((await counts(page)).controls <= 18);
    await continueButton(page).click();
    await nextLesson(page);
    assert.equal(await continueButton(page).count(), 0);

    await page.goto(new URL("?seed=7&paused", page.url()).href);
    await page.locator(".tl-strip").waitFor();
    assert.equal(await page.locator(".head button:visible").count(), withContinue - 1);
  });
}

test("a second tab offers Continue, although the first has the own run open", async (t) => {
  const { page, context } = await revisit(t, PARTWAY);
  const other = await context.newPage();
  await other.goto(page.url());
  await other.getByText("This run is open in another tab").waitFor();
  await continueButton(other).click();
  await nextLesson(other);
  await other.close();
});

test("a student without an own run sees Continue during the introduction", async (t) => {
  const before = (page) => page.addInitScript(store, PARTWAY);
  const { page } = await openCluster(t, { before });
  await page.getByRole("button", { name: "Skip", exact: true }).waitFor();
  await continueButton(page).click();
  await nextLesson(page);
});

test("a URL that names a run has no Continue", async (t) => {
  const { page } = await revisit(t, PARTWAY, { query: "?seed=7" });
  await loadCourse(page);
  assert.equal(await page.locator(".head .main").count(), 0);
});

test("a visitor without progress has no Continue", async (t) => {
  const { page } = await openCluster(t, {});
  await page.getByRole("button", { name: "Skip", exact: true }).click();
  await loadCourse(page);
  assert.equal(await page.locator(".head .main").count(), 0);
});

test("a student who has finished the course has no Continue", async (t) => {
  const { page } = await revisit(t, FINISHED);
  await loadCourse(page);
  await page.getByText("You have finished the course.").waitFor();
  assert.equal(await page.locator(".head .main").count(), 0);
});
