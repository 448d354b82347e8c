// The introduction of a first visit: an election, a command, a crash, a read, a reload, and what is left to try.

import assert from "node:assert/strict";
import { test } from "node:test";
import { rendered, settled } from "../harness/activity.mjs";
import { violations } from "../harness/axe.mjs";
import { leaderOf, storage } from "../harness/cluster.mjs";
import { STEP_MS, advance, advanceUntil } from "../harness/frames.mjs";
import { openHost } from "../harness/host.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { arcOffsets } from "../harness/timers.mjs";

/** The options for a test that opens the article, whose figures are frames. */
const ARTICLE = { policy: { "frame-src": "'self'" } };

const introduction = (page) => page.getByRole("region", { name: "Introduction" });
const next = (page) => introduction(page).locator("button.main").last();

/** Advances past the 700 ms after a new sentence in which the page ignores a button press. */
const read = (page) => advance(page, 6 * STEP_MS);

/** Waits for another sentence than `before`, and returns it. */
async function sentence(page, before) {
  const said = introduction(page).locator(".says", { hasNotText: before });
  return (await said.innerText()).trim();
}

/** Waits until the controls are there, and the run goes on. */
async function free(page, cluster) {
  await introduction(page).waitFor({ state: "detached" });
  await cluster.until(({ playing }) => playing, "the run to go on");
  await page.getByRole("textbox", { name: "Command" }).waitFor();
}

/** Presses *Next* until a sentence comes that fits, and returns all of them. */
async function until(page, fits, said = []) {
  said.push(await sentence(page, said.at(-1) ?? "nothing yet"));
  while (!fits.test(said.at(-1))) {
    assert.ok(said.length < 14, said.join("\n"));
    await read(page);
    await next(page).click();
    await rendered(page);
    const there = introduction(page).locator(".says", { hasNotText: said.at(-1) });
    // If the next event is still to come, a second press skips the wait for it.
    if (!(await there.isVisible())) await next(page).click();
    said.push(await sentence(page, said.at(-1)));
  }
  return said;
}

/** Answers the question, and waits for the next sentence. */
async function answer(page, name) {
  await read(page);
  await introduction(page).getByRole("button", { name }).click();
  await advanceUntil(introduction(page).locator(".says", { hasText: "Is the value lost" }), { state: "detached" });
}

test("Next leads to a question that the run answers, and then to the stage with its actions", async (t) => {
  const { page, cluster } = await openCluster(t);
  await page.getByRole("heading", { name: "How do servers agree, even when some crash?" }).waitFor();
  assert.equal(leaderOf(await cluster.view()), undefined);
  assert.deepEqual(await violations(page), []);
  for (const hidden of [".side", ".strip", ".transport", ".command"]) {
    assert.equal(await page.locator(hidden).first().isVisible(), false, hidden);
  }
  const ring = await page.locator(".ring").boundingBox();
  const said = await until(page, /Is the value lost/);
  const leader = leaderOf(await cluster.view());
  assert.match(said.join("\n"), new RegExp(`A majority voted for ${leader.id}, so`));
  assert.equal(leader.commitIndex, 2);
  await advanceUntil(page.locator(".sender.done"));
  await answer(page, "Yes");
  const answers = await until(page, /still reads 5/);
  const second = leaderOf(await cluster.view());
  assert.notEqual(second.id, leader.id);
  assert.match(answers.at(-2), new RegExp(`^${second.id} is the new leader`));
  assert.match(answers.at(-3), /^You said it is lost\. S\d has crashed, but the others still have x/);
  assert.match(answers.at(-1), /^The client still reads 5/);
  assert.match(await page.locator(".sender.done .client-outcome").last().textContent(), /^read 5 · \d+ ms$/);
  assert.equal(await introduction(page).getByText("8 of 11").count(), 1);
  assert.equal((await page.locator(".ring").boundingBox()).height, ring.height, "the ring has another size");
  await until(page, /localStorage.*reload this page/);
  await Promise.all([page.waitForEvent("load"), cluster.button("Reload this page").click()]);
  await introduction(page).getByText("Power cut").waitFor();
  await advance(page, 4_000, 100);
  await page.reload();
  await introduction(page).getByText("Power cut").waitFor();
  await advance(page, 15_000, 100);
  assert.match(await sentence(page, "nothing yet"), /^x is 5 again/);
  assert.deepEqual(await cluster.states(), Array(5).fill("x=5"));
  await introduction(page).getByRole("button", { name: "Try it yourself" }).click();
  await free(page, cluster);
  const { x, y, width } = await page.locator(".ring").boundingBox();
  assert.deepEqual([x, y, width], [ring.x, ring.y, ring.width], "the bar takes room only below the ring");
  await advanceUntil(page.getByText("Click a server, or draw a dividing line"));
  await cluster.button("Partition the network").click();
  await cluster.until(({ servers }) => servers.filter(({ role }) => role === "leader").length === 2, "a second leader");
});

