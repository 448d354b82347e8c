// A failure in *Write Raft* leads to its cause: the step, the handler, the server, the entry and the lesson.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { findHandler } from "../../../www/write_raft/handlers.js";
import { settled } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { TestsPanel } from "../harness/tests-panel.mjs";

const RAFT = await readFile(new URL("../../fixtures/programs/raft.js", import.meta.url), "utf8");
const SKELETON = await readFile(new URL("../../../src/cli/lab/skeleton/my_raft.js", import.meta.url), "utf8");
const OLD_COMMIT = RAFT.replace(" && this.log[index][0] === this.currentTerm", "");
const MISTAKES = [
  {
    name: "a second vote", program: RAFT.replace(" && [null, args.candidateId].includes(this.votedFor)", ""), buttons: [/^ManyElections/],
    caption: /S1 asks S6 for its vote in term 3: granted/, handler: "request", server: "S6", cells: 0, lesson: "A split vote",
  },
  {
    name: "a commit of an old entry", program: OLD_COMMIT, buttons: [/^Agreement/, /^FailAgree/],
    caption: /happens here\. S2 gets S\d's reply to AppendEntries\. S2 applies up to index 6/, handler: "reply", server: "S2", cells: 3,
    lesson: "Figure 8: a majority is not enough",
  },
  {
    name: "an entry that is not saved", program: RAFT.replace("this.save[this.log.length] = entry;", ""), buttons: [/^Persistence/],
    caption: /happens here\./, handler: "request", server: "S2", cells: 1, lesson: "Saved too late",
  },
];

/**
 * Runs the test that `buttons` select.
 * @param {import("node:test").TestContext} t
 * @param {string} program
 * @param {RegExp[]} buttons
 * @param {number[]} size
 */
async function run(t, program, buttons, [width, height] = [1366, 768]) {
  const { page } = await openCluster(t, { query: "?paused&seed=7", context: { viewport: { width, height } } });
  const tests = await TestsPanel.open(page);
  await tests.setProgram(program);
  await tests.click(...buttons, "Run test");
  return { page, tests, caption: () => page.locator(".player-caption").innerText(), lines: page.locator(".cm-wrongHandler") };
}

/**
 * Returns whether the top and the bottom of an element are in the window, and not covered.
 * @param {Element} element
 */
function isInSight(element) {
  const { x, width, top, bottom } = element.getBoundingClientRect();
  const root = /** @type {Document | ShadowRoot} */ (element.getRootNode());
  return [top + 2, bottom - 2].every((y) => element.contains(root.elementFromPoint(x + width / 2, y)));
}

for (const mistake of MISTAKES) {
  for (const size of [[1366, 768], [800, 580]]) {
    test(`${mistake.name} is shown with its cause at ${size.join("×")}`, async (t) => {
      const { page, tests, caption, lines } = await run(t, mistake.program, mistake.buttons, size);
      await soon(caption, mistake.caption);
      await soon(() => lines.first().innerText(), new RegExp(`^ +${mistake.handler}\\(`));
      assert.equal(await tests.player.locator("[data-highlight]").getAttribute("data-highlight"), mistake.server);
      assert.equal(await tests.player.locator(".logs :is(.highlight, .operand-frame, .operand-badge)").count(), mistake.cells);
      assert.deepEqual(await tests.shown.locator(".tests-needs").allInnerTexts(), [`Lesson: ${mistake.lesson}`]);
      for (const part of await tests.workbench.locator(".tests-shown h2, .player-caption, .stage, .logs, .tests-needs a, .cm-wrongNote").all()) {
        await soon(() => part.evaluate(isInSight), true);
      }
      assert.deepEqual(await violations(page), []);
      await tests.player.getByRole("button", { name: new RegExp(`^${mistake.server}: `) }).click();
      await tests.player.getByText(`event: "${mistake.handler}"`).waitFor();
      await tests.editor.append("//");
      await soon(() => page.locator("code-editor").getAttribute("handler"), null);
    });
  }
}

