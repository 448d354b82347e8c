// No part of any task's text is clipped or covered, in four sizes and both languages, and no challenge scrolls a
// tapped server away. phone.test.mjs has a sample.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { builtInNames } from "../harness/built-in.mjs";
import { cardFaults, hintFaults, openChallenge, openingFaults, serverFaults } from "../harness/challenge-sight.mjs";
import { withTestFonts } from "../harness/fonts.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openCluster, speak } from "../harness/open.mjs";
import { offlineProfile, savePage } from "../harness/single-file.mjs";
import { Student } from "../harness/student.mjs";
import { LANGUAGES, SIZES, inspectCard, resultCodeFaults, walk, wrongAnswers } from "../harness/task-layout.mjs";
import { card, command } from "../harness/tasks.mjs";

const LESSONS = builtInNames("lessons");
const PUZZLES = ["stale-vote", "missed-entry", "unchecked-log", "early-commit", "stale-read"];

const answersOf = (lesson) => wrongAnswers(readFileSync(`www/lessons/${lesson}.raft`, "utf8"));
const open = (t, query) => openCluster(t, { query, context: { viewport: SIZES[0], hasTouch: true }, respondInstead: withTestFonts });

for (const lang of LANGUAGES) {
  test(`the lessons in ${lang}`, async (t) => {
    const total = { questions: 0, questionsInSight: 0 };
    for (const lesson of LESSONS) {
      await t.test(lesson, async (t) => {
        const { page } = await open(t, `?lesson=${lesson}&lang=${lang}&speed=10`);
        const { faults, questions, questionsInSight } = await walk(page, answersOf(lesson));
        total.questions += questions;
        total.questionsInSight += questionsInSight;
        assert.deepEqual(faults, []);
      });
    }
    t.diagnostic(JSON.stringify(total));
    assert.equal(total.questions, 46);
    assert.ok(total.questionsInSight >= 40, `${total.questionsInSight} questions need no scrolling`);
  });

  test(`the introduction in ${lang}`, async (t) => {
    const { page } = await open(t, `?lang=${lang}`);
    assert.deepEqual((await walk(page)).faults, []);
  });

  test(`a saved page in ${lang}`, async (t) => {
    const { page } = await openCluster(t, { query: "?lesson=minority-leader" });
    await advanceUntil(card(page));
    await command(page, "Share");
    const openFile = await offlineProfile(t);
    const saved = await openFile(await savePage(t, page), `?lang=${lang}&speed=10`);
    assert.deepEqual((await walk(saved, answersOf("minority-leader"))).faults, []);
    assert.ok(await saved.locator(".result-code[open]").isVisible());
  });
}

for (const puzzle of PUZZLES) {
  test(`the puzzle ${puzzle}, with its hints, solved and replayed`, async (t) => {
    const { page } = await open(t, `?challenge=${puzzle}&speed=2`);
    const student = new Student(page, { input: "touch" });
    const faults = [];
    // The student reads English.
    const inspectInBothLanguages = async () => {
      for (const [lang, letters] of [["zh-Hans", /\p{Script=Han}/u], ["en", /^\P{Script=Han}+$/u]]) {
        await speak(page, lang);
        await advanceUntil(card(page).locator(".lesson-says > p").first().filter({ hasText: letters }), { state: "attached" });
        faults.push(...(await inspectCard(page)).flatMap((result) => result.faults));
      }
    };
    await advanceUntil(page.locator(".goals"));
    await student.waitForPause();
    await inspectInBothLanguages();
    for (const number of [1, 2, 3]) await card(page).getByRole("button", { name: `Hint ${number}` }).click();
    await inspectInBothLanguages();
    await student.solve();
    faults.push(...(await resultCodeFaults(page)));
    await inspectInBothLanguages();
    // A replay keeps the language in which it has begun.
    for (const [lang, replay] of [["zh-Hans", /\p{Script=Han}/u], ["en", /Replay/]]) {
      await speak(page, lang);
      await card(page).locator(".main", { hasText: replay }).click();
      await advanceUntil(page.locator("[data-playing=false] .lesson-card:has(.main):not(.passing, :has(.goals))"));
      faults.push(...(await inspectCard(page)).flatMap((result) => result.faults));
      await card(page).locator(".lesson-go > button").last().click();
      await advanceUntil(page.locator(".result-code"));
    }
    assert.deepEqual(faults, []);
  });
}

for (const challenge of builtInNames("challenges")) {
  test(`the challenge ${challenge} keeps each tapped server in sight, without and with its hints`, async (t) => {
    const page = await openChallenge(t, challenge);
    const servers = await page.locator(".stage [data-server]").evaluateAll((discs) => discs.map(({ dataset }) => dataset.server));
    assert.ok(servers.length >= 3);
    const tapEachServer = async () => {
      const faults = [];
      for (const server of servers) faults.push(...(await serverFaults(page, server)));
      return [...faults, ...(await cardFaults(page))];
    };
    const faults = {
      opening: await openingFaults(page),
      withoutHints: await tapEachServer(),
      hints: await hintFaults(page),
      withHints: await tapEachServer(),
    };
    assert.deepEqual(faults, { opening: [], withoutHints: [], hints: [], withHints: [] });
  });
}