test("it moves from the first second on, goes on by itself up to each choice, and can be paused", async (t) => {
  const { page, cluster } = await openCluster(t, { before: (page) => page.clock.install() });
  const arcs = async () => (await arcOffsets(page)).join();
  const before = await arcs();
  await page.clock.runFor(1_000);
  assert.notEqual(await arcs(), before);
  await page.clock.runFor(2_000);
  assert.ok((await cluster.view()).messages.some(({ kind }) => kind === "RequestVote"), "nobody asks for votes after three seconds");
  await page.getByRole("button", { name: "Pause" }).click();
  const first = await sentence(page, "nothing yet");
  await page.clock.runFor(60_000);
  assert.equal(await sentence(page, "nothing yet"), first);
  await page.getByRole("button", { name: "Play" }).click();
  const waitsAt = async (step) => {
    for (let seconds = 0; !step.test(await sentence(page, "nothing yet")); seconds += 5) {
      assert.ok(seconds < 45, `${step} does not come`);
      await page.clock.runFor(5_000);
    }
    await page.clock.runFor(30_000);
    assert.match(await sentence(page, "nothing yet"), step);
  };
  await waitsAt(/Be a client/);
  await cluster.button("Set x to 5").click();
  await waitsAt(/Is the value lost/);
  const { servers } = await cluster.view();
  assert.ok(servers.filter(({ commitIndex }) => commitIndex >= 2).length >= 1, JSON.stringify(servers));
});

test("Back shows a moment again, keys lead through, and Escape ends it", async (t) => {
  const { page, cluster } = await openCluster(t);
  await until(page, /ran out first/);
  const { timeUs } = await cluster.view();
  await until(page, /copies it/);
  const says = (text) => introduction(page).locator(".says", { hasText: text });
  const shown = (text) => advanceUntil(says(text));
  // Going back needs no time, and a clock that advanced meanwhile would move the run away from the earlier moment.
  await page.keyboard.press("ArrowLeft");
  await says("Be a client").waitFor();
  await page.keyboard.press("ArrowLeft");
  await says("ran out first").waitFor();
  await cluster.until((view) => view.timeUs < timeUs + 5_000, "the run to return to the election");
  // From there it goes on as it went.
  await page.keyboard.press("Enter");
  await shown("Be a client");
  await read(page);
  await page.keyboard.press("Space");
  await shown("copies it");
  await page.locator('[data-server="S2"]').click();
  await page.keyboard.press("Escape");
  await free(page, cluster);
});

test("after Back to the question, the leader runs until the reader answers again", async (t) => {
  const { page, cluster } = await openCluster(t);
  await until(page, /Is the value lost/);
  await answer(page, "No");
  await introduction(page).getByText("has crashed").waitFor();
  await page.keyboard.press("ArrowLeft");
  await introduction(page).getByText("crashes next").waitFor();
  await advance(page, 8_000);
  assert.ok((await cluster.view()).servers.every(({ role }) => role !== "stopped"));
  await answer(page, "No");
  await introduction(page).getByText("has crashed").waitFor();
});

