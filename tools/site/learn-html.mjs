// The site's pages about lessons, challenges, rules and short answers as HTML: tools/site/learn-pages.mjs writes them.

import { courseHtml, escaped, placeInCourse } from "./learn-course.mjs";

/** @import { Chapter } from "./learn-course.mjs" */

/**
 * @typedef {{ text: string, address: string | null }} Reference to the paper, or what stands between two
 * @typedef {{ note: string } | { question: string, answers: { text: string, right: boolean }[] }} Step
 * @typedef {{ file: string, width: string, height: string }} Picture
 * @typedef {{ steps: Step[], picture: Picture }} LessonPart The steps of a lesson up to and including its next question.
 * @typedef {object} Topic
 * @property {string} name in its address
 * @property {string} title
 * @property {string} about
 * @property {Picture} [picture]
 * @property {number} [minutes] that a lesson takes
 * @property {string} [difficulty] of a challenge
 * @property {string[]} [hints]
 * @property {{ picture: Picture, steps: Step[] }} [solution]
 * @property {Reference[]} [paper]
 * @property {Step[]} [steps]
 * @property {LessonPart[]} [parts]
 * @property {string} [lesson] that shows more of a short answer
 * @typedef {Topic & { picture: Picture }} Illustrated Any topic except a short answer, which shows the picture of its lesson.
 * @typedef {{ name: "lessons" | "challenges" | "rules" | "answers", title: string, pages: Topic[] }} Section
 * @typedef {{ course: Chapter[], sections: Section[], stills?: Record<string, { text: string, svg: string }[]> }} Content
 * @typedef {{ path: string, html: string, title: string, kind: string, picture: string }} Page with its place in the site, and what its preview shows
 */

/** The page that leads to all others. */
const INDEX = {
  title: "Learn Raft",
  about: "A short course, from the first election to a Raft of your own. Each step runs on a real Raft cluster in your browser.",
};

/**
 * Renders steps as a list. A question's right answer is not marked.
 * @param {Step[]} steps
 * @param {number} start number of the first step
 */
function list(steps, start = 1) {
  const items = steps.map((step) => {
    if ("note" in step) return `<li>${escaped(step.note)}</li>`;
    return `<li class="question">${escaped(step.question)}<ul>${step.answers.map(({ text }) => `<li>${escaped(text)}</li>`).join("")}</ul></li>`;
  });
  return `<ol start="${start}">\n${items.join("\n")}\n</ol>`;
}

/** @param {Picture} picture
 * @param {string} alt */
const image = ({ file, width, height }, alt) => `<img src="../${file}" width="${width}" height="${height}" alt="${escaped(alt)}">`;

/**
 * Renders a picture that can be collapsed to stop its motion.
 * @param {Picture} picture
 * @param {string} subject of its alternative text
 */
const movingPicture = (picture, subject) =>
  `<details class="picture" open><summary>Moving picture</summary>${image(picture, `${subject} as a moving picture: servers, messages and logs`)}</details>`;

/**
 * Renders the parts of a lesson, each with its picture. A part that follows a question reveals the answer, so it is collapsed.
 * @param {LessonPart[]} parts
 */
function lessonParts(parts) {
  const rendered = parts.map(({ steps, picture }, index) => {
    const before = parts.slice(0, index).flatMap((part) => part.steps);
    const body = `<div class="part">${movingPicture(picture, `Part ${index + 1} of the lesson`)}\n${list(steps, before.length + 1)}</div>`;
    const asked = before.at(-1);
    if (!asked || "note" in asked) return body;
    const right = asked.answers.filter((answer) => answer.right).map(({ text }) => escaped(text));
    return `<details class="answer"><summary>Answer to step ${before.length}, and what follows</summary>
<p><b>${right.join("; ")}</b></p>\n${body}</details>`;
  });
  return rendered.join("\n");
}

/** @param {Reference[]} paper */
function cited(paper) {
  const parts = paper.map(({ text, address }) => (address ? `<a href="${escaped(address)}">${escaped(text)}</a>` : escaped(text)));
  return parts.length ? `<p class="small">Raft paper: ${parts.join("")}</p>` : "";
}

/** What differs between the sections: what a page is called, what it runs, what that is, and what follows. `shown` is what the picture shows:
 * the topic itself, or the lesson of a short answer.
 * @type {Record<Section["name"], { kind: string, run: (topic: Topic) => string, about: (shown: Topic) => string, rest: (topic: Topic) => string }>} */
const KINDS = {
  lessons: {
    kind: "Lesson",
    run: ({ name }) => `lesson=${name}`,
    about: ({ minutes }) => `${minutes} minutes, with questions`,
    rest: ({ parts }) => `<h2>Step by step</h2>\n${lessonParts(/** @type {LessonPart[]} */ (parts))}`,
  },
  challenges: {
    kind: "Challenge",
    run: ({ name }) => `challenge=${name}`,
    about: ({ difficulty }) => `${difficulty} challenge`,
    rest: (topic) => {
      const { hints, solution } = /** @type {Required<Topic>} */ (topic);
      const help = hints.map((hint, place) => `<details><summary>Hint ${place + 1}</summary>${escaped(hint)}</details>`);
      return `<h2>Help</h2>\n${help.join("\n")}
<details><summary>Solution</summary>${image(solution.picture, "The solution as a moving picture")}\n${list(solution.steps)}</details>`;
    },
  },
  rules: {
    kind: "Rule",
    run: ({ name }) => `script-url=learn/rules/${name}.raft`,
    about: () => "A cluster without this rule",
    rest: ({ steps }) => `<h2>What happens without this rule</h2>\n${list(/** @type {Step[]} */ (steps))}`,
  },
  answers: {
    kind: "Short answer",
    run: ({ lesson }) => `lesson=${lesson}`,
    about: ({ name, title }) => `Lesson: <a href="../lessons/${name}.html">${escaped(title)}</a>`,
    rest: () => "",
  },
};

