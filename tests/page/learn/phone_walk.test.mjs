// The layout check on saved pages and on the puzzles, in both languages. No challenge scrolls a tapped server away.
// phone.test.mjs has a sample.

import assert from "node:assert/strict";
import { test } from "node:test";
import { builtInNames } from "../harness/built-in.mjs";
import { cardFaults, hintFaults, openChallenge, openingFaults, serverFaults } from "../harness/challenge-sight.mjs";
import { withTestFonts } from "../harness/fonts.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { walk, wrongAnswers } from "../harness/layout-walk.mjs";
import { SIZES, faultsInAllSizes } from "../harness/layout.mjs";
import { openCluster, speak } from "../harness/open.mjs";
import { offlineProfile, savePage } from "../harness/single-file.mjs";
import { Student } from "../harness/student.mjs";
import { card, command } from "../harness/tasks.mjs";

const PUZZLES = ["stale-vote", "missed-entry", "unchecked-log", "early-commit", "stale-read"];

const open = (t, query) => openCluster(t, { query, context: { viewport: SIZES[0], hasTouch: true }, respondInstead: withTestFonts });

for (const lang of ["en", "zh-Hans"]) {
  test(`a saved page in ${lang}`, async (t) => {
    const { page } = await openCluster(t, { query: "?lesson=minority-leader" });
    await advanceUntil(card(page));
    await command(page, "Share");
    const openFile = await offlineProfile(t);
    const saved = await openFile(await savePage(t, page), `?lang=${lang}&speed=10`);
    await saved.setViewportSize(SIZES[0]);
    assert.deepEqual((await walk(saved, { answers: wrongAnswers("minority-leader") })).faults, []);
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
        faults.push(...(await faultsInAllSizes(page)));
      }
    };
    await advanceUntil(page.locator(".goals"));
    await student.waitForPause();
    await inspectInBothLanguages();
    for (const number of [1, 2, 3]) await card(page).getByRole("button", { name: `Hint ${number}` }).click();
    await inspectInBothLanguages();
    await student.solve();
    await page.locator(".result-code summary").click();
    await inspectInBothLanguages();
    // A replay keeps the language in which it has begun.
    for (const [lang, replay] of [["zh-Hans", /\p{Script=Han}/u], ["en", /Replay/]]) {
      await speak(page, lang);
      await card(page).locator(".main", { hasText: replay }).click();
      await advanceUntil(page.locator("[data-playing=false] .lesson-card:has(.main):not(.passing, :has(.goals))"));
      faults.push(...(await faultsInAllSizes(page)));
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
