// The position in the course, and the runs of tasks, as release 0.3.0 stored them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { openNewRun } from "../page/harness/branches.mjs";
import { Cluster } from "../page/harness/cluster.mjs";
import { passing } from "../page/harness/frames.mjs";
import { soon } from "../page/harness/soon.mjs";
import { TASKS, showsOwnRun } from "../page/harness/tasks.mjs";
import { text } from "./harness/outcome.mjs";
import { openStored } from "./harness/stored.mjs";

const { tasks, local } = JSON.parse(await text("course.json"));

test("a visit opens the own run, lists the lesson, the challenge and the answered questions, and continues after the skipped steps", async (t) => {
  const { page } = await openStored(t, local, "?paused");
  await showsOwnRun(new Cluster(page));
  const { rows } = await openNewRun(page);
  assert.deepEqual((await rows.locator("b").allInnerTexts()).sort(), ["7 servers, seed 7", "Challenge: Elect S3", "Lesson: A split vote", "Practice"]);
  await page.keyboard.press("Escape");
  await page.locator(".head").getByRole("button", { name: "Learn", exact: true }).click();
  await soon(() => page.getByRole("dialog", { name: "Learn" }).locator("button.main").innerText(), /^Continue\s+1\.3 Timeouts and latency$/);
});

/** Drops the sentences that explain a wrong answer in a lesson. The step, the verdict and the note remain. */
const withoutExplanation = (position) => position.replace(/\n.*(Not quite\. The answer is: It keeps its vote for S1).*?(Why)/, "\n$1$2");

for (const [name, { run, position }] of Object.entries(tasks)) {
  test(`the ${name} task resumes where it was left`, async (t) => {
    const { page } = await openStored(t, local, `?${TASKS[name].parameter}&speed=10`, run);
    await soon(async () => withoutExplanation(await TASKS[name].position(page)).trimEnd(), withoutExplanation(position).trimEnd(), passing(page));
    if (name === "lesson") assert.match(await TASKS.lesson.position(page), /Your answer: It votes for S5, too/);
  });
}
