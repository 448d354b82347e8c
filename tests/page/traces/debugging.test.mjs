// The way from the page's front door to the first mistake of a Raft of one's own, and the evening after it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { TraceLines, dropTrace, voteForOldLog, voteForgotten } from "../harness/traces.mjs";

const trace = (page) => page.getByRole("dialog", { name: /trace|example/ });
const debugging = (page) => page.getByRole("dialog", { name: "Debug your own Raft" });

test("somebody whose test fails finds out what the page can do, and sees a mistake at once", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?seed=5&speed=1" });
  await cluster.leader();
  await page.getByRole("button", { name: "Learn", exact: true }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Debug your own Raft" }).click();
  const commands = await debugging(page).getByRole("textbox").inputValue();
  // What the commands fetch lies beside the page.
  const [, hook, files] = commands.match(/"(http.*)\{(.*)\}"/);
  for (const file of files.split(",")) assert.ok((await page.request.get(hook + file)).ok(), hook + file);
  assert.deepEqual(await violations(page, ".debugging"), []);
  await debugging(page).getByRole("button", { name: "Open an example" }).click();
  await trace(page).getByText(/^S\d votes for S\d in term \d\. According to Figure 2, it must not/).waitFor();
  await trace(page).getByText("in your RequestVote handler").waitFor();
  assert.equal(await trace(page).getByRole("link", { name: "Lesson: Whose log is newer" }).getAttribute("href"), "?lesson=election-restriction");
  await page.keyboard.press("Escape");
  for (const asked of ["debug", "go test", "6.5840"]) {
    await page.keyboard.press("Control+k");
    await page.getByRole("combobox", { name: "Question or command" }).fill(asked);
    await page.getByRole("option", { name: "Debug your own Raft" }).waitFor();
    await page.keyboard.press("Escape");
  }
  await page.getByRole("button", { name: "Learn", exact: true }).click();
  await page.getByRole("dialog").getByRole("button", { name: /^Debug your own Raft/ }).click();
  await debugging(page).getByRole("button", { name: "Close" }).click();
  await debugging(page).waitFor({ state: "detached" });
});

test("the next trace opens at its verdict, and Back and a reload do what they do elsewhere", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?paused&seed=169" });
  await dropTrace(page, voteForOldLog());
  const finding = trace(page).locator(".finding");
  const scrolled = () => finding.evaluate((element) => element.scrollTop);
  await trace(page).getByText(/^S\d votes for S\d/).waitFor();
  await finding.evaluate((element) => element.scrollTo(0, 400));
  assert.ok(await scrolled() > 0);
  await dropTrace(page, voteForgotten());
  await trace(page).getByRole("heading", { name: "The servers just before line 19" }).waitFor();
  assert.equal(await scrolled(), 0);

  // A page of the tester that belongs to another run.
  const data = { Annotations: [{ Start: 1, End: 2, Details: "partition = [0] [1 2]", BackgroundColor: "" }] };
  await dropTrace(page, `<!DOCTYPE html>\n<html><title>Porcupine</title><script>const data = ${JSON.stringify(data)}\n</script></html>`, "porcupine.html");
  await trace(page).getByRole("alert").filter({ hasText: "from a different run" }).waitFor();
  await trace(page).getByRole("heading", { name: "The servers just before line 19" }).waitFor();

  await page.reload();
  await trace(page).getByRole("heading", { name: "The servers just before line 19" }).waitFor();
  await page.goBack();
  await trace(page).waitFor({ state: "detached" });
  await cluster.drawn();
  assert.match(page.url(), /seed=169/);
  await page.reload();
  await cluster.drawn();
  assert.equal(await trace(page).count(), 0, "it was closed");
});

test("an old vote that was counted stands beside the leader without a majority", async (t) => {
  const lines = new TraceLines();
  let number = 0;
  const call = (fields) => lines.add({ n: number += 1, ...fields });
  const asks = (term) => ({ rpc: "RequestVote", args: { Term: term, CandidateId: 0, LastLogIndex: 0, LastLogTerm: 0 } });
  lines.test("Test (3A): late votes");
  call({ way: 50, us: 50, at: 1, ...asks(1), reply: { Term: 1, VoteGranted: true } });
  lines.time += 500_000;
  for (const to of ["1", "2"]) call({ sent: lines.time, from: 0, to, lost: "request", ...asks(2) });
  lines.add({ n: 1, late: 503_000 });
  const args = { Term: 2, LeaderId: 0, PrevLogIndex: 0, PrevLogTerm: 0, Entries: null, LeaderCommit: 0 };
  call({ way: 50, us: 50, at: 2, rpc: "AppendEntries", args, reply: { Term: 2, Success: true } });
  const { page } = await openCluster(t, { query: "?paused&seed=170" });
  await dropTrace(page, lines.toString());
  await trace(page).getByText("S0 acts as the leader of term 2 with 1 of the 2 votes it needs (from S0).").waitFor();
  await trace(page).getByText(/^S0 also counted S1's vote from term 1/).waitFor();
  await trace(page).getByRole("button", { name: "Show this vote" }).click();
  const fields = "term 1, lastLogIndex 0, lastLogTerm 0 → term 1, voteGranted true";
  await soon(() => trace(page).locator(".around-list [aria-current]").innerText(), new RegExp(fields));
});
