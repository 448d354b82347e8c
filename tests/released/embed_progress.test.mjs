// The progress of an element with `persist`, as release 0.3.0 stored it: under its `id`, without a course.

import { test } from "node:test";
import { openCourses, showsStep } from "../page/harness/course-pages.mjs";
import { text } from "./harness/outcome.mjs";

const { element, local } = JSON.parse(await text("embed/progress.json"));
const FILES = { "own/page.html": element, "other/page.html": element.replace("First", "Another"), "empty.html": "" };

async function openWithProgress(t) {
  const { page, url, visit } = await openCourses(t, FILES);
  await page.goto(`${url}empty.html`);
  await page.evaluate((items) => Object.entries(items).forEach((item) => localStorage.setItem(...item)), local);
  return visit;
}

test("the lesson resumes, and its progress then belongs to its course", async (t) => {
  const visit = await openWithProgress(t);
  await showsStep(await visit("own/page.html"), /2 of 3/);
  await showsStep(await visit("other/page.html"), /1 of 3/);
});

test("a different script resumes, since it may be an edit, but does not take the progress away", async (t) => {
  const visit = await openWithProgress(t);
  const other = await visit("other/page.html");
  await showsStep(other, /2 of 3/);
  await other.locator(".choices button").first().click();
  await showsStep(other, /3 of 3/);
  await showsStep(await visit("own/page.html"), /2 of 3/);
});