test("each part appears with the sentence that names it, and the tally is at the entry", async (t) => {
  const { page } = await openCluster(t);
  const parts = {
    term: ".server-term",
    leader: ".leader .server-state",
    client: ".sender",
    entry: ".log-row .entry",
    count: ".reason-words",
    unexplained: ".marks, .commit-mark, .applied-mark",
  };
  const shown = async () => {
    const counts = await Promise.all(Object.values(parts).map((part) => page.locator(part).filter({ visible: true }).count()));
    return Object.keys(parts).filter((_, index) => counts[index] > 0).join(" ");
  };
  const steps = [
    [/keep one value/, ""],
    [/ran out first.*term 1/, "term"],
    [/Be a client/, "term leader"],
    [/copies it/, "term leader client entry count"],
    [/Is the value lost/, "term leader client entry count"],
  ];
  for (const [index, [says, expected]] of steps.entries()) {
    await until(page, says);
    assert.equal(await introduction(page).locator(".lesson-place > span").innerText(), `${index + 1} of 11`);
    assert.equal(await shown(), expected, `${says}`);
  }
  assert.match(await page.locator(".reason-words b").textContent(), /^Entry 2 is committed$/);
  assert.ok((await page.locator(".dots .got").count()) >= 3);
  const centre = async (locator) => locator.boundingBox().then(({ x, width }) => x + width / 2);
  const offset = (await centre(page.locator(".counted"))) - (await centre(page.locator("#entry-S1-2 rect")));
  assert.ok(Math.abs(offset) < 4, `the count is ${offset} px beside its entry`);
});

for (const input of ["keyboard", "touch"]) {
  test(`the question waits for an answer by ${input}, and the end leads to lesson 1`, async (t) => {
    const touch = input === "touch";
    const { page, cluster } = await openCluster(t, { context: touch ? { viewport: { width: 390, height: 844 }, hasTouch: true } : {} });
    const says = (text) => introduction(page).locator(".says", { hasText: text });
    const goOn = async (key = "Enter") => {
      await read(page);
      await (touch ? page.locator(".stage").tap({ position: { x: 380, y: 10 } }) : page.keyboard.press(key));
      await rendered(page);
    };
    const goOnTo = async (text) => {
      for (let presses = 0; !(await says(text).isVisible()); presses += 1) {
        assert.ok(presses < 20, `no step says ${text}`);
        await goOn();
      }
    };
    // These steps wait for their button or a key. A tap on the ring does not send the request.
    const act = async (text, name) => {
      await goOnTo(text);
      if (touch) await goOn();
      await advance(page, 20_000, 100);
      assert.equal(await says(text).count(), 1);
      await (touch ? introduction(page).getByRole("button", { name }).tap() : page.keyboard.press("Enter"));
      await advanceUntil(says(text), { state: "detached" });
    };
    await act("Be a client", "Set x to 5");
    await goOnTo("Is the value lost");
    for (const key of ["Enter", "Space", "ArrowRight", "3"]) await goOn(key);
    await advance(page, 20_000, 100);
    assert.equal(await says("Is the value lost").count(), 1);
    assert.deepEqual(await violations(page), []);
    await (touch ? introduction(page).getByRole("button", { name: "No", exact: true }).tap() : page.keyboard.press("2"));
    await advanceUntil(introduction(page).getByText("6 of 11"));
    assert.equal(await says("You are right").count(), 1);
    await act("Ask it", "Read x");
    await act("still reads 5", "Next");
    await (touch ? cluster.button("Next").tap() : cluster.button("Next").press("Enter"));
    await advanceUntil(says("Power cut"));
    await goOnTo("x is 5 again");
    await advance(page, 20_000, 100);
    assert.deepEqual(await violations(page), []);
    await (touch ? next(page).tap() : page.keyboard.press("Enter"));
    await advanceUntil(page.locator(".lesson-card"));
  });
}

