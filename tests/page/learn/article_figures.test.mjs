// The article's single figures: the two majorities, a missed goal, the repair, and the word after several reloads.

import assert from "node:assert/strict";
import { test } from "node:test";
import { PHONE, open, store, visit } from "../harness/article.mjs";
import { violations } from "../harness/axe.mjs";
import { advanceUntil, passing } from "../harness/frames.mjs";
import { layoutFaults } from "../harness/layout.mjs";
import { soon } from "../harness/soon.mjs";

const labels = (page) => page.locator("#two-majorities .sides").allTextContents();
const EXAMPLE = ["blue", "blue", "in both", "green", "green"];

for (const [input, press] of [["touch", (button) => button.tap()], ["keyboard", (button) => button.press("Space")]]) {
  test(`two majorities cannot be kept apart, by ${input}`, async (t) => {
    const { page } = await open(t, "index.html#overlap", { context: { ...PHONE, hasTouch: true } });
    const figure = page.locator("#two-majorities");
    async function pick(...names) {
      for (const name of names) await press(figure.getByRole("button", { name }));
      return figure.getByRole("status").textContent();
    }
    assert.match(await pick("S2", "S2", "S1", "S3", "S4"), /green/);
    assert.match(await pick("S2", "S5"), /only blue servers are left/);
    assert.match(await pick("S3"), /both majorities: S3\./);
    assert.match(await pick("S1"), /both majorities: S1\./);
    assert.deepEqual(await labels(page), ["in both", "green", "blue", "blue", "green"]);
    assert.deepEqual(await violations(page, "#two-majorities"), []);
    assert.match(await pick("Start again", "S1", "S2", "S3", "S2", "S3", "S4"), /S2 and S3\./);
    assert.equal(await figure.locator(".shared").count(), 2);
  });
}

test("the two majorities are a still without JavaScript and in print", async (t) => {
  const { page: plain } = await open(t, "index.html", { context: { javaScriptEnabled: false } });
  assert.deepEqual(await labels(plain), EXAMPLE);
  assert.equal(await plain.locator("#two-majorities").getByRole("button").count(), 0);

  const { page } = await open(t, "index.html#overlap");
  await page.getByRole("button", { name: "S5" }).click();
  for (const [event, expected, openRules] of [["beforeprint", EXAMPLE, 6], ["afterprint", ["", "", "", "", "blue"], 0]]) {
    await page.evaluate((event) => dispatchEvent(new Event(event)), event);
    assert.deepEqual(await labels(page), expected);
    assert.equal(await page.locator("details[open]").count(), openRules);
  }
});

test("a missed goal offers a restart, and the other goal still ticks", async (t) => {
  const { page } = await open(t, "index.html#who-may-win", { context: PHONE });
  const frame = await visit(page.locator("#who-may-win > figure"));
  const start = frame.locator(".outcome", { hasText: "both majorities" });
  await advanceUntil(start);
  await frame.getByRole("button", { name: "Nominate S2" }).click();
  await advanceUntil(frame.locator(".reached", { hasText: "Elect S2" }));
  assert.match(await frame.locator(".figure-goals li").first().innerText(), /^First nominate.*no longer be reached/s);
  await frame.locator(".figure-goals").getByRole("button", { name: "Start again" }).click();
  await advanceUntil(start);
  await frame.getByRole("button", { name: "Nominate S3" }).click();
  await advanceUntil(frame.locator(".reached", { hasText: "First nominate" }));
});

test("before the repair, the losing entry shows its term, but not its fate", async (t) => {
  const { page } = await open(t, "index.html#partition", { context: PHONE });
  const frame = await visit(page.locator("#partition > figure"));
  for (const [sentence, name] of [["S1", "Split"], ["still leads", "old leader"], ["commit x=2", "latest leader"]]) {
    await advanceUntil(frame.locator(".outcome", { hasText: sentence }));
    await frame.getByRole("button", { name }).click();
  }
  await advanceUntil(frame.locator(".outcome", { hasText: "is committed" }));
  const entries = frame.locator("[data-log=S1] .entry");
  assert.deepEqual(await entries.last().locator("text").allTextContents(), ["T1", "x=2"]);
  const outline = (entry) => entry.locator("rect").evaluate((box) => getComputedStyle(box).stroke);
  assert.equal(await outline(entries.last()), await outline(entries.first()));
  assert.equal(await frame.locator(".conflict-mark:visible").count(), 0);
});

test("on a laptop, the first client's card is centred below its server", async (t) => {
  const { page } = await open(t, "index.html", { context: { viewport: { width: 1440, height: 900 } } });
  const frame = await visit(page.locator("main > figure"));
  await store(page, "zebra");
  await advanceUntil(frame.locator(".sender"));
  const card = await frame.locator(".sender").boundingBox();
  const server = await frame.locator(".stage [data-server=S1]").boundingBox();
  assert.ok(Math.abs(card.x + card.width / 2 - server.x - server.width / 2) < 8);
});

test("the word stays in sight in the logs after several reloads", async (t) => {
  const { page } = await open(t, "index.html", { context: PHONE });
  await store(page, "banana");
  for (let reload = 0; reload < 4; reload++) {
    await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Reload this page" }).click()]);
    const frame = await visit(page.locator("#disk > figure"));
    await soon(() => frame.locator(".stored", { hasText: "banana" }).count(), 3, passing(page));
    const words = frame.locator(".logs .entry-command", { hasText: "banana" });
    assert.equal(await words.count(), 3);
    const word = await words.first().boundingBox();
    const logs = await frame.locator(".log-scroller").boundingBox();
    assert.ok(word.x >= logs.x && word.x + word.width <= logs.x + logs.width);
  }
});

test("Pull the plug has the ground of the other figures, and fits on a phone with its button and task", async (t) => {
  const { page } = await open(t, "index.html", { context: PHONE });
  const ground = async (section) => {
    const frame = await visit(page.locator(`${section} > figure`));
    return frame.locator("main").evaluate((main) => getComputedStyle(main).backgroundColor);
  };
  const other = await ground("#fsync");
  await soon(() => ground("#disk"), other);
  const { y, height } = await page.locator("#disk > figure").boundingBox();
  assert.ok(y >= 0 && y + height <= PHONE.viewport.height, `from ${y}, ${height} px high`);
  await page.locator("#disk figcaption").getByText("Cut the power").waitFor();
  assert.deepEqual(await layoutFaults(await visit(page.locator("#disk > figure"))), []);
});

test("Pull the plug uses only words of the article, and shows a word with a space on the disks", async (t) => {
  const { page } = await open(t, "index.html");
  const watch = async (word, until) => {
    const frame = await visit(page.locator("#disk > figure"));
    const isDone = async () => {
      const text = await frame.locator("main").innerText();
      assert.doesNotMatch(text, /[a-z]Index|lastApplied|localStorage|Figure 2|§/);
      return until.test(text);
    };
    await soon(isDone, true, passing(page));
    await soon(() => frame.locator(".logs .entry-command", { hasText: `x=${word}` }).count(), 3);
  };
  await watch("hello", /is committed/);
  await store(page, "a b");
  await watch("a b", /is committed|commits/);
  await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Reload this page" }).click()]);
  await watch("a b", /again on S1, S2 and S3/);
});

for (const file of ["index.html", "zh.html"]) {
  test(`the ending of ${file} leads to Write Raft and names the lab`, async (t) => {
    const { page } = await open(t, file);
    assert.match(await page.locator("footer").innerText(), /raftglass lab/);
    await page.locator("footer a[href*=write]").click();
    await page.locator(".workbench").waitFor();
  });
}
