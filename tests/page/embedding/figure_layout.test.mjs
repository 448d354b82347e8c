// The layout check on figures with the log view whose scripts need much room.

import assert from "node:assert/strict";
import { test } from "node:test";
import { openCourses } from "../harness/course-pages.mjs";
import { walk } from "../harness/layout-walk.mjs";
import { outOfSight } from "../harness/layout.mjs";
import { soon } from "../harness/soon.mjs";
import { shows } from "../harness/tasks.mjs";

const QUIZ = `raftglass servers=7
hide ring
elect S1
> S1 leads.
? How many votes does a candidate need?
- Only its own
- Two: its own, and that of the old leader
- Three: its own, and those of its neighbours
+ Four
> Four of seven are a majority.`;

test("on a slide, four answers and a wrong last answer leave the table in its place", async (t) => {
  const slide = '<raft-glass src="quiz.raft" speed="10" height="660"></raft-glass>';
  const { visit } = await openCourses(t, { "slide.html": slide, "quiz.raft": QUIZ });
  assert.deepEqual((await walk(await visit("slide.html"), { answers: [0] })).faults, []);
});

test("on a phone, a figure with nine rows has Next in sight before the first press", async (t) => {
  const script = "raftglass servers=9\nhide ring\nelect S1\nshow next-index\n> Who can win?\n> Nobody.";
  const files = { "page.html": '<raft-glass src="nine.raft" speed="10"></raft-glass>', "nine.raft": script };
  const { visit } = await openCourses(t, files, { context: { viewport: { width: 390, height: 900 } } });
  const frame = await visit("page.html");
  await shows(frame, "Who can win?");
  await soon(() => outOfSight(frame, ".lesson-go .main"), []);
});
