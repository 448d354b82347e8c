// The script of a run: written by clicks, edited with its mistakes at their places, watched and run.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { advanceDuring, advanceUntil } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";

const FAST = { query: "?speed=10&seed=5", panels: true };

const tab = (page) => page.locator(".tabs").getByRole("button", { name: "Script" });
const field = (page) => page.getByRole("textbox", { name: "Script" });
const shown = (page, name) => page.locator(".views").getByRole("button", { name, exact: true });

/** Opens the editor with a text. */
async function edit(page, text) {
  await tab(page).click();
  await shown(page, "Script").click();
  await field(page).fill(text);
}

const run = (page) => page.locator(".editor").getByRole("button", { name: "Run", exact: true }).click();

test("each thing done is a line of the record", async (t) => {
  const { page, cluster } = await openCluster(t, FAST);
  await cluster.commit("set x 5");
  await cluster.stop();
  await tab(page).click();
  const lines = page.getByRole("region", { name: "Recorded actions" }).getByRole("listitem");
  await lines.first().waitFor();
  const before = await lines.allInnerTexts();
  assert.match(before.at(-1), /@\d+ #\d+ propose S\d "set x 5"$/);
  const { id } = (await cluster.view()).servers.find(({ role }) => role === "follower");
  await cluster.frame.locator(`[data-server="${id}"]`).click();
  await page.keyboard.press("c");
  // Who chooses a server sees its inside.
  await tab(page).click();
  await lines.nth(before.length).waitFor();
  assert.match((await lines.allInnerTexts()).at(-1), new RegExp(`crash ${id}$`));
});

test("three mistakes are three marks, each with its line, its column and what would fit", async (t) => {
  const { page, cluster } = await openCluster(t, FAST);
  await cluster.leader();
  await edit(page, "raftglass sevrers=3\nelect S1\ncrush S2\n\npropose S1");
  await page.getByText("3 errors.").waitFor();
  assert.deepEqual(await page.locator(".marks mark").allTextContents(), ["sevrers=3", "crush", " "]);
  assert.deepEqual(await page.locator(".numbers b").allTextContents(), ["1", "3", "5"]);
  const list = page.getByRole("list", { name: "Errors" }).getByRole("listitem");
  const said = await list.allInnerTexts();
  assert.match(said[0], /^Line 1, column 11\s*“sevrers=3”: did you mean servers\?/);
  assert.match(said[1], /^Line 3, column 1\s*“crush”: did you mean crash\?/);
  assert.match(said[2], /^Line 5, column 11\s*the line ends: expected a command in double quotes, like "set x 5"\./);
  // A mark lies behind what it marks.
  const marked = await page.evaluate(() => {
    const [mark] = document.querySelectorAll(".marks mark");
    const { left, top } = mark.getBoundingClientRect();
    const box = document.querySelector(".paper textarea").getBoundingClientRect();
    return [left - box.left, top - box.top];
  });
  assert.ok(marked[0] > 60 && marked[0] < 120 && marked[1] >= 0 && marked[1] < 20, `the mark is at ${marked}`);
  await list.nth(1).getByRole("button").click();
  const selected = () => page.evaluate(() => {
    const { value, selectionStart, selectionEnd } = document.activeElement;
    return value.slice(selectionStart, selectionEnd);
  });
  await soon(selected, "crush");
  await run(page);
  // It is not run with mistakes.
  await soon(selected, "sevrers=3");
});

test("a length of time without a unit is an error, and a pasted separator ends its line", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=5", panels: true });
  await edit(page, "elect S1\u2028wait 50");
  await page.getByText("1 error.").waitFor();
  const lengths = page.getByRole("list", { name: "Errors" });
  await lengths.getByText("“50” has no unit. Write 50ms for milliseconds, or 50us to keep the run as it was.").waitFor();
  assert.equal(await field(page).inputValue(), "elect S1\nwait 50");
  await lengths.getByRole("button", { name: "Line 2, column 6" }).click();
  await soon(() => field(page).evaluate((text) => text.value.slice(text.selectionStart, text.selectionEnd)), "50");
  await field(page).fill('propose S1 "x=7"');
  await page.getByRole("list", { name: "Warnings" }).getByText("“x=7” has no effect on the store.").waitFor();
});