/** Returns the tags from which chats and search engines make a page's preview.
 * @param {{ title: string, about: string, path: string, url: string | null }} page */
export function previewTags({ title, about, path, url }) {
  const tags = { "og:type": "article", "og:site_name": "Raftglass", "og:title": title, "og:description": about };
  // Chats and search engines take only whole addresses.
  const known = url && {
    "og:url": url + path,
    "og:image": url + path.replace(/html$/, "png"),
    "og:image:width": "1200",
    "og:image:height": "630",
  };
  const meta = Object.entries({ ...tags, ...known }).map(([name, value]) => `<meta property="${name}" content="${escaped(value)}">`);
  if (url) meta.push(`<meta name="twitter:card" content="summary_large_image">\n<link rel="canonical" href="${escaped(url + path)}">`);
  return meta.join("\n");
}

/** What all pages have. The site's address is known if `url` is set.
 * @param {{ title: string, about: string, path: string, up: string, url: string | null, main: string }} page */
function html({ title, about, path, up, url, main }) {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escaped(title)} – Raftglass</title>
<meta name="description" content="${escaped(about)}">
${previewTags({ title, about, path, url })}
<link rel="icon" href="${up}learn/icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="${up}learn/learn.css">
</head>
<body>
<header>
<a href="${up}"><img src="${up}learn/icon.svg" width="24" height="24" alt="">Raftglass</a>
<a href="${up}learn/index.html">${INDEX.title}</a>
</header>
<main>
${main}
</main>
</body>
</html>
`;
}

/** The page of a section's topic.
 * @param {Content} content
 * @param {Section} section
 * @param {number} place
 * @param {string | null} url
 * @returns {Page} */
export function pageOf({ course, sections }, section, place, url) {
  const topic = section.pages[place];
  const { kind, run, about, rest } = KINDS[section.name];
  const lessons = /** @type {Section} */ (sections.find(({ name }) => name === "lessons")).pages;
  const shown = /** @type {Illustrated} */ (topic.lesson ? lessons.find(({ name }) => name === topic.lesson) : topic);
  const inCourse = placeInCourse(course, `${section.name}/${topic.name}.html`);
  const following = section.pages[place + 1];
  const next = inCourse ? inCourse.next : following && `<a href="${following.name}.html">${escaped(following.title)}</a>`;
  const main = `<article${topic.parts ? ' class="in-parts"' : ""}>
<div class="told">
<p class="small">${inCourse?.chapter ?? `<a href="../index.html#${section.name}">${escaped(section.title)}</a>`}</p>
<h1>${escaped(topic.title)}</h1>
<p class="about">${escaped(topic.about)}</p>
<p><a class="run" href="../../?${run(topic)}">Run it</a> <span class="small">${about(shown)}</span></p>
${cited(topic.paper ?? [])}
</div>
${topic.parts ? "" : movingPicture(shown.picture, kind)}
<div class="rest">
${rest(topic)}
${next ? `<p class="next">Next: ${next}</p>` : ""}
</div>
</article>`;
  const path = `learn/${section.name}/${topic.name}.html`;
  return { path, html: html({ ...topic, path, up: "../../", url, main }), title: topic.title, kind, picture: shown.picture.file };
}

/** The page that leads to all others.
 * @param {Content} content
 * @param {string | null} url
 * @returns {Page} */
export function indexPage({ course, sections }, url) {
  const lists = sections.filter(({ name }) => name === "rules" || name === "answers").map(({ name, title, pages }) => {
    const rows = pages.map((topic) => `<li><a href="${name}/${topic.name}.html">${escaped(topic.title)}</a></li>`);
    return `<section id="${name}"><h2>${escaped(title)}</h2>\n<ul>\n${rows.join("\n")}\n</ul></section>`;
  });
  const path = "learn/index.html";
  const practice = `<section><h2>Practice</h2>
<p>With JavaScript, the page asks <a href="../?practice">exam questions</a> that are new each time, and <a href="../?practice=study">the quiz of the Raft user study</a>.</p>
<p>To use it without a network, download <a href="../raftglass.html" download>the web app in one file</a>.</p></section>`;
  const main = `<h1>${INDEX.title}</h1>\n<p class="about">${INDEX.about} For an overview, read <a href="raft/index.html">Raft in ten minutes</a>.</p>\n${courseHtml(course)}\n${practice}\n${lists.join("\n")}`;
  const { picture } = /** @type {Illustrated} */ (sections[0].pages[0]);
  return { path, html: html({ ...INDEX, path, up: "../", url, main }), title: INDEX.title, kind: "Raft in your browser", picture: picture.file };
}
