// What is wrong in a course page is told at once: to its reader, to the page, and to whoever calls.

import assert from "node:assert/strict";
import { test } from "node:test";
import { openHost } from "../harness/host.mjs";
import { soon } from "../harness/soon.mjs";

/** Notes what elements tell. */
const LISTENING = `globalThis.told = [];
for (const name of ["ready", "error"]) {
  document.addEventListener("raft-" + name, ({ target, detail }) => told.push({ id: target.id, name, ...detail }));
}`;

/** A host page with these elements, each as `[id, attributes, inside]`. */
function openWith(t, elements) {
  const element = ([id, attributes = "", inside = ""]) => `<raft-glass id="${id}" loading="eager" paused ${attributes}>${inside}</raft-glass>`;
  // A file that is missing is an error on the console.
  return openHost(t, { body: elements.map(element).join(""), script: LISTENING, troublesExpected: true });
}

/** What has become of a call: its result, or the error. */
const call = (page, id, method, ...values) =>
  page.locator(`#${id}`).evaluate((glass, [method, values]) => glass[method](...values).then((result) => ({ result }), ({ message, line, column }) => ({ message, line, column })), [method, values]);

test("an element whose script has mistakes, or is missing, says so and can be given another", async (t) => {
  const { page, frameOf } = await openWith(t, [
    ["word", "", "<pre>raftglass servers=3\nelect S1\ncrush S1\npropose S1</pre>"],
    ["servers", "", "<pre>raftglass servers=99\nelect S1</pre>"],
    ["missing", `script-url="no-such-file.raft"`],
  ]);
  const word = await call(page, "word", "state");
  assert.deepEqual([word.line, word.column], [3, 1]);
  assert.match(word.message, /state: Line 3, column 1: .*crush.*crash/);
  assert.equal((await call(page, "servers", "play")).line, 1);
  assert.match((await call(page, "missing", "run", "crash S1")).message, /no-such-file\.raft could not be loaded/);
  const told = await page.evaluate(() => globalThis.told);
  assert.deepEqual(told.map(({ id, name, line }) => [id, name, line]).sort(), [["missing", "error", undefined], ["servers", "error", 1], ["word", "error", 3]]);

  // All of it can be read.
  for (const [id, count] of [["word", 2], ["servers", 1], ["missing", 1]]) {
    const frame = await frameOf(`#${id}`);
    const items = frame.locator("main li");
    await soon(() => items.count(), count);
    const hidden = await items.evaluateAll((items) => items.filter((item) => {
      const { top, left, bottom, right } = item.getBoundingClientRect();
      const at = (y) => item.contains(document.elementFromPoint((left + right) / 2, y));
      return !at(top + 4) || !at(bottom - 4);
    }).length);
    assert.equal(hidden, 0, `${id}: a mistake is cut off`);
  }

  // The frame still hears: another script mends it, another mistake is told.
  const wrong = await call(page, "word", "reset", "raftglass servers=3\nelect");
  assert.equal(wrong.line, 2);
  const { result } = await call(page, "word", "reset", "raftglass servers=3 seed=4\nelect S1");
  assert.deepEqual([result.servers, result.seed], [3, 4]);
  assert.equal((await call(page, "word", "state")).result.servers.length, 3);
  // And so do other attributes.
  await page.locator("#missing").evaluate((glass) => glass.removeAttribute("script-url"));
  assert.equal((await call(page, "missing", "state")).result.servers.length, 5);
});

test("what is wrong beside a run that opens is told, and the run answers", async (t) => {
  const { page } = await openWith(t, [["number", `servers="99" seed="7"`], ["link", `run="1.abcdef"`]]);
  assert.equal((await call(page, "number", "state")).result.seed, 7);
  assert.equal((await call(page, "link", "state")).result.servers.length, 5);
  const troubles = () => page.evaluate(() => globalThis.told.filter(({ name }) => name === "error").map(({ id, message }) => `${id} ${message}`).sort());
  await page.waitForFunction(() => globalThis.told.filter(({ name }) => name === "error").length >= 2);
  const [link, number, ...more] = await troubles();
  assert.match(link, /^link .*link/);
  assert.match(number, /^number .*servers=99/);
  assert.deepEqual(more, []);
  // An attribute that takes effect at once.
  await page.locator("#number").evaluate((glass) => glass.setAttribute("speed", "fast"));
  await page.waitForFunction(() => globalThis.told.some(({ message }) => /speed=fast/.test(message)));
  assert.equal((await call(page, "number", "state")).result.seed, 7);
});

test("calls say when the later part of the page cannot be fetched, and work as soon as it can", async (t) => {
  const { page, frameOf } = await openHost(t, {
    body: `<raft-glass id="one" loading="click" paused seed="3"></raft-glass>`, script: LISTENING, troublesExpected: true,
  });
  await page.route(/split_stage/, (route) => route.fulfill({ status: 503 }));
  assert.match((await call(page, "one", "state")).message, /could not be loaded/);
  await page.unroute(/split_stage/);
  // It was ready once before, for who only looks.
  await page.evaluate(() => void (globalThis.told.length = 0));
  const frame = await frameOf("#one");
  await frame.getByRole("button", { name: /^S2: / }).click();
  await page.waitForFunction(() => globalThis.told.some(({ name }) => name === "ready"));
  assert.equal((await call(page, "one", "state")).result.seed, 3);
});

test("the next call fetches again what could not be fetched, and what was refused is not done", async (t) => {
  const { page } = await openHost(t, {
    body: `<raft-glass id="still" loading="click" paused seed="3"></raft-glass><raft-glass id="plays" loading="click" seed="4"></raft-glass>`,
    script: LISTENING, troublesExpected: true,
  });
  for (const [id, seed] of [["still", 3], ["plays", 4]]) {
    await page.route(/split_stage/, (route) => route.fulfill({ status: 503 }));
    assert.match((await call(page, id, "run", "crash S1")).message, /could not be loaded/);
    await page.unroute(/split_stage/);
    const { result } = await call(page, id, "state");
    assert.equal(result.seed, seed);
    assert.notEqual(result.servers[0].role, "stopped");
  }
});

test("an id that cannot name a saved run is reported, but only if the run is to be saved", async (t) => {
  const { page } = await openWith(t, [["Fig_3", `persist="named"`], ["Fig_4", `persist="none"`], ["Fig_5"]]);
  for (const id of ["Fig_3", "Fig_4", "Fig_5"]) await call(page, id, "state");
  const errors = await page.evaluate(() => globalThis.told.filter(({ name }) => name === "error").map(({ id, message }) => `${id} ${message}`));
  assert.match(errors.join("\n"), /^Fig_3 .*id=Fig_3.*a–z, 0–9 and -/m);
  assert.deepEqual(errors.filter((error) => !error.startsWith("Fig_3")), []);
});
