// Lessons in elements, as release 0.4.0 stored them: the runs of courses with the same `id`, and a position without `persist`.

import { test } from "node:test";
import { openCourses, showsStep } from "../page/harness/course-pages.mjs";
import { text } from "./harness/outcome.mjs";

const { origin, files, local, session } = JSON.parse(await text("embed/courses.json"));

/** Serves the pages at the origin of the recording, because the stored keys contain hashes of URLs. */
async function openSite(t) {
  const { page, context, url, frameOf } = await openCourses(t, { ...files, "empty.html": "" }, { context: { serviceWorkers: "block" } });
  const server = new URL(url);
  await context.route(`${origin}/**`, async (route) => {
    await route.fulfill({ response: await route.fetch({ url: route.request().url().replace(origin, server.origin) }) });
  });
  return { page, goTo: (path) => page.goto(origin + server.pathname + path), figure: () => frameOf("raft-glass") };
}

test("each course resumes at its own step", async (t) => {
  const { page, goTo, figure } = await openSite(t);
  await goTo("empty.html");
  await page.evaluate((items) => Object.assign(localStorage, items), local);
  // The first course owns the plain `id`. It comes last, so that only its stored mark keeps the others from that run.
  for (const [path, step] of [["new/page.html", 1], ["second/page.html", 3], ["named/page.html", 4], ["first/page.html", 2]]) {
    await goTo(path);
    await showsStep(await figure(), new RegExp(`${step} of 4`));
  }
});

test("Back in the browser returns to the stored step", async (t) => {
  const { page, goTo, figure } = await openSite(t);
  await goTo("unsaved/page.html");
  await showsStep(await figure(), /1 of 4/);
  await goTo("empty.html");
  await page.evaluate((items) => Object.assign(sessionStorage, items), session);
  await page.goBack();
  await showsStep(await figure(), /3 of 4[^]*Your answer: S2/);
});
