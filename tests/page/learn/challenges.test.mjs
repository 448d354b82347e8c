// Challenges: one is solved by hand, one is given up and its solution watched.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";

const challenge = (page) => page.getByRole("region", { name: "Challenges" });
const press = (page, name) => challenge(page).getByRole("button", { name, exact: true }).click();
const command = async (page, line) => {
  await page.keyboard.press("Control+k");
  const field = page.getByRole("combobox", { name: "Question or command" });
  await field.fill(line);
  await page.keyboard.press("Enter");
  await advanceUntil(field, { state: "detached" });
};

test("a challenge is solved, undone and solved with fewer actions", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?learn&speed=1" });
  const list = page.getByRole("dialog", { name: "Learn" });
  await list.getByRole("button", { name: "Challenges" }).click();
  await list.getByText("0 of 24 done").waitFor();
  assert.deepEqual(await violations(page), []);
  await list.getByRole("button", { name: "Elect S3 Easy" }).click();
  await advanceUntil(challenge(page).getByText("S1 leads five servers. Make S3 the leader."));
  await advanceUntil(challenge(page).getByText("0 actions so far"));
  // Time passes only on the way to where somebody takes over.
  await cluster.until(({ playing }) => !playing, "time to stand still for the reader");
  assert.deepEqual(await violations(page), []);
  await press(page, "Hint 1 of 3");
  await advanceUntil(challenge(page).getByText("A server starts an election when"));

  await command(page, "freeze S2");
  await advanceUntil(challenge(page).getByText("1 action so far"));
  await page.keyboard.press("Control+z");
  await advanceUntil(challenge(page).getByText("0 actions so far"));
  await command(page, "freeze S2");
  await command(page, "timeout S3");
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await advanceUntil(challenge(page).getByText("Solved with 2 actions. Best known: 1."));
  assert.deepEqual(await violations(page), []);
  assert.equal(new URL(page.url()).search, "?challenge=elect-s3&speed=1");
  await page.reload();
  await advanceUntil(challenge(page).getByText("Solved with 2 actions. Best known: 1."));
  await press(page, "All challenges");
  await list.getByText("1 of 24 done").waitFor();
  await list.getByText("solved with 2 actions").waitFor();
});

test("a solved challenge shows the next task on a phone, and a reload leaves no notice or branch", async (t) => {
  const viewport = { width: 390, height: 844 };
  const { page, cluster } = await openCluster(t, { query: "?challenge=elect-s3&speed=1", context: { viewport } });
  await advanceUntil(challenge(page).getByText("Hint 1 of 3"));
  await cluster.until(({ playing }) => !playing, "the start of the challenge");
  await command(page, "timeout S3");
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await advanceUntil(challenge(page).getByText("Solved with 1 action."));
  await page.reload();
  await advanceUntil(challenge(page).getByText("Solved with 1 action."));
  await cluster.leader();
  assert.equal(await page.getByText("reload-all").count(), 0);
  assert.equal(await page.getByRole("button", { name: "Redo", exact: true, includeHidden: true }).isDisabled(), true);
  const { y, height } = await challenge(page).locator(".main").boundingBox();
  assert.ok(y + height <= viewport.height, `the button is at ${y} px`);
});

test("what is not allowed is undone; a solution is watched, and there is a way back", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?script-url=challenges/behind.raft&speed=10" });
  await advanceUntil(challenge(page).getByText("S3 was cut off"));
  await cluster.until(({ playing }) => !playing, "the start of the challenge");
  await command(page, "disk S3 fill");
  await advanceUntil(challenge(page).getByText("“disk S3 fill” is not allowed in this challenge."));
  await press(page, "Undo");
  await advanceUntil(challenge(page).getByText("0 actions so far"));
  await command(page, "connect S3");
  await advanceUntil(challenge(page).getByText("1 action so far"));
  for (const hint of [1, 2, 3]) await press(page, `Hint ${hint} of 3`);
  await press(page, "Watch the solution");

  const solution = page.getByRole("region", { name: "Notes of the script" });
  await advanceUntil(solution.getByText("1 of 2", { exact: true }));
  await solution.getByRole("button", { name: "Next", exact: true }).click();
  await advanceUntil(solution.getByText("S3's log was as new as the others'"));
  await solution.getByRole("button", { name: "Back to your attempt" }).click();
  await advanceUntil(challenge(page).getByText("1 action so far"));
});

test("a goal that is missed says why, and there is a way back", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?challenge=unknown-outcome&speed=10" });
  await advanceUntil(challenge(page).getByText("A client has just sent S1"));
  await cluster.until(({ playing }) => !playing, "the start of the challenge");
  assert.equal(await challenge(page).getByRole("button", { name: "Start again" }).count(), 0);
  await cluster.play();
  await advanceUntil(challenge(page).getByText("The client already has its reply."));
  await advanceUntil(challenge(page).getByRole("button", { name: "Start again" }));
  await cluster.stop();
  assert.deepEqual(await violations(page), []);
  await press(page, "Go back to just before");
  await advanceUntil(challenge(page).getByText("The client already has its reply."), { state: "detached" });
  await command(page, "crash S1");
  await cluster.play();
  await advanceUntil(challenge(page).getByText("Solved with 1 action."));
});

test("a get is no read, and nobody waits for a heartbeat of 60 s", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?challenge=old-value&speed=10" });
  await advanceUntil(challenge(page).getByText("S1 leads, and x is 1."));
  await cluster.until(({ playing }) => !playing, "the start of the challenge");
  for (const line of ["disconnect S1", "elect S3"]) await command(page, line);
  await cluster.until(({ servers }) => cluster.server({ servers }, "S3").role === "leader", "S3 to lead");
  await command(page, 'propose S3 "set x 2"');
  await cluster.play();
  await advanceUntil(challenge(page).getByText("Heartbeats are 60 s apart here"));
  await press(page, "Time out S3");
  await advanceUntil(challenge(page).getByText("✓ x is 2 on a majority"));
  await command(page, 'propose S1 "get x"');
  await advanceUntil(challenge(page).getByText("get x is a command in the log."));
  await press(page, "Read from S1");
  await advanceUntil(challenge(page).getByText("Solved with 6 actions."));
});

test("what was done comes along in a link", async (t) => {
  const { page } = await openCluster(t, { query: "?learn#learned=split-vote.elect-s3*4.no-such-thing" });
  const list = page.getByRole("dialog", { name: "Learn" });
  await list.getByText("1 of 26 done").waitFor();
  await list.getByRole("alert").getByText("The end of this link is missing").waitFor();
  await list.getByText("Continue on another device").click();
  const link = await list.getByRole("textbox", { name: "Continue on another device" }).inputValue();
  assert.equal(new URL(link).hash, "#learned=v1.split-vote.elect-s3*4.end");
  assert.deepEqual(await violations(page), []);
  // Here more was done, and with fewer actions: that stays.
  await page.goto("about:blank");
  await page.goto(link.replace(/#.*/, "#learned%3Dfirst-election.elect-s3%2A5)"));
  await list.getByText("2 of 26 done").waitFor();
  assert.equal(await list.getByRole("alert").count(), 0);
  await list.getByRole("button", { name: "Challenges" }).click();
  await list.getByText("solved with 4 actions").waitFor();
});
