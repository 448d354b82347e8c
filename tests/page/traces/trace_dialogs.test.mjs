// The buttons of *Debug your own Raft*, and those that page through a trace or a printed log.

import assert from "node:assert/strict";
import { test } from "node:test";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { command } from "../harness/tasks.mjs";
import { TraceLines, dropTrace, labElection, voteForgotten } from "../harness/traces.mjs";

/**
 * @param {import("playwright-core").Page} page
 * @param {string | RegExp} name
 */
const press = (page, name) => page.getByRole("dialog").getByRole("button", { name, exact: true }).click();

test("the dialogs of traces", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=190", context: { permissions: ["clipboard-read", "clipboard-write"] } });

  await t.test("Debug your own Raft copies its commands, and opens the trace that is picked", async () => {
    await command(page, "Debug your own Raft");
    await press(page, "Copy the code");
    await page.getByText("Code copied.").waitFor();
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), await page.getByRole("dialog").getByRole("textbox").inputValue());

    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.getByText("Open a trace…").click()]);
    await chooser.setFiles({ name: "picked", mimeType: "text/plain", buffer: Buffer.from(voteForgotten()) });
    await page.getByRole("dialog", { name: "picked" }).getByText(/^S1 votes for S2 in term 1\. According to Figure 2/).waitFor();
  });

  await t.test("Later, Next wrong event and a row of the list select their events", async () => {
    // Lines 6 and 8 are second votes in a term.
    const trace = new TraceLines().test("two faults").vote(0, 1, 1, true).vote(2, 1, 1, true).vote(0, 1, 2, true).vote(2, 1, 2, true).end(true);
    await dropTrace(page, trace.toString());
    const isBefore = (line) => page.getByRole("heading", { name: `The servers just before line ${line}`, exact: true }).waitFor();
    await isBefore(6);
    await press(page, "Next wrong event");
    await isBefore(8);
    await page.locator(".around-list li").getByRole("button", { name: /S0 asks S1 for its vote in term 1/ }).click();
    await isBefore(5);
    await press(page, "Later");
    await isBefore(6);

    await page.locator(".lane-legend summary").click();
    await page.locator(".lane-legend").getByText("wrong", { exact: true }).waitFor();
  });

  await t.test("the player's buttons step through the run, and through the events of one server", async () => {
    await dropTrace(page, labElection());
    const caption = () => page.locator(".player-caption").textContent();
    await press(page, "Step to the next event");
    await soon(caption, "S1's timer fires. S1 starts an election in term 1.");
    await press(page, "Back one event");
    await soon(caption, "The run begins.");

    await press(page, /^S2: follower/);
    const inspector = page.getByRole("dialog").getByRole("region", { name: "Inspector" });
    await press(page, "Next event of S2");
    await inspector.getByRole("definition").getByText('rpc: "RequestVote"').waitFor();
    await press(page, "Close");
    await inspector.getByRole("button", { name: "Next event of S2" }).waitFor({ state: "detached" });
  });

  await t.test("a printed log is paged, and leads to the commands that record a trace", async () => {
    const lines = Array.from({ length: 450 }, (_, line) => `2026/01/02 10:11:12 S${line % 3} prints line ${line + 1}`);
    await dropTrace(page, [...lines, "PASS"].join("\n"));
    const firstLine = async () => Number((await page.locator(".noted tbody tr").first().innerText()).match(/line (\d+)/)[1]);
    for (const [name, first] of [["Later", 201], ["Later", 401], ["Earlier", 201], ["Earlier", 1]]) {
      await press(page, name);
      await soon(firstLine, first);
    }

    await press(page, "Debug your own Raft");
    await page.getByRole("dialog", { name: "Debug your own Raft" }).getByRole("button", { name: "Open an example" }).click();
    await page.getByRole("dialog", { name: /example/ }).getByText(/^S\d votes for S\d in term \d\. According to Figure 2/).waitFor();
  });
});
