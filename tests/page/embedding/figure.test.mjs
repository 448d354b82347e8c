// The element as a figure in its page. figure_mkdocs and figure_slides test it in real sites.

import assert from "node:assert/strict";
import { test } from "node:test";
import { openCourses, showsStep } from "../harness/course-pages.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { soon } from "../harness/soon.mjs";

const LESSON = `raftglass servers=3
elect S1
> Première.
? Who leads?
+ S1
- S2
> Second.
! Crash S1.
crash S1
> Last.
`;
const FIGURE = `<raft-glass src="own.raft"></raft-glass>`;

test("a file in UTF-8 or UTF-16 and of any allowed length starts at its first note", async (t) => {
  const files = { "a/page.html": FIGURE };
  const { visit } = await openCourses(t, files);
  const long = LESSON.replace("elect", `${"// A comment.\n".repeat(5_000)}elect`);
  for (const file of [long, Buffer.from(`\ufeff${LESSON.replaceAll("\n", "\r\n")}`, "utf16le")]) {
    files["a/own.raft"] = file;
    await showsStep(await visit("a/page.html"), /1 of 4\s+Première\./);
  }
});

test("a script that cannot be read is an error, and fallback content is not", async (t) => {
  const broken = [
    [`src="gone.raft">`, /gone\.raft.*HTTP 404/],
    [`src="page.html">`, /text\/html/],
    [`src="empty.raft">`, /0 bytes/],
    [`><script type="text/raft"></script>`, /cannot read the script/],
    ...["// Quorums raftglass servers=3 ? How many? - One + Two", "raftglass servers=3 seed=7 elect S1", "> First. crash S1"]
      .map((joined) => [`> <script type="text/raft"> ${joined} </script> `, /cannot read the script/]),
    [`><pre>elect S1</pre>`, /cannot read the script/],
  ];
  const elements = [...broken.map(([rest]) => rest), `paused>Raftglass needs JavaScript to elect S1.`];
  const files = { "page.html": elements.map((rest) => `<raft-glass ${rest}</raft-glass>`).join(""), "empty.raft": "\n" };
  const { page, url } = await openCourses(t, files, { troublesExpected: true });
  await page.goto(`${url}page.html`);
  const figures = page.locator("raft-glass");
  for (const [index, [, message]] of broken.entries()) {
    await assert.rejects(figures.nth(index).evaluate((figure) => figure.state()), message);
    assert.match(await figures.nth(index).getByRole("alert").innerText(), message);
    assert.equal(await figures.nth(index).locator("iframe").count(), 0);
  }
  assert.equal((await figures.last().evaluate((figure) => figure.state())).servers.length, 5);
  files["gone.raft"] = LESSON;
  assert.equal((await figures.first().evaluate((figure) => figure.reset())).servers, 3);
});

test("an inline script may have a single line", async (t) => {
  const lines = [" raftglass servers=3 seed=7 ", "elect S1", "> Now crash S1."];
  const figures = lines.map((line) => `<raft-glass><script type="text/raft">${line}</script></raft-glass>`);
  const { page, visit } = await openCourses(t, Object.fromEntries(figures.map((figure, index) => [`${index}.html`, figure])));
  for (const index of lines.keys()) {
    await visit(`${index}.html`);
    assert.equal(await page.locator("raft-glass").getByRole("alert").count(), 0);
  }
});

test("Page Down reveals the answer and performs the action, and Back in the browser returns to the step", async (t) => {
  const { page, url, visit, frameOf } = await openCourses(t, { "page.html": FIGURE, "own.raft": LESSON, "other.html": "Other" });
  const frame = await visit("page.html");
  await showsStep(frame, /Première/);
  await frame.locator(".lesson-says").click();
  for (const step of [/Who leads/, /The answer is: S1\s+Second/, /Your turn\s+Crash S1/, /Last/]) {
    await page.keyboard.press("PageDown");
    await showsStep(frame, step);
    assert.equal((await page.locator("raft-glass").boundingBox()).height, 580);
  }
  await page.keyboard.press("PageUp");
  await showsStep(frame, /Crash S1/);
  await page.goto(`${url}other.html`);
  await page.goBack();
  await showsStep(await frameOf("raft-glass"), /4 of 4/);
  await page.reload();
  await showsStep(await frameOf("raft-glass"), /1 of 4/);
});