test("a very long text that is pasted is opened like a file, a shorter one is edited", async (t) => {
  const { page, cluster } = await openCluster(t, FAST);
  await edit(page, "");
  const paste = (lines) => field(page).evaluate((field, lines) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text", `raftglass servers=3 seed=2\nelect S2\n${'propose S2 "set x 7"\n'.repeat(lines)}`);
    return field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, lines);
  assert.equal(await paste(9_000), true, "the field takes it");
  assert.equal(await paste(10_000), false);
  await page.getByText("This text is too long to edit here").waitFor();
  const view = await cluster.until(({ servers }) => servers.length === 3, "the run of the text");
  assert.equal(cluster.server(view, "S2").role, "leader");
});

test("a script is run to its end in a run of its own, and the one before is kept", async (t) => {
  const { page, cluster } = await openCluster(t, FAST);
  await cluster.commit("set before 1");
  await edit(page, 'raftglass servers=3\nelect S1\npropose S1 "set x 5"\nwait until all key x 5\nexpect S1 leader\nexpect invariants hold');
  await run(page);
  await advanceUntil(page.getByText("all 2 expectations are met"));
  const view = await cluster.until(({ servers, playing }) => servers.length === 3 && !playing, "the script's cluster");
  assert.equal(view.servers[0].role, "leader");
  await cluster.untilStates(Array(3).fill("x=5"));
  await page.getByRole("button", { name: "Previous run" }).click();
  await cluster.until(({ servers }) => servers.length === 5, "the run before");
  await cluster.untilStates(Array(5).fill("before=1"));
});

test("the line that does not hold is marked, with what is there instead", async (t) => {
  const { page, cluster } = await openCluster(t, FAST);
  await cluster.leader();
  await edit(page, "raftglass servers=3\nelect S1\nexpect S1 leader\nexpect S2 leader\nexpect S3 follower");
  await run(page);
  const alert = page.getByRole("alert").filter({ hasText: "Line 4 failed" });
  await advanceUntil(alert);
  assert.match(await alert.innerText(), /Expected: S2 leader\. Found: S2 follower\./);
  assert.match(await page.locator(".listing .failed").innerText(), /4\s*expect S2 leader/);
  await page.getByText("1 of 3 expectations met").waitFor();
  await page.locator(".bar").getByRole("button", { name: "Edit" }).click();
  assert.match(await field(page).inputValue(), /^raftglass servers=3\nelect S1/);
});

const lesson = (page) => page.getByRole("region", { name: "Notes of the script" });

test("a watched script is read, asked and answered", async (t) => {
  const { page, cluster } = await openCluster(t, { ...FAST, context: { viewport: { width: 800, height: 580 } } });
  await cluster.leader();
  await edit(page, "raftglass servers=3\n> Only one server stands.\ncrash S2\n? Who is stopped?\n- S1\n+ S2\ntimeout S1\nwait 1s\nexpect no leader\ncrash S1");
  await page.getByRole("button", { name: "Watch" }).click();
  await advanceUntil(lesson(page).getByText("Only one server stands."));
  assert.equal((await cluster.view()).playing, false, "time passes while somebody reads");
  await page.getByRole("button", { name: "Next", exact: true }).click();
  await advanceUntil(lesson(page).getByText("Who is stopped?"));
  assert.equal((await cluster.view()).playing, false, "time passes while somebody thinks");
  const listing = page.getByRole("region", { name: "Script listing" });
  assert.match(await listing.innerText(), /Who is stopped\?$/, "the listing tells what comes after the question");
  assert.deepEqual(await violations(page), []);
  await lesson(page).getByRole("button", { name: "S1" }).click();
  // The run goes on, to its last line.
  await advanceUntil(lesson(page).getByText("Not quite."));
  await advanceUntil(lesson(page).getByText("The answer is: S2"));
  // S1 and S3 are a majority of three.
  await advanceUntil(page.getByRole("alert").filter({ hasText: "Line 9 failed" }));
  assert.equal(await page.getByText("Line 9 failed").count(), 1, "it is said twice");
  assert.deepEqual(await violations(page), []);
  await lesson(page).getByRole("button", { name: "Close" }).click();
  await page.getByText("Line 9 failed").waitFor({ state: "detached" });
});