test("Skip shows the whole page at once, and who comes again is not introduced again", async (t) => {
  const { page, cluster } = await openCluster(t);
  await page.getByRole("button", { name: "Skip" }).click();
  await free(page, cluster);
  await page.reload();
  await cluster.drawn();
  assert.equal(await introduction(page).count(), 0);
  for (const word of ["tour", "help", "first things to try"]) {
    await page.keyboard.press("Control+k");
    await page.getByRole("combobox", { name: "Question or command" }).fill(word);
    await page.getByRole("option", { name: "Show the introduction again" }).waitFor();
    await page.keyboard.press("Escape");
    await page.getByRole("dialog").waitFor({ state: "detached" });
  }
  await page.keyboard.press("?");
  await page.getByRole("dialog").getByRole("button", { name: "Show the introduction again" }).click();
  await sentence(page, "nothing yet");
});

test("a later visit continues an unfinished introduction, unless its URL asks for something else", async (t) => {
  const { page, cluster, url } = await openCluster(t);
  const visitAgain = async (query = "") => {
    await page.goto("about:blank");
    await page.goto(url + query);
    await cluster.drawn();
  };
  await until(page, /ran out first/);
  for (let visits = 0; visits < 2; visits += 1) {
    await visitAgain();
    await introduction(page).getByText("2 of 11").waitFor();
  }
  await until(page, /Is the value lost/);
  assert.equal(leaderOf(await cluster.view()).term, 1, "the visits have restarted no server");
  for (const query of ["?learn", ""]) {
    await visitAgain(query);
    await rendered(page);
    assert.equal(await introduction(page).count(), 0);
  }
});

test("a click on Back or Next moves by one step", async (t) => {
  const { page, cluster } = await openCluster(t);
  const stays = async (step, ms = 20_000) => {
    await introduction(page).getByText(`${step} of 11`).waitFor();
    await advance(page, ms, 100);
    assert.equal(await introduction(page).locator(".lesson-place > span").innerText(), `${step} of 11`);
  };
  const press = async (name) => {
    await read(page);
    await cluster.button(name).click();
  };
  await press("Next");
  await stays(2, 5_000);
  await press("Back");
  await stays(1, 5_000);
  await until(page, /copies it/);
  await press("Back");
  await stays(3);
  await until(page, /reload this page/);
  await press("Next");
  await introduction(page).getByText("10 of 11").waitFor();
  await press("Back");
  await stays(9);
});

test("the disks show term and vote once a sentence names them", async (t) => {
  const { page, cluster } = await openCluster(t);
  const mentions = async () => (await page.locator(".logs").innerText()).includes("vote");
  for (const step of [/copies it/, /Is the value lost/, /Ask it/, /still reads 5/]) {
    await until(page, step);
    assert.equal(await mentions(), false, `${step}`);
  }
  await until(page, /term, vote and log/);
  assert.equal(await page.locator(".log-name :is(.disk-term, .disk-vote):visible").count(), 10);
  await cluster.button("Back").click();
  await soon(mentions, false);
});

test("a reload at any step continues there, with the same cluster, the answer and Back", async (t) => {
  const { page, cluster } = await openCluster(t);
  const screen = async () => {
    await rendered(page);
    const { timeUs, servers } = await cluster.view();
    return { text: await introduction(page).innerText(), timeUs, servers };
  };
  const reloadInPlace = async () => {
    await settled(page);
    const before = await screen();
    await page.reload();
    await cluster.drawn();
    await soon(screen, before);
  };
  for (const step of [/keep one value/, /ran out first/, /Be a client/, /copies it/, /Is the value lost/]) {
    await until(page, step);
    await reloadInPlace();
  }
  await answer(page, "Yes");
  for (const step of [/You said it is lost/, /Ask it/, /still reads 5/]) {
    await until(page, step);
    await reloadInPlace();
  }
  await cluster.button("Back").click();
  await introduction(page).getByText("7 of 11").waitFor();
  await reloadInPlace();

  await until(page, /reload this page/);
  await page.reload();
  await introduction(page).getByText("Power cut").waitFor();
  assert.ok(await cluster.button("Back").isEnabled());
  await advanceUntil(introduction(page).getByText("x is 5 again"));
  await reloadInPlace();
  await cluster.button("Try it yourself").click();
  await free(page, cluster);
  assert.deepEqual(Object.keys(await storage(page)).filter((key) => key.endsWith("/branches")), []);
  await page.reload();
  await cluster.drawn();
  assert.equal(await introduction(page).count(), 0);
});

