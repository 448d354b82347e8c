// The challenges with a wrong rule: damage is progress, and a solved run is replayed with correct Raft.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { Student } from "../harness/student.mjs";
import { press, reload, shows } from "../harness/tasks.mjs";

async function openChallenge(t, name) {
  const { page, cluster } = await openCluster(t, { query: `?challenge=${name}&speed=0.2` });
  const student = new Student(page);
  await advanceUntil(student.card.getByText("0 actions so far"));
  await student.waitForPause();
  return { page, cluster, student };
}

test("the replay stops at the first difference, draws it, survives a reload, and leads back", async (t) => {
  const { page, student } = await openChallenge(t, "missed-entry");
  await student.solve();
  await student.card.getByText("S3 and S1 applied different entries at index 1.").waitFor();
  assert.deepEqual(await violations(page), []);
  await student.replay();
  for (const isReloaded of [false, true]) {
    if (isReloaded) await reload(page);
    await advanceUntil(student.card.getByText("In correct Raft: S3 has no entry 1"));
    await page.locator(".reason-words").getByText("no entry 1").waitFor();
    assert.equal(await page.getByText("Not Raft", { exact: true }).count(), 0);
  }
  assert.deepEqual(await violations(page), []);
  await student.press(student.card.getByRole("button", { name: "Back to your attempt" }));
  await advanceUntil(student.card.getByText("Solved with 4 actions."));
});

test("the replay lists the reader's actions up to the difference, and Next skips to it", async (t) => {
  const { page, student } = await openChallenge(t, "early-commit");
  await student.solve();
  await student.press(student.card.getByRole("button", { name: "Replay with correct Raft" }));
  const actions = page.locator(".solution li");
  await advanceUntil(actions.first());
  assert.deepEqual(await actions.allInnerTexts(), ["○ Disconnect S3", "○ Connect S1", "○ Time out S1"]);
  await student.press(page.locator(".lesson-go").getByRole("button", { name: "Next", exact: true }));
  await advanceUntil(student.card.getByText("Your later actions are dropped."));
});

test("the replay has the whole attempt while its past is viewed", async (t) => {
  const { page, student } = await openChallenge(t, "missed-entry");
  await student.solve();
  for (let press = 0; press < 4; press += 1) await page.keyboard.press("ArrowLeft");
  await page.getByText("Viewing the past", { exact: true }).waitFor();
  await student.press(student.card.getByRole("button", { name: "Replay with correct Raft" }));
  const outcome = page.getByText(/^(No difference from|In correct Raft:)/);
  await advanceUntil(outcome);
  assert.match(await outcome.innerText(), /^In correct Raft: S3 has no entry 1/);
});

test("an action that does damage does not stop the run", async (t) => {
  const { page, student } = await openChallenge(t, "lying-disk");
  await student.sendCommand();
  await student.press(page.getByRole("button", { name: "Play", exact: true }));
  await advanceUntil(page.locator(".goals .good"));
  await student.actOn("S2", "Crash");
  await student.select("S2");
  await student.press(page.locator(".inspector summary", { hasText: "More" }));
  await student.press(page.locator(".inspector button", { hasText: "Wipe disk" }));
  await student.deselect();
  assert.equal(await page.getByText("Stopped at event").count(), 0);
  for (const [server, action] of [["S2", "Restart"], ["S3", "Connect"], ["S3", "Time out"]]) await student.actOn(server, action);
  await advanceUntil(student.card.getByText("Solved with 6 actions."));
});

test("an action in the past brings no notice about branches", async (t) => {
  const { page, student } = await openChallenge(t, "missed-entry");
  await student.sendCommand();
  await student.playToRest();
  await page.keyboard.press("Shift+ArrowLeft");
  await page.keyboard.press("Shift+ArrowLeft");
  await page.getByText("Viewing the past", { exact: true }).waitFor();
  await student.select("S3");
  await student.press(page.getByRole("button", { name: "Disconnect S3" }));
  await advanceUntil(student.card.getByText("2 actions so far"));
  assert.doesNotMatch(await page.locator("body").innerText(), /[Bb]ranch \d starts|old timeline/);
  await page.keyboard.press("Control+z");
  await advanceUntil(page.getByText("Undone: Disconnect S3.", { exact: true }));
});

test("a dead end is named, has no tick, and leads back to where the puzzle can be won", async (t) => {
  const { cluster, student } = await openChallenge(t, "early-commit");
  await student.press(student.card.getByRole("button", { name: "Hint 1 of 3" }));
  await student.press(cluster.button("Heal the network"));
  await student.actOn("S1", "Time out");
  await cluster.play();
  await advanceUntil(student.card.getByText("You can no longer win: entry 1 cannot be lost."));
  await cluster.until(({ servers }) => servers[0].commitIndex === 1, "the commit");
  assert.equal(await student.card.locator(".goals .good").count(), 0);
  await student.press(student.card.getByRole("button", { name: "Go back to just before" }));
  await advanceUntil(student.card.getByText("1 action so far"));
  assert.equal(await student.card.locator(".goals .good").count(), 0);
  await student.actOn("S3", "Disconnect");
  await student.actOn("S1", "Time out");
  await cluster.play();
  await advanceUntil(student.card.locator(".goals .good"));
  assert.equal(await student.card.locator(".needed").count(), 1);
  await student.actOn("S3", "Crash");
  for (const name of ["Hint 2 of 3", "Hint 3 of 3"]) await student.press(student.card.getByRole("button", { name }));
  await advanceUntil(student.card.getByText("The last hint no longer fits this cluster."));
  assert.match(await student.card.innerText(), /S3's entry is from a later term.*Let S1 win/s);
});

test("a lesson about a mistake ends by playing it, and keeps its result", async (t) => {
  const { page } = await openCluster(t, { query: "?lesson=commit-index&speed=10" });
  for (const name of ["Next", "Not at all", "Next", "Next", "Next"]) await press(page, name);
  for (const leave of [() => reload(page), () => press(page, "Your result")]) {
    await press(page, "Watch it go wrong");
    await shows(page, "A follower that commits too far");
    await press(page, "Next");
    await shows(page, "S1 has applied x=1, and S2 x=2.");
    await shows(page, /^Next lesson:/);
    assert.equal(await page.locator(".notice, [role=alert]:visible").count(), 0);
    await leave();
    await shows(page, "0 of 1");
  }
});
