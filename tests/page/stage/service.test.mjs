// The replicated service on the stage: values, clients, the sides of a partition, and wrong answers.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { advance, advanceUntil, passing } from "../harness/frames.mjs";
import { after, LED } from "../harness/scenes.mjs";
import { soon } from "../harness/soon.mjs";
import { card, centre, counts, openStage, sentence } from "../harness/stage.mjs";

const texts = (page, selector) => () => page.locator(selector).allTextContents();
const values = (page) => texts(page, ".stored > text");
const clients = (page) => texts(page, ".sender text");

/** S1 and S5 are cut off with x = 5, and c1 has been told that x is 7. */
const LAGGING = `raftglass seed=4 local-reads=on
elect S1
propose S1 "set x 5"
wait 100ms
partition S1 S5 | S2 S3 S4
elect S3
ask c1 "set x 7"
wait until c1 answered ok
wait 60ms`;

test("a command waits through an election, is read back, and is rebuilt after a reload", async (t) => {
  const { page, cluster } = await openStage(t, "?servers=5&seed=4&speed=1/5");
  await soon(values(page), Array(5).fill("x = –"));
  await cluster.button("Send a command").click();
  await soon(async () => (await clients(page)()).join(), /^c1,set x 1,waiting for S\d$/);
  await soon(values(page), Array(5).fill("x = 1"), passing(page));
  await cluster.commit("set x 2");
  await cluster.button("Read").click();
  await advanceUntil(page.locator(".sender.done", { hasText: "c2get xread 2" }));
  assert.match(await cluster.answer(), /^get x: 2 /);
  assert.deepEqual((await cluster.view()).servers.map(({ lastIndex }) => lastIndex), Array(5).fill(3), "a read has no entry");

  await page.reload();
  await soon(values(page), Array(5).fill("x = ?"));
  await page.getByRole("list", { name: "Values and clients" }).getByText("restarted, no commit known yet").waitFor();
  const hasCommitted = async () => (await cluster.view()).servers.every(({ commitIndex }) => commitIndex > 0);
  await soon(hasCommitted, true, () => advance(page, 20));
  await soon(values(page), Array(5).fill("x = 2"));
  await advanceUntil(page.locator(".narration", { hasText: "x is 2 again" }));
});

test("a partition shows who can commit, and a client that retries changes sides", async (t) => {
  const { page, cluster } = await openStage(t, `${LED}&speed=1/5`);
  const { id: old } = await cluster.leader();
  await cluster.button("Partition the network").click();
  await soon(texts(page, ".side-count text"), ["3 of 5", "majority", "2 of 5", "no majority"]);
  await cluster.button("Send a command").click();
  const client = page.locator(".sender", { hasText: "c1set x 1" });
  await advanceUntil(client.getByText(`waiting for ${old}`));
  await advanceUntil(page.locator(".server-state", { hasText: "outdated" }));
  assert.equal(await page.locator(".server.outdated [data-server]").getAttribute("data-server"), old);
  const list = page.getByRole("list", { name: "Values and clients" });
  assert.match(await list.innerText(), new RegExp(`c1: set x 1, at ${old}: waiting[^]*2 of 5, no majority[^]*${old}: outdated leader`));

  // The place of the client's token without its transition, and the side of the boundary on which a point is.
  const place = () => page.locator(".client-token").evaluate((token) => token.getAttribute("transform").match(/\d+/g).map(Number));
  const [x1, y1, x2, y2] = (await page.locator(".boundary").getAttribute("d")).match(/-?[\d.]+/g).map(Number);
  const side = ([x, y]) => Math.sign((x2 - x1) * (y - y1) - (y2 - y1) * (x - x1));
  const [stage, leader] = [await page.locator("main .stage").boundingBox(), await centre(page.locator(`[data-server="${old}"]`))];
  const minority = side([leader.x - stage.x, leader.y - stage.y]);
  assert.equal(side(await place()), minority);
  await advanceUntil(client.getByText("done"));
  assert.equal(side(await place()), -minority);
  await soon(texts(page, ".stored.old > text"), ["x = –", "x = –"], passing(page));
});