const LESSON = `raftglass servers=3 seed=7
elect S1
> Look at S1.
? Who leads?
+ S1
- S2
crash S1
wait 20ms`;

const PLACES = [
  ["with every panel hidden", "&panels=;", { width: 1440, height: 900 }],
  ["in the compact frame", "&embed", { width: 800, height: 580 }],
  ["in a small frame", "&embed&panels=;", { width: 320, height: 400 }],
  ["in a low frame", "&embed", { width: 640, height: 300 }],
  ["on a phone", "", { width: 390, height: 844 }],
  ["in presenter mode", "&present", { width: 1280, height: 720 }],
];

for (const [where, query, viewport] of PLACES) {
  test(`notes and questions are read and answered ${where}`, async (t) => {
    const script = encodeURIComponent(LESSON);
    const { page, cluster } = await openCluster(t, { query: `?speed=1&script=${script}${query}`, context: { viewport } });
    await advanceUntil(lesson(page).getByText("Look at S1."));
    const inSight = async (locator) => {
      const { x, y, width, height } = await locator.boundingBox();
      return x >= 0 && y >= 0 && x + width <= viewport.width && y + height <= viewport.height;
    };
    await soon(() => inSight(lesson(page).getByText("Look at S1.")), true);
    // The space bar reads on as it plays on.
    await page.keyboard.press("Space");
    await advanceUntil(lesson(page).getByText("Who leads?"));
    const right = lesson(page).getByRole("button", { name: "S1" });
    await soon(() => inSight(right), true);
    await right.focus();
    await page.keyboard.press("Enter");
    await advanceUntil(lesson(page).getByText("Right."));
    await cluster.until(({ servers }) => servers[0].role === "stopped", "the line after the question");
  });
}

test("the page around a frame is told which answer a reader has given", async (t) => {
  const { page, frameOf } = await openHost(t, {
    body: `<raft-glass id="one" speed="1" loading="eager"><script type="text/raft">\n${LESSON}\n</script></raft-glass>`,
  });
  const heard = page.locator("#one").evaluate((glass) => new Promise((resolve) => {
    glass.addEventListener("raft-answer", ({ detail }) => resolve(detail));
  }));
  const frame = await frameOf("#one");
  for (const name of ["Next", "S2"]) {
    const button = lesson(frame).getByRole("button", { name });
    await advanceUntil(button);
    await button.click();
  }
  assert.deepEqual(await advanceDuring(page, heard), { kind: "answer", line: 4, question: "Who leads?", answer: "S2", choice: 2, correct: false });
  await advanceUntil(lesson(frame).getByText("The answer is: S1"));
});

test("what was typed survives other tabs and a reload of the page", async (t) => {
  const { page, cluster } = await openCluster(t, FAST);
  await cluster.leader();
  await edit(page, "elect S1\ncrush S2");
  await page.locator(".tabs").getByRole("button", { name: "Details" }).click();
  await tab(page).click();
  await soon(() => field(page).inputValue(), "elect S1\ncrush S2");
  await page.getByText("1 error.").waitFor();
  assert.deepEqual(await violations(page), []);
  await page.reload();
  await cluster.drawn();
  await tab(page).click();
  await shown(page, "Script").click();
  await soon(() => field(page).inputValue(), "elect S1\ncrush S2");
  // An example takes its place, and is undone as what is typed is.
  await page.getByRole("combobox", { name: "Examples" }).selectOption({ label: "A split vote" });
  await soon(() => field(page).inputValue(), /^\/\/ A split vote/);
  await field(page).press("Control+z");
  await soon(() => field(page).inputValue(), "elect S1\ncrush S2");
});
