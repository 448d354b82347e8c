// Renders the course for the static pages: the list on the index page, and the links to the next steps.

/**
 * @typedef {object} Task A numbered step of the course, or an optional lesson or challenge.
 * @property {string} number such as `2.1`; empty for an optional task
 * @property {string} title
 * @property {string} about
 * @property {string} duration
 * @property {string} [page] path of its static page, relative to `learn/`
 * @property {string} [query] opens it in the application, if it has no static page
 * @typedef {{ number: string, title: string, steps: Task[], optional: Task[] }} Chapter
 */

/** @param {string} text */
export const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");

/**
 * @param {Task} task
 * @param {string} up path from the current page to `learn/`
 */
function link({ number, title, page, query }, up) {
  const href = page ? up + page : `${up}../?${query}`;
  return `<a href="${escaped(href)}">${escaped(`${number} ${title}`.trim())}</a>`;
}

/** @param {Task[]} tasks */
function taskList(tasks) {
  /** @param {Task} task */
  const details = ({ duration, page, about }) => [duration, page ? "" : "needs JavaScript", about].filter(Boolean).join(" · ");
  return `<ul>\n${tasks.map((task) => `<li>${link(task, "")}<br>${escaped(details(task))}</li>`).join("\n")}\n</ul>`;
}

/**
 * Returns the course as sections of the index page.
 * @param {Chapter[]} course
 */
export function courseHtml(course) {
  const sections = course.map(({ number, title, steps, optional }, index) => {
    const more = optional.length ? `<details><summary>Optional: ${optional.length} more</summary>${taskList(optional)}</details>` : "";
    return `<section class="chapter" id="chapter-${index + 1}"><h2>${escaped(`${number} ${title}`.trim())}</h2>\n${taskList(steps)}\n${more}</section>`;
  });
  return `<p><a class="run" href="${course[0].steps[0].page}">Start lesson 1</a></p>\n<div class="course" id="lessons">\n${sections.join("\n")}\n</div>`;
}

/**
 * Returns the link to a page's chapter, and the links to the steps after it, or `null` if the course does not list the page.
 * The links go on to the next static page, so that a reader without JavaScript can continue.
 * @param {Chapter[]} course
 * @param {string} page path relative to `learn/`
 */
export function placeInCourse(course, page) {
  const index = course.findIndex(({ steps, optional }) => [...steps, ...optional].some((task) => task.page === page));
  if (index < 0) return null;
  const { title, steps, optional } = course[index];
  const tasks = steps.some((task) => task.page === page) ? steps : optional;
  const position = tasks.findIndex((task) => task.page === page);
  const later = [...tasks.slice(position + 1), ...course.slice(index + 1).flatMap((chapter) => chapter.steps)];
  const next = later.slice(0, later.findIndex((task) => task.page) + 1 || later.length);
  return {
    chapter: `<a href="../index.html#chapter-${index + 1}">${escaped(title)}</a> · ${tasks[position].number || "optional"}`,
    next: next.map((task) => link(task, "../")).join(", then "),
  };
}