test("a stale read is told, announced and explained, with links to servers and entries", async (t) => {
  const { page, cluster } = await openStage(t, after(LAGGING));
  await advanceUntil(page.locator(".sender.done"));
  await cluster.act("S5", "Read the value on S5");
  const told = "A client read 5, but c1 had already been told that x is 7.";
  await soon(async () => (await sentence(page)).trim(), told);
  assert.equal(await page.getByRole("log").innerText(), told);
  assert.deepEqual(await clients(page)(), ["c1", "set x 7", "done · 58 ms", "get x", "read 5: wrong"]);

  await cluster.button("Why?").press("Enter");
  await soon(texts(page, ".request-bars code"), ["Client: set x 5 → ok", "c1: set x 7 → ok", "Client: get x → 5"]);
  assert.deepEqual(await violations(page), []);
  await cluster.button("entry 4").click();
  await soon(() => card(page).innerText(), /set x 7/);

  await cluster.button("Inspect").click();
  await page.locator("button[data-panel=clients]").click();
  await soon(() => page.locator(".history-verdict").innerText(), `Not linearizable: ${told}`);
});

test("a reload ends a client's wait with an unknown outcome, and the run opens with its reads", async (t) => {
  const { page, cluster } = await openStage(t, "?servers=5&seed=4&paused");
  await cluster.button("Send a command").click();
  await cluster.button("Read").click();
  await page.reload();
  await soon(clients(page), ["c1", "set x 1", "outcome unknown", "c2", "get x", "outcome unknown"]);
  assert.equal(await page.getByRole("textbox", { name: "Command" }).getAttribute("placeholder"), "set x 2");
});

test("New run can make reads unsafe, and the bar keeps its size with two faults", async (t) => {
  const { page, cluster } = await openStage(t, `${LED}&paused`);
  await cluster.button("Partition the network").click();
  await cluster.button("Crash the leader").click();
  await soon(async () => (await page.locator(".action-bar button").allInnerTexts()).join(), /^Send a command,Read,Crash the leader,Restart S\d,Heal the network$/);
  assert.ok((await counts(page)).controls <= 18);

  await cluster.button("New run").click();
  await page.getByRole("checkbox", { name: /^Unsafe reads/ }).check();
  await cluster.button("Start").click();
  await page.locator(".stage-note", { hasText: "Unsafe reads" }).waitFor();
  await cluster.button("Read").click();
  await advanceUntil(page.locator(".sender.done", { hasText: "found nothing" }));
});

test("after a crash, a client shows its timer and its wait, and screen readers get the sentences", async (t) => {
  const { page, cluster } = await openStage(t, after('raftglass\nelect S1\nask c1 "set x 1"\nask c3 "get x"\nwait 300ms'));
  await cluster.button("Crash the leader").click();
  await cluster.button("Send a command").click();
  await cluster.play();
  await advanceUntil(page.locator(".client-token .client-timer"));
  await advanceUntil(page.locator(".narration", { hasText: "c1 timed out at S1, and tries again." }));
  assert.equal(await page.getByRole("log").textContent(), "c1 timed out at S1, and tries again.");
  await advanceUntil(page.locator(".sender.done", { hasText: /done · 4\d\d ms/ }));
  assert.equal(await page.locator(".tl-band.led + .tl-band title").textContent(), "Unavailable: no leader can commit");
});

test("going back clears a refusal, and marks no change", async (t) => {
  const { page, cluster } = await openStage(t, after("raftglass\nelect S1\nwait 99ms\nelect S3\nwait 99ms"));
  await cluster.inspect("S2");
  await cluster.send("set x");
  await soon(() => cluster.answer(), /Not proposed/);
  await page.locator(".tl-strip").press("Home");
  await soon(() => cluster.answer(), "");
  assert.equal(await page.locator(".stage-card .changed").count(), 0);
});
