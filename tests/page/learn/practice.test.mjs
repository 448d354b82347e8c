// Exam questions on the page: answered by pointer and by keyboard, watched, and asked without end.

import assert from "node:assert/strict";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { answer } from "../harness/tasks.mjs";

const card = (page) => page.getByRole("region", { name: "Practice" });
const button = (page, name) => card(page).getByRole("button", { name, exact: true });

test("a question from the address is answered, explained and watched", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?practice=elected-2-71&speed=1" });
  await advanceUntil(card(page).getByText("Which servers can become the next leader?"));
  await cluster.until(({ playing }) => !playing, "time to stand still while somebody reads");
  assert.deepEqual(await page.locator(".column > :not(.texts):visible").allTextContents(), [], "remarks on the hidden cluster");
  assert.deepEqual(await violations(page), []);
  assert.equal(await button(page, "Answer").isEnabled(), false);
  await card(page).getByRole("listitem").getByRole("button").first().click();
  assert.equal(await card(page).locator("[aria-pressed=true]").count(), 1, "the chosen answer looks like the others");
  await button(page, "Answer").click();
  await advanceUntil(card(page).getByText("Not quite."));
  const missed = card(page).getByRole("listitem").filter({ hasText: "You missed this" }).first();
  const reason = await missed.locator(".option-reason").textContent();
  assert.match(reason, /can get the votes of .+: \d of 5, a majority/);
  assert.deepEqual(await violations(page), []);
  const { timeUs } = await cluster.view();
  await button(page, "Watch").click();
  await cluster.until((view) => view.timeUs > timeUs && !view.playing, "the run to show the answer");
  await advanceUntil(card(page).getByText("In the cluster:"));
});

test("the setup of a question is not announced", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?practice=elected-1-1" });
  await advanceUntil(card(page).getByText("All servers are running"));
  await cluster.until(({ playing }) => !playing, "the end of the setup");
  await settled(page);
  assert.equal(await page.getByRole("log").textContent(), "");
});

test("the violation that ends a demonstration is reported only by the card", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?practice=rule-1-1" });
  await answer(page);
  await button(page, "Watch").click();
  await advanceUntil(card(page).getByText("In the cluster:"));
  await cluster.until(({ playing }) => !playing, "the end of the demonstration");
  assert.equal(await page.getByText("Stopped at event").count(), 0);
});

test("questions go on by keyboard alone, and stay after a reload", async (t) => {
  const { page } = await openCluster(t, { query: "?practice=elected" });
  // With the state that it is about: many are asked in the same words.
  const question = () => card(page).locator(".lesson-says").textContent();
  await advanceUntil(card(page));
  const first = await question();
  await page.keyboard.press("1");
  await page.keyboard.press("Enter");
  await advanceUntil(button(page, "Next question"));
  await page.keyboard.press("Enter");
  await advanceUntil(button(page, "Answer"));
  const second = await question();
  assert.notEqual(second, first);
  await page.reload();
  await advanceUntil(button(page, "Answer"));
  assert.equal(await question(), second);
  await page.keyboard.press("1");
  await page.keyboard.press("Enter");
  await advanceUntil(button(page, "Next question"));
  const verdict = await card(page).locator(".verdict").textContent();
  await page.reload();
  await advanceUntil(button(page, "Next question"));
  assert.equal(await card(page).locator(".verdict").textContent(), verdict, "an answer that was given stays");

  await page.goto(page.url().replace("practice=elected", "learn"));
  const list = page.getByRole("dialog", { name: "Learn" });
  await list.getByRole("button", { name: "Practice", exact: true }).click();
  await list.getByText(/of the last 2 right/).waitFor();
});

test("Enter submits the answer that a digit has chosen just before, although it is not rendered yet", async (t) => {
  const { page } = await openCluster(t, { query: "?practice=elected-2-71" });
  await advanceUntil(button(page, "Answer"));
  // On a busy page, both keys arrive before the next render.
  await page.evaluate(() => {
    for (const [key, code] of [["1", "Digit1"], ["Enter", "Enter"]]) {
      document.querySelector(".lesson-says").dispatchEvent(new KeyboardEvent("keydown", { key, code, bubbles: true, cancelable: true }));
    }
  });
  await advanceUntil(button(page, "Next question"));
});

test("a series in a frame reports its result, with a code of the questions and answers", async (t) => {
  const { page, frameOf } = await openHost(t, {
    body: `<raft-glass id="exam" practice="elected-1*2" loading="eager"></raft-glass>`,
  });
  const results = () => page.evaluate(() => window.results);
  await page.evaluate(() => {
    window.results = [];
    document.querySelector("#exam").addEventListener("raft-result", ({ detail }) => window.results.push(detail));
  });
  const frame = await frameOf("#exam");
  for (const next of [true, false]) {
    await advanceUntil(button(frame, "Answer"));
    assert.deepEqual(await results(), []);
    await card(frame).getByRole("listitem").getByRole("button").first().click();
    await button(frame, "Answer").click();
    await button(frame, next ? "Next question" : "Show the result").click();
  }
  await soon(async () => (await results()).length, 1);
  const [{ kind, name, points, of, code }] = await results();
  assert.deepEqual([kind, name, of], ["practice", "elected-1*2", 2]);
  assert.ok(points >= 0 && points <= 2);
  // Seeds of the newest version.
  assert.match(code, /^practice=elected-1-2\d{14}~1,elected-1-2\d{14}~1,\d{4}$/);
  await card(frame).getByText("Result code").waitFor();
});

