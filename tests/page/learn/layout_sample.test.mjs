// A sample of layout_walk.test.mjs, for CI.

import assert from "node:assert/strict";
import { test } from "node:test";
import { SETTINGS, describe, openIn, walk, walkFreePlay, wrongAnswers } from "../harness/layout-walk.mjs";

const { projector, laptop, phone, smallPhone } = SETTINGS;
const WALKS = [["election-restriction", projector], ["figure-7", laptop], ["figure-8", phone], ["first-election", { ...phone, lang: "zh-Hans" }]];

for (const [lesson, setting] of WALKS) {
  test(`${lesson} at ${describe(setting)}`, async (t) => {
    const { page } = await openIn(t, setting, `lesson=${lesson}&speed=10`);
    const { faults, questions, questionsInSight } = await walk(page, { input: setting.input, answers: wrongAnswers(lesson) });
    assert.deepEqual(faults, []);
    assert.equal(questionsInSight, questions);
  });
}

test(`free play at ${describe(smallPhone)}`, async (t) => assert.deepEqual(await walkFreePlay(t, smallPhone), []));