test("a link, an address that asks for a cluster and a frame show it at once", async (t) => {
  const { page, cluster, url } = await openCluster(t, { query: "?servers=3" });
  assert.equal(await introduction(page).count(), 0);
  await cluster.leader();
  await page.goto(`${url.split("?")[0]}?persist=none&id=x`);
  await cluster.drawn();
  assert.equal(await introduction(page).count(), 0);
  const { frameOf } = await openHost(t, { body: '<div id="plain"><iframe src="./"></iframe></div><raft-glass id="glass" loading="eager"></raft-glass>' });
  for (const place of ["#plain", "#glass"]) {
    const frame = await frameOf(place);
    await frame.locator("[data-server]").first().waitFor();
    assert.equal(await frame.locator(".introduction").count(), 0, place);
  }
});

for (const [name, viewport] of [["a phone", { width: 390, height: 844 }], ["a small window", { width: 800, height: 580 }]]) {
  test(`on ${name} the ring, the sentence, the buttons and the logs are in sight together`, async (t) => {
    const { page } = await openCluster(t, { context: { viewport, reducedMotion: "reduce" } });
    await until(page, /copies it/);
    for (const part of [page.locator(".ring"), page.locator(".sender .plate"), introduction(page).locator(".says"), next(page), page.locator(".logs")]) {
      const { x, y, width, height } = await part.boundingBox();
      assert.ok(x >= 0 && y >= 0 && x + width <= viewport.width && y + height <= viewport.height, `${part}: ${x} ${y} ${width} ${height}`);
    }
    assert.deepEqual(await violations(page), []);
    await page.getByRole("button", { name: "Skip" }).click();
    const { y, height } = await page.getByRole("button", { name: "Send a command" }).boundingBox();
    assert.ok(y >= 0 && y + height <= viewport.height, `what to try is at ${y}`);
  });
}

test("the first steps and the last one link to the article, from which the browser's Back returns", async (t) => {
  const { page } = await openCluster(t, { ...ARTICLE, context: { viewport: { width: 390, height: 664 } } });
  const link = introduction(page).getByRole("link", { name: "Article: Raft in ten minutes" });
  for (const [step, links] of [[/keep one value/, 1], [/Be a client/, 1], [/copies it/, 0], [/reload this page/, 0]]) {
    await until(page, step);
    assert.equal(await link.count(), links, `${step}`);
  }
  await page.reload();
  await advanceUntil(introduction(page).getByText("x is 5 again"));
  await link.waitFor();
  assert.equal(await link.getAttribute("href"), "learn/raft/index.html");
  assert.deepEqual(await violations(page), []);
  await link.click();
  await page.getByRole("heading", { name: "Raft in ten minutes" }).waitFor();
  await page.goBack();
  assert.match(await sentence(page, "nothing yet"), /x is 5 again/);
});

test("the first step leads to the article, and the article to the course", async (t) => {
  const { page } = await openCluster(t, ARTICLE);
  await introduction(page).getByRole("link").click();
  await page.getByRole("link", { name: "the course" }).click();
  await page.getByRole("button", { name: "Start the course" }).waitFor();
});

test("without storage, it ends before the reload", async (t) => {
  const before = (page) => page.addInitScript(() => Object.defineProperty(window, "localStorage", { get() { throw new DOMException("", "SecurityError"); } }));
  const { page, cluster } = await openCluster(t, { before });
  await until(page, /still reads 5/);
  await introduction(page).getByText("8 of 8").waitFor();
  await cluster.button("Try it yourself").click();
  await free(page, cluster);
});