for (const [chapter, stored, lessons] of [
  [1, "timing", /The first election|A split vote/],
  [2, "story", /The life of an entry|A follower catches up|A leader in a minority/],
  [3, "elected", /Whose log is newer|Figure 8/],
  [4, "message", /The forgotten vote|The life of an entry|A follower catches up|Counted twice/],
]) {
  test(`the quiz of chapter ${chapter} mixes kinds, shows the cluster, links to lessons and survives a reload`, async (t) => {
    const { page } = await openCluster(t, { query: `?practice=chapter-${chapter}` });
    const kinds = new Set();
    for (const number of [1, 2, 3]) {
      await advanceUntil(card(page).getByText(`${number} of 3`));
      if (number === 2) await page.reload();
      await advanceUntil(card(page).locator(".state :is(svg, table)").first());
      kinds.add(await card(page).locator(".lesson-place b").textContent());
      const field = card(page).getByRole("textbox");
      await ((await field.count()) ? field.fill("0") : card(page).locator(".choices button").first().click());
      await button(page, "Answer").click();
      await advanceUntil(card(page).getByRole("button", { name: lessons }));
      assert.deepEqual(await violations(page), []);
      await button(page, number < 3 ? "Next question" : "Show the result").click();
    }
    assert.ok(kinds.size > 1);
    const progress = await page.evaluate(() => localStorage.getItem("raftglass/preference/progress-1"));
    assert.match(progress, new RegExp(`score-questions-${stored}-\\d-3`));
  });
}

test("one press in the list asks a question of a kind; a wrong name is said", async (t) => {
  const { page } = await openCluster(t, { query: "?learn" });
  const list = page.getByRole("dialog", { name: "Learn" });
  await list.getByRole("button", { name: "Practice", exact: true }).click();
  assert.deepEqual(await violations(page), []);
  await list.getByRole("button", { name: "How often is it applied?" }).click();
  await advanceUntil(card(page).getByText("counting all servers"));
  // The field has the focus, and Enter goes on from there.
  await soon(() => page.evaluate(() => document.activeElement.tagName), "INPUT");
  await page.keyboard.press("3");
  await page.keyboard.press("Enter");
  await advanceUntil(button(page, "Next question"));
  const asked = await card(page).locator(".lesson-says").textContent();
  await soon(() => page.evaluate(() => document.activeElement.className), "verdict");
  await page.keyboard.press("Enter");
  await advanceUntil(button(page, "Answer"));
  assert.notEqual(await card(page).locator(".lesson-says").textContent(), asked);
  await page.goto(page.url().replace(/\?.*/, "?practice=election"));
  await advanceUntil(card(page).getByText("Unknown question kind “election”."));
  await advanceUntil(button(page, "Answer"));
});

test("the quiz of the user study is asked to its end, and says how its students did", async (t) => {
  const { page } = await openCluster(t, { query: "?practice=study" });
  // The entries that are safe to apply, and whatever comes first otherwise.
  const answers = { 2: [0, 1] };
  for (let question = 1; question <= 7; question += 1) {
    await advanceUntil(card(page).getByText(`${question} of 7`));
    await advanceUntil(card(page).getByText("Diego Ongaro and John Ousterhout"));
    for (const place of answers[question] ?? [0]) {
      await card(page).getByRole("listitem").getByRole("button").nth(place).click();
    }
    await button(page, "Answer").click();
    if (question === 2) await advanceUntil(card(page).getByText("Right.", { exact: true }));
    await button(page, question < 7 ? "Next question" : "Show the result").click();
  }
  await advanceUntil(card(page).getByText(/12 of them named the entries that are safe to apply.*So did you\./));
  const rows = card(page).getByRole("row");
  assert.equal(await rows.count(), 8);
  assert.deepEqual(await rows.nth(2).locator("th, td").allInnerTexts(), ["2. Entries safe to apply", "Right", "8 of 45"]);
  assert.deepEqual(await rows.nth(7).locator("th, td").allInnerTexts(), ["7. An old leader", "Wrong", "7 of 45"]);
  assert.deepEqual(await violations(page), []);
});

test("a number is accepted as people type it, and other text is explained", async (t) => {
  const { page } = await openCluster(t, { query: "?practice=applied-1-5" });
  const field = card(page).locator(".number-answer input");
  await advanceUntil(field);
  for (const [typed, isNumber] of [["５", true], ["abc", false], ["2.0", true], ["2.5", false], ["-1", false], [" 2,0", true]]) {
    await field.fill(typed);
    await settled(page);
    const hints = await card(page).getByRole("status").filter({ hasText: "Type a whole number." }).count();
    assert.deepEqual([await button(page, "Answer").isEnabled(), hints], [isNumber, isNumber ? 0 : 1], typed);
  }
  await button(page, "Answer").click();
  await advanceUntil(card(page).locator(".verdict"));
  await page.reload();
  await soon(() => field.inputValue(), "2");
});