test("with hash routes, Back returns to each page's step, and a link starts again", async (t) => {
  const site = `<a href="#/a">a</a> <a href="#/b">b</a><main></main><script>
    onhashchange = () => { document.querySelector("main").innerHTML = '<h1>' + location.hash + '</h1>${FIGURE}'; };
    onhashchange();
  </script>`;
  const { page, visit, frameOf } = await openCourses(t, { "page.html": site, "own.raft": LESSON });
  const arrivesAt = async (route, step) => {
    await page.getByRole("heading", { name: route }).waitFor();
    await showsStep(await frameOf("raft-glass"), step);
  };
  const frame = await visit("page.html#/a");
  await showsStep(frame, /1 of 4/);
  await frame.getByRole("button", { name: "Next" }).click();
  await showsStep(frame, /2 of 4/);
  await page.locator("a[href='#/b']").click();
  await arrivesAt("#/b", /1 of 4/);
  await page.goBack();
  await arrivesAt("#/a", /2 of 4/);
  await page.goForward();
  await arrivesAt("#/b", /1 of 4/);
  await page.locator("a[href='#/a']").click();
  await arrivesAt("#/a", /1 of 4/);
});

test("a script with only notes has the layout of a lesson", async (t) => {
  const { visit } = await openCourses(t, { "page.html": FIGURE, "own.raft": "raftglass servers=3\n> One.\nelect S1\n> Two.\nwait 5ms" });
  const frame = await visit("page.html");
  await showsStep(frame, /One/);
  await frame.getByRole("button", { name: "Next" }).click();
  await showsStep(frame, /Two/);
  assert.deepEqual([await frame.locator(".figure.guided").count(), await frame.locator(".dock").count()], [1, 0]);
});

test("it takes what a box of fixed height has left, and ignores a scrolling pane", async (t) => {
  const figure = `<raft-glass loading="click"></raft-glass>`;
  const boxes = [
    [`<div style="height: 400px; padding: 10px"><div style="height: 60px"></div><div>${figure}</div></div>`, 340],
    [`<div style="max-height: 300px; overflow: hidden">${figure}</div>`, 300],
    [figure.replace(">", ` style="height: 250px">`), 250],
    [`<div style="height: 400px; overflow: auto">${figure}</div>`, 580],
    [`<div style="height: 100vh">${figure}</div>`, 580],
  ];
  const { page, url, frameOf } = await openCourses(t, { "page.html": boxes.map(([html]) => html).join("") });
  await page.goto(`${url}page.html`);
  await soon(() => page.locator("figure").evaluateAll((all) => all.map((box) => box.offsetHeight)), boxes.map(([, height]) => height));
  await page.getByRole("button").first().click();
  const frame = await frameOf("raft-glass");
  await advanceUntil(frame.locator(".action-bar"));
  assert.deepEqual(await frame.evaluate(() => [innerHeight, document.documentElement.scrollHeight]), [400, 400]);
  assert.equal(Math.round((await page.locator("iframe").boundingBox()).height), 340);
});

test("courses keep their own progress, also after an edit, and pages of one course share it", async (t) => {
  const saved = (more = "") => FIGURE.replace(">", ` id="ex" persist="named" ${more}>`);
  const files = { "a/1.html": saved(), "a/2.html": saved(), "b/1.html": saved(), "a/own.raft": LESSON, "b/own.raft": LESSON };
  files["a/3.html"] = files["b/3.html"] = saved(`course="joint"`);
  const { visit } = await openCourses(t, files);
  for (const [path, step, button] of [
    ["a/1.html", 1, "Next"], ["b/1.html", 1, "Next"], ["b/1.html", 2, "S1"], ["a/2.html", 2], ["b/1.html", 3], ["a/3.html", 1, "Next"], ["b/3.html", 2],
  ]) {
    files[`${path[0]}/own.raft`] = files[`${path[0]}/own.raft`].replace("> Last", "> Last!");
    const frame = await visit(path);
    await showsStep(frame, new RegExp(`${step} of 4`));
    if (!button) continue;
    await frame.locator(".lesson-card").getByRole("button", { name: button }).click();
    await showsStep(frame, new RegExp(`${step + 1} of 4`));
  }
});

test("it follows the page's theme and language, and does not move the reader's scroll position", async (t) => {
  const figure = `<raft-glass paused loading="eager"></raft-glass>`;
  // The language selects the font. With a fixed height, the paragraphs do not move when it changes.
  const style = "<style>.night { color: #ccc } p { height: 20px; line-height: 20px }</style>";
  const { page, visit } = await openCourses(t, { "page.html": `${style}${figure}${"<p>Text".repeat(100)}` });
  const frame = await visit("page.html");
  const look = () => frame.evaluate(() => `${document.documentElement.dataset.theme} ${document.documentElement.lang}`);
  await page.locator("raft-glass").evaluate((element) => element.state());
  await soon(look, "light en");
  await page.evaluate(() => scrollTo(0, 1500));
  await page.locator("html").evaluate((root) => Object.assign(root, { className: "night", lang: "zh" }) && null);
  await soon(look, "dark zh-Hans");
  assert.equal(await page.evaluate(() => scrollY), 1500);
});