test("a long reason for a failure stays in sight, and so does the ring where it fits", async (t) => {
  const program = RAFT.replace("2 * this.votes.size <= this.peers.length + 1", "this.votes.size < 2");
  const { page, tests, caption } = await run(t, program, [/^ManyElections/], [1280, 800]);
  const reason = [tests.shown.locator("h2"), tests.shown.getByText("First wrong step")];
  await soon(caption, /The mistake happens here/);
  for (const [width, height, showsRing] of [[1280, 800, true], [800, 580, true], [390, 664, false]]) {
    await page.setViewportSize({ width, height });
    if (!showsRing) await tests.editor.press("Tests");
    await tests.click(/^ReElection/, /^ManyElections/);
    await soon(caption, /The mistake happens here/);
    await settled(page);
    for (const part of showsRing ? [...reason, tests.player.locator(".stage")] : reason) {
      assert.ok(await part.evaluate(isInSight), `${part} at ${width}×${height}`);
    }
  }
});

test("the caption names no line of the trace, long prints wrap, and History has the result", async (t) => {
  const program = MISTAKES[0].program.replace("if (voteGranted) {", 'console.error("vote?", JSON.stringify(args), this.votedFor, "end"); $&');
  const { page, tests, caption } = await run(t, program, MISTAKES[0].buttons);
  await tests.click("Step to the next event");
  await soon(caption, "The mistake happens here. S1 asks S6 for its vote in term 3: granted.");
  const print = tests.player.locator(".player-inspector li span").first();
  assert.ok(await print.evaluate((/** @type {HTMLElement} */ span) => span.innerText.endsWith("end") && span.scrollWidth <= span.clientWidth));
  await tests.setProgram(RAFT);
  await tests.editor.press("History");
  await page.getByText(/lines, tests passed: 0$/).waitFor();
});

test("no handler is blamed for a state that another one may have caused", async (t) => {
  const appliesInTimer = OLD_COMMIT.replace("if (this.commitIndex > this.lastApplied", '$& && !(this.leader && event.event !== "timer")');
  const { page, tests, caption } = await run(t, appliesInTimer, MISTAKES[1].buttons);
  const handler = () => page.locator("code-editor").getAttribute("handler");
  await soon(caption, /^The mistake shows here\./);
  assert.equal(await handler(), null);
  await tests.setProgram(RAFT.replace("disk.vote ?? null", "null"));
  await tests.click(/^Safety/, "Run part");
  await tests.shows(/Lesson: The forgotten vote/);
  await tests.click("Step to the next event");
  await soon(caption, /^Step \d+: The mistake shows here\./);
  assert.equal(await handler(), null);
});

test("a test with a hint is amber and selected, with its handler and lesson", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=7" });
  const tests = await TestsPanel.open(page);
  await tests.setProgram(RAFT.replace("this.resetElectionTimer();\n      const known", "const known"));
  await tests.click("Run part");
  await tests.shows(/InitialElection\s+passed with a warning[^]*without “timer”[^]*Lesson: /);
  await soon(() => page.locator("code-editor").getAttribute("handler"), /^request /);
});

test("a vote that is not cleared is named, with its handler", async (t) => {
  const { page, tests } = await run(t, RAFT.replace("this.setTerm(term, null)", "this.setTerm(term, this.votedFor)"), [/^ReElection/]);
  await tests.shows(/a higher term must clear votedFor[^]*Lesson: A split vote/);
  await soon(() => page.locator("code-editor").getAttribute("handler"), /^request /);
});

test("a handler is found only if the source text leaves no doubt", () => {
  const found = findHandler(`${SKELETON}// reply(event) {}`, "reply");
  assert.equal(SKELETON.slice(found?.from, found?.to), "reply(event) {\n    return {};\n  }");
  const unclear = [
    `${SKELETON} class Leader extends Server { reply() {} }`,
    SKELETON.replace("server[event.event](event)", "dispatch(event) /* $& */"),
    SKELETON.replace("request(event)", "onRequest(event)"),
    "",
  ];
  for (const source of unclear) assert.equal(findHandler(source, "reply"), undefined);
});
