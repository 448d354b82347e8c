// A lesson that a teacher has written: by its address, inside the element, and saved.

import assert from "node:assert/strict";
import { test } from "node:test";
import { advanceUntil, passing } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { openPage } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { storedRuns } from "../harness/storage.mjs";

const LESSON = `// A follower crashes.
raftglass servers=3 seed=7 noop=off election-timeout=60..60s heartbeat=60s
elect S1
wait 30ms
? Next, a client sends S1 a command. Will S1 commit it?
answer "No" when S1 commit 0
answer "Yes" when S1 commit 1
propose S1 "set x 5"
wait 40ms
> Two of three servers have it.
? And S2?
+ It has it, too
- It has nothing
> A majority is enough.
`;

const file = { respondInstead: (name) => name === "my-lesson.raft" && { headers: { "content-type": "text/plain" }, body: LESSON } };

/** Advances the clock until the card has a button of this name, and clicks it. */
async function press(card, name) {
  const button = card.getByRole("button", { name, exact: true });
  await advanceUntil(button);
  await button.click();
}

/** The answer of this name, and what comes after it. */
async function answer(card, name) {
  await press(card, name);
  await advanceUntil(card.getByText("Right."));
}

const next = (card) => press(card, "Next");

test("it has its title, hides what comes after a question, and ends with a score and a code", async (t) => {
  const { page } = await openPage(t, { query: "?script-url=my-lesson.raft&speed=10", panels: true, ...file });
  const card = page.locator(".lesson-card");
  await advanceUntil(card.getByText("Will S1 commit it?"));
  assert.match(await card.innerText(), /^A follower crashes/);
  assert.equal(await page.locator(".panel.script").isVisible(), false);
  await page.locator(".tabs").getByRole("button", { name: "Script" }).click();
  await page.locator(".panel.script .speech").first().waitFor();
  assert.doesNotMatch(await page.locator(".panel.script").innerText(), /Two of three|propose/);

  await answer(card, "Yes");
  await next(card);
  await answer(card, "It has it, too");
  await advanceUntil(card.getByText("A majority is enough."));
  assert.match(await card.innerText(), /2 of 2 questions answered correctly/);
  await card.getByText("Result code").click();
  assert.match(await card.getByLabel("Result code").inputValue(), /2\.1/);
});

test("inside the element, the result comes with the last answer", async (t) => {
  const { page, frameOf } = await openHost(t, {
    body: `<raft-glass id="one" speed="10" loading="eager"><script type="text/raft">${LESSON.replace("> A majority is enough.", "> One more step.\n> Or two.\nwait 5ms\n$&")}</script></raft-glass>`,
    script: `document.addEventListener("raft-result", ({ detail }) => (globalThis.results ??= []).push(detail));`,
  });
  const card = (await frameOf("#one")).locator(".lesson-card");
  await answer(card, "Yes");
  assert.equal(await page.evaluate(() => globalThis.results), undefined);
  await next(card);
  await answer(card, "It has it, too");
  await soon(() => page.evaluate(() => globalThis.results?.map(({ kind, name, points, of }) => [kind, name, points, of])), [["lesson", null, 2, 2]], passing(page));
  await advanceUntil(card.getByText("One more step."));
  await next(card);
  await advanceUntil(card.getByText("2 of 2 questions answered correctly"));
  assert.equal(await page.evaluate(() => globalThis.results.length), 1);
});

test("saved, it goes on at the same step with the same answers", async (t) => {
  const { page } = await openPage(t, { query: "?script-url=my-lesson.raft&speed=10&persist=named&id=mine", ...file });
  const card = page.locator(".lesson-card");
  await answer(card, "Yes");
  await next(card);
  await advanceUntil(card.getByText("And S2?"));
  await page.reload();
  await answer(card, "It has it, too");
  await advanceUntil(card.getByText("2 of 2 questions answered correctly"));
});

test("a reload continues it at the same step, unless its file was edited", async (t) => {
  let body = LESSON;
  const respondInstead = (name) => name === "my-lesson.raft" && { headers: { "content-type": "text/plain" }, body };
  const { page } = await openPage(t, { query: "?script-url=my-lesson.raft&speed=10", respondInstead });
  const card = page.locator(".lesson-card");
  await answer(card, "Yes");
  await page.reload();
  await advanceUntil(card.getByText("Two of three servers have it."));
  body = LESSON.replace("Will S1 commit it?", "Is it committed?");
  await page.reload();
  await advanceUntil(card.getByText("Is it committed?"));
  assert.equal((await storedRuns(page)).length, 2, "the attempt with an answer is kept");
  await answer(card, "Yes");
});

test("who names a lesson that there is not sees which there are", async (t) => {
  const { page } = await openPage(t, { query: "?lesson=figure-9", ready: null, troublesExpected: true });
  await page.getByText(/Lessons: .*figure-8, /).waitFor();
});
