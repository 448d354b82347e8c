// The layout check at every step of every lesson, of the introduction and of free play. layout_sample.test.mjs has a sample.

import assert from "node:assert/strict";
import { test } from "node:test";
import { builtInNames } from "../harness/built-in.mjs";
import { SETTINGS, describe, openIn, walk, walkFreePlay, wrongAnswers } from "../harness/layout-walk.mjs";

const { projector, laptop, column, phone } = SETTINGS;
/** The lessons for the other settings: two with the log view, two with the ring, and one with the time view. */
const SAMPLE = ["figure-7", "figure-8", "first-election", "minority-leader", "terms"];

for (const setting of Object.values(SETTINGS)) {
  test(describe(setting), async (t) => {
    const total = { questions: 0, questionsInSight: 0 };
    for (const lesson of [projector, laptop, column, phone].includes(setting) ? builtInNames("lessons") : SAMPLE) {
      await t.test(lesson, async (t) => {
        const { page } = await openIn(t, setting, `lesson=${lesson}&speed=10`);
        const { faults, questions, questionsInSight } = await walk(page, { input: setting.input, answers: wrongAnswers(lesson) });
        total.questions += questions;
        total.questionsInSight += questionsInSight;
        assert.deepEqual(faults, []);
      });
    }
    await t.test("the introduction", async (t) => {
      const { page } = await openIn(t, { ...setting, presents: false });
      assert.deepEqual((await walk(page)).faults, []);
    });
    await t.test("free play", async (t) => assert.deepEqual(await walkFreePlay(t, setting), []));
    if (setting !== phone) return;
    assert.equal(total.questions, 48);
    assert.ok(total.questionsInSight >= 40, `${total.questionsInSight} questions need no scrolling`);
  });
}
