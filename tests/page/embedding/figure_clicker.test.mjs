// The attribute `clicker`, in a stand-in for Slidev. Like Slidev, it hides slides with `display`, shows a preview of the
// next one, reads `code`, and ignores a key until it is released.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Cluster } from "../harness/cluster.mjs";
import { openCourses } from "../harness/course-pages.mjs";
import { FIRST_NOTE, LESSON } from "../harness/figure.mjs";
import { soon } from "../harness/soon.mjs";
import { card, shows } from "../harness/tasks.mjs";

const DECK = `<style>section { width: 900px; height: 560px } aside { width: 280px; height: 200px }</style>
  <section><raft-glass id="lesson" src="crash.raft" speed="10" clicker></raft-glass></section>
  <section hidden>Text</section>
  <section hidden><raft-glass id="exam" practice="elected-2-71" clicker></raft-glass></section>
  <section hidden>The end</section>
  <aside class="slidev-presenter"><div class="next"><raft-glass id="preview" src="crash.raft" clicker></raft-glass></div></aside>
  <script>
    const [slides, held] = [document.querySelectorAll("section"), new Set()];
    globalThis.current = 0;
    globalThis.ready = [];
    addEventListener("raft-ready", ({ target }) => ready.push(target.id), true);
    addEventListener("keyup", ({ code }) => held.delete(code));
    addEventListener("keydown", ({ code }) => {
      if (held.has(code)) return;
      held.add(code);
      current += { PageDown: 1, PageUp: -1 }[code] ?? 0;
      slides.forEach((slide, index) => (slide.hidden = index !== current));
    });
  </script>`;

for (const clicked of [false, true]) {
  test(`Page Down goes through a lesson and an exam question, and leaves their slides${clicked ? ", after a click inside" : ""}`, async (t) => {
    const { page, visit, frameOf } = await openCourses(t, { "deck.html": DECK, "crash.raft": LESSON });
    const current = () => page.evaluate(() => globalThis.current);
    const turnTo = async (slide) => {
      await page.keyboard.press("PageDown");
      await soon(current, slide);
    };
    // A figure takes keys only after its frame has reported the run, which can be later than the frame shows it.
    const takesKeys = (id) => soon(() => page.evaluate((id) => globalThis.ready.includes(id), id), true);
    const lesson = await visit("deck.html");
    await takesKeys("lesson");
    await shows(lesson, FIRST_NOTE);
    await shows(await frameOf("#preview"), FIRST_NOTE);
    if (clicked) await card(lesson).getByText(FIRST_NOTE).click();
    for (const text of ["Can S1 commit a command?", "Two copies are enough.", "A leader needs a majority."]) {
      await page.keyboard.press("PageDown");
      await shows(lesson, text);
      assert.equal(await current(), 0);
    }
    await turnTo(1);
    await turnTo(2);
    const exam = await frameOf("#exam");
    await shows(exam, /^Answer$/);
    await takesKeys("exam");
    if (clicked) await card(exam).locator(".question").click();
    for (const [key, state] of [["PageDown", "attached"], ["PageUp", "detached"], ["PageDown", "attached"]]) {
      await page.keyboard.press(key);
      await exam.locator("[data-taken=right]").first().waitFor({ state });
      assert.equal(await current(), 2);
    }
    await turnTo(3);
  });
}

test("in a cluster in presenter mode, Page Up undoes Page Down before it leaves the slide", async (t) => {
  const deck = DECK.replace('src="crash.raft" speed="10"', 'servers="3" seed="7" present paused');
  const { page, visit } = await openCourses(t, { "deck.html": deck, "crash.raft": LESSON });
  const cluster = new Cluster(await visit("deck.html"));
  await soon(() => page.evaluate(() => globalThis.ready.includes("lesson")), true);
  await page.keyboard.press("PageDown");
  await cluster.until(({ timeUs, playing }) => timeUs > 0 && !playing, "the first stop");
  await page.keyboard.press("PageUp");
  await cluster.until(({ timeUs }) => timeUs === 0, "the start");
  assert.equal(await page.evaluate(() => globalThis.current), 0);
  await page.keyboard.press("PageUp");
  await soon(() => page.evaluate(() => globalThis.current), -1);
});
