// Keys: the same on every keyboard, the fields' own where somebody types, and nobody else's events.

import assert from "node:assert/strict";
import { test } from "node:test";
import { leaderOf } from "../harness/cluster.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { keyboard } from "../harness/keys.mjs";
import { openCluster, openPlaces } from "../harness/open.mjs";
import { restOften } from "../harness/rests.mjs";
import { soon } from "../harness/soon.mjs";

const FAST = { query: "?speed=10&seed=33" };
const line = (page) => page.getByRole("textbox", { name: "Command" });
const requests = (page) => page.locator(".client-command").allTextContents();
const unfocus = (page) => page.evaluate(() => document.activeElement.blur());
const focused = (page) => page.evaluate(() => document.activeElement.getAttribute("aria-label") ?? document.activeElement.textContent.trim());

/** A page with a leader, which stands still. */
async function openStill(t, options = FAST) {
  const opened = await openCluster(t, options);
  await opened.cluster.leader();
  await opened.cluster.stop();
  return { ...opened, press: await keyboard(opened.page) };
}

test("letters, digits and signs do the same on every keyboard", async (t) => {
  const { page, cluster, press } = await openStill(t);
  await cluster.play();
  for (const value of [5, 6]) await cluster.commit(`set x ${value}`);
  await cluster.stop();
  let { playing } = await cluster.view();
  for (const [name, key] of [["Caps Lock", "K"], ["Russian", "л"], ["Greek", "κ"], ["Hebrew", "ל"], ["Korean", "ㅏ"]]) {
    await press({ key, code: "KeyK" });
    playing = !playing;
    await cluster.until((view) => view.playing === playing, `play or pause with ${name}`);
  }
  await cluster.stop();
  // A French keyboard types digits with Shift.
  await press({ key: "é", code: "Digit2" });
  await cluster.inspected("S2").waitFor();
  await press({ key: "3", code: "Digit3", shift: true });
  await cluster.inspected("S3").waitFor();
  await press({ key: "я", code: "KeyZ", control: true });
  await press({ key: "л", code: "KeyK", control: true });
  await page.getByRole("combobox", { name: "Question or command" }).waitFor();
  await page.keyboard.press("Escape");
  // Square brackets: with AltGr, of which browsers tell nothing, and with Option; by their place; and a second way.
  const head = (await cluster.view()).timeUs;
  for (const [back, onward] of [
    [{ key: "[", code: "BracketLeft" }, { key: "]", code: "BracketRight" }],
    [{ key: "[", code: "Digit8" }, { key: "]", code: "Digit9" }],
    [{ key: "[", code: "Digit5", alt: true }, { key: "]", code: "Digit6", alt: true }],
    [{ key: "х", code: "BracketLeft" }, { key: "ъ", code: "BracketRight" }],
    [{ key: "j", code: "KeyJ" }, { key: "l", code: "KeyL" }],
  ]) {
    await press(back);
    const { timeUs } = await cluster.until((view) => view.timeUs < head, `${back.key} to go back`);
    await press(back);
    await cluster.until((view) => view.timeUs < timeUs, `${back.key} to go back further`);
    await press(onward);
    await cluster.until((view) => view.timeUs === timeUs, `${onward.key} to go on`);
    await page.getByRole("button", { name: "Back to now" }).click();
    await cluster.until((view) => view.timeUs === head, "the present");
  }
});

test("keys with Alt and AltGr that type something else are not the page's", async (t) => {
  const { cluster, press } = await openStill(t);
  await press({ key: "2", code: "Digit2" });
  await cluster.inspected("S2").waitFor();
  const { digest } = await cluster.view();
  for (const key of ["c", "ç", "↓", "©"]) await press({ key, code: "KeyC", alt: true });
  await press({ key: "[", code: "BracketLeft", alt: true });
  assert.equal((await cluster.view()).digest, digest);
});

test("a field keeps all keys that are pressed in it", async (t) => {
  const { page, cluster, press } = await openStill(t, { ...FAST, panels: true });
  await cluster.propose("set x 5");
  await cluster.inspect("S2");
  const inspector = page.getByRole("region", { name: "Inspector" });
  await inspector.getByText("More", { exact: true }).click();
  const { digest, timeUs } = await cluster.view();
  const tab = (name) => page.locator(".tabs").getByRole("button", { name, exact: true }).click();
  const fields = [
    ["the command line", () => line(page)],
    ["an index of the logs", () => page.locator(".log-jump")],
    ["a timer's time", () => inspector.getByRole("spinbutton").first()],
    ["a key to read", () => inspector.getByRole("textbox").first()],
    ["a search", () => tab("Events").then(() => page.getByRole("searchbox"))],
    ["a dial's number", () => tab("Network").then(() => page.getByRole("spinbutton").first())],
    ["chaos' seed", () => page.locator(".seed input")],
    ["a script", () => tab("Script").then(() => page.locator(".views").getByRole("button", { name: "Script", exact: true }).click()).then(() => page.getByRole("textbox", { name: "Script" }))],
  ];
  for (const [name, find] of fields) {
    const field = await find();
    await field.focus();
    for (const key of ["b", ".", "c", " ", "k", "1", "Backspace", "[", "ArrowLeft", "ArrowRight", "Control+z", "Control+Shift+z", "Control+y"]) {
      await page.keyboard.press(key);
    }
    await press({ key: "с", code: "KeyC" });
    const view = await cluster.view();
    assert.deepEqual([view.digest, view.timeUs, view.playing], [digest, timeUs, false], `typed into ${name}`);
    assert.ok(await field.evaluate((field) => field === document.activeElement), `${name} has lost the focus`);
  }
  // Escape leads out, and the page's keys are there again.
  await line(page).focus();
  await page.keyboard.press("Escape");
  await page.keyboard.press("k");
  await cluster.until((view) => view.playing, "playing");
});

test("presenter mode leaves fields their keys, too", async (t) => {
  const { page, cluster } = await openStill(t, { query: "?speed=10&seed=33&present" });
  const { timeUs } = await cluster.view();
  await page.evaluate(() => {
    const field = document.querySelector(".page").appendChild(document.createElement("input"));
    Object.assign(field, { type: "search", id: "typed" }).focus();
  });
  await page.keyboard.type("b.b");
  await page.keyboard.press("Backspace");
  assert.equal(await page.locator("#typed").inputValue(), "b.");
  assert.equal(await page.locator(".blank").count(), 0);
  assert.equal((await cluster.view()).timeUs, timeUs);
});

test("what is typed into a search stays as it was typed", async (t) => {
  const { page } = await openStill(t, { ...FAST, panels: true });
  await page.locator(".tabs").getByRole("button", { name: "Events", exact: true }).click();
  const search = page.getByRole("searchbox");
  await search.focus();
  await page.keyboard.type("S2 VOES");
  for (let times = 0; times < 2; times += 1) await page.keyboard.press("ArrowLeft");
  await page.keyboard.type("T");
  const typed = () => search.evaluate((field) => [field.value, field.selectionStart]);
  await soon(typed, ["S2 VOTES", 6]);
  await soon(() => page.locator(".events-list").innerText(), /S2 votes/);
  assert.deepEqual(await typed(), ["S2 VOTES", 6]);
});

test("a key that is held down acts once, and steps again and again", async (t) => {
  const { page, cluster, press } = await openStill(t);
  await press({ key: "2", code: "Digit2" });
  await cluster.inspected("S2").waitFor();
  // An even number of presses would leave it as it was.
  await press({ key: "c", code: "KeyC", repeats: 9 });
  await cluster.until((view) => cluster.server(view, "S2").role === "stopped", "S2 to stop");
  assert.equal(cluster.server(await cluster.view(), "S2").role, "stopped");
  await press({ key: " ", code: "Space", repeats: 9 });
  await cluster.until((view) => view.playing, "playing");
  await cluster.leader();
  await cluster.stop();
  await unfocus(page);
  // Enter in the line, and on a button.
  await line(page).fill("set x 5");
  await press({ key: "Enter", code: "Enter", repeats: 9 });
  await cluster.answered(/^set x 5: /);
  assert.deepEqual(await requests(page), ["set x 5"]);
  await page.getByRole("region", { name: "Selection" }).getByRole("button", { name: "Restart S2" }).focus();
  await press({ key: "Enter", code: "Enter", repeats: 9 });
  await cluster.until((view) => cluster.server(view, "S2").role !== "stopped", "S2 to start");
  assert.notEqual(cluster.server(await cluster.view(), "S2").role, "stopped");
  await unfocus(page);
  const once = await stepped(cluster, () => press({ key: ".", code: "Period" }));
  const often = await stepped(cluster, () => press({ key: ".", code: "Period", repeats: 30 }));
  assert.ok(often > once, `${often} µs with the key held, ${once} with one press`);
});

/** By how much time an action goes on. */
async function stepped(cluster, action) {
  const { timeUs } = await cluster.view();
  await action();
  return (await cluster.until((view) => view.timeUs > timeUs, "a step")).timeUs - timeUs;
}

test("events without what they are about are ignored, thousands of them", async (t) => {
  const { page, cluster } = await openCluster(t, FAST);
  await cluster.leader();
  // Browsers and their extensions send such events when they fill in forms.
  await page.evaluate(() => {
    const types = ["keydown", "keyup", "keypress", "input", "change", "pointermove", "pointerup", "pointercancel",
      "mouseover", "mouseout", "contextmenu", "scroll", "dragover", "dragleave", "drop", "paste", "message", "storage", "focus", "blur"];
    const elements = [...document.querySelectorAll("#command, .strip [role=slider], [data-server], .log-scroller, .log-jump, .link-hit, .grip, .stage")];
    for (let times = 0; times < 100; times += 1) {
      for (const type of types) {
        for (const target of [window, ...elements]) target.dispatchEvent(new Event(type, { bubbles: true, cancelable: true }));
      }
      for (const target of elements) {
        const event = new KeyboardEvent("keydown", { bubbles: true });
        Object.defineProperty(event, "key", { value: undefined });
        target.dispatchEvent(event);
      }
    }
  });
  await cluster.commit("set x 5");
});

test("the Enter that ends a word of an input method sends nothing", async (t) => {
  const { page, cluster, press } = await openStill(t, { ...FAST, panels: true });
  const before = await cluster.view();
  // Safari says the word's end first, and then this.
  const late = (field, more = {}) =>
    field.evaluate((field, more) => field.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", keyCode: 229, bubbles: true, cancelable: true, ...more })), more);
  const enter = { key: "Enter", code: "Enter" };
  const session = await page.context().newCDPSession(page);
  const compose = (text) => session.send("Input.imeSetComposition", { text, selectionStart: text.length, selectionEnd: text.length });

  await line(page).fill("set x ");
  await compose("设置");
  await press(enter);
  await session.send("Input.insertText", { text: "设置" });
  await late(line(page));
  assert.equal(await line(page).inputValue(), "set x 设置");
  assert.equal((await cluster.view()).digest, before.digest);
  await press(enter);
  await soon(() => requests(page), ["set x 设置"]);

  const { digest } = await cluster.view();
  await unfocus(page);
  await page.keyboard.press("Control+k");
  const palette = page.getByRole("combobox", { name: "Question or command" });
  await palette.fill("crash S2");
  await late(palette);
  await compose("さ");
  await press(enter);
  await compose("");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Escape");
  await palette.waitFor({ state: "detached" });
  assert.equal((await cluster.view()).digest, digest);

  await page.getByRole("button", { name: "New run", exact: true }).click();
  const seed = page.getByRole("textbox", { name: "Seed" });
  await late(seed);
  assert.ok(await seed.isVisible());
  await page.keyboard.press("Escape");
  await seed.waitFor({ state: "detached" });
  assert.equal((await cluster.view()).digest, digest);

  await page.locator(".tabs").getByRole("button", { name: "Script" }).click();
  await page.locator(".views").getByRole("button", { name: "Script", exact: true }).click();
  const script = page.getByRole("textbox", { name: "Script" });
  await script.fill("raftglass servers=3\nelect S1");
  await late(script, { ctrlKey: true });
  assert.equal((await cluster.view()).digest, digest);
});

test("the space bar plays and pauses after a click, and presses what Tab has reached", async (t) => {
  const { page, cluster } = await openCluster(t, FAST);
  const { lastIndex } = await cluster.leader();
  await cluster.button("Send a command").click();
  await cluster.until((view) => leaderOf(view)?.lastIndex > lastIndex, "the entry");
  for (const playing of [false, true, false]) {
    await page.keyboard.press(" ");
    await cluster.until((view) => view.playing === playing, playing ? "playing" : "the pause");
  }
  assert.equal(leaderOf(await cluster.view()).lastIndex, lastIndex + 1);
  // After a typed command, the button leaves no field behind that would take the key.
  await cluster.button("Inspect").click();
  await line(page).fill("set x 5");
  await cluster.button("Send a command").click();
  await cluster.answered(/^set x 5: /);
  await page.keyboard.press(" ");
  await cluster.until((view) => view.playing && leaderOf(view).lastIndex === lastIndex + 2, "playing, and the second entry");
  await cluster.stop();
  // So does a dialog that was opened by a click.
  await cluster.button("Keys").click();
  await page.getByRole("dialog").waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await page.keyboard.press(" ");
  await cluster.until((view) => view.playing, "playing");
  // The keyboard's own way to a button.
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Tab");
  assert.equal(await focused(page), "Keys");
  await page.keyboard.press(" ");
  await page.getByRole("dialog").waitFor();
  assert.ok((await cluster.view()).playing);
});

for (const [width, height] of [[1440, 900], [800, 580], [390, 844]]) {
  test(`all of the script's box is the editor, at ${width} × ${height}`, async (t) => {
    const hasTouch = width === 390;
    const { page, cluster } = await openStill(t, { ...FAST, context: { viewport: { width, height }, hasTouch }, panels: true });
    await page.locator(".tabs").getByRole("button", { name: "Script" }).click();
    await page.locator(".views").getByRole("button", { name: "Script", exact: true }).click();
    const { digest } = await cluster.view();
    const sheet = page.locator(".sheet");
    const field = page.getByRole("textbox", { name: "Script" });
    for (const text of ["", "elect S1\ncrash S2"]) {
      await field.fill(text);
      await sheet.scrollIntoViewIfNeeded();
      const box = await sheet.boundingBox();
      for (const [x, y] of [[0.5, 0.95], [0.95, 0.95], [0.95, 0.5], [0.5, 0.05], [0.02, 0.9]]) {
        await unfocus(page);
        const position = { x: box.width * x, y: box.height * y };
        await (hasTouch ? sheet.tap({ position }) : sheet.click({ position }));
        assert.ok(await field.evaluate((field) => field === document.activeElement), `pressed at ${x}, ${y}`);
      }
      await page.keyboard.press("Control+End");
      await page.keyboard.type(" c");
      assert.equal(await field.inputValue(), `${text} c`);
    }
    // Long lines are scrolled to, with what marks their mistakes.
    await field.fill(`elect S1\n${"crash S2 ".repeat(40)}`);
    await soon(() => sheet.evaluate((sheet) => sheet.scrollWidth > 2 * sheet.clientWidth), true);
    await soon(() => sheet.evaluate((sheet) => [...sheet.querySelectorAll("textarea, .marks")].filter((part) => part.scrollWidth > part.clientWidth).length), 0);
    assert.equal((await cluster.view()).digest, digest);
  });
}

test("a dialog gives the focus back, also when its own button closes it", async (t) => {
  const { page, cluster } = await openStill(t, { ...FAST, panels: true });
  const dialog = page.getByRole("dialog");
  for (const [name, leaving] of [["Keys", "Close"], ["New run", "Cancel"], ["Search", "Close"]]) {
    const opener = page.getByRole("button", { name, exact: true });
    await opener.focus();
    const before = await focused(page);
    await page.keyboard.press("Enter");
    await dialog.getByRole("button", { name: leaving, exact: true }).focus();
    await page.keyboard.press("Enter");
    await dialog.waitFor({ state: "detached" });
    assert.equal(await focused(page), before);
  }
  // From one dialog to the next, and out.
  await cluster.button("Search").focus();
  await page.keyboard.press("Enter");
  await dialog.getByRole("combobox").fill("keyboard shortcuts");
  await page.keyboard.press("Enter");
  await dialog.getByRole("heading", { name: "Keyboard shortcuts" }).waitFor();
  await dialog.getByRole("button", { name: "Close" }).press("Enter");
  await dialog.waitFor({ state: "detached" });
  assert.equal(await focused(page), "Search");
});

test("the key right after Escape opens the next dialog, however busy the page is", async (t) => {
  const { page } = await openStill(t, { ...FAST, before: (page) => page.addInitScript(restOften) });
  const help = page.getByRole("heading", { name: "Keyboard shortcuts" });
  for (const target of ["dialog input", "body"]) {
    await page.keyboard.press("Control+k");
    await page.getByRole("combobox", { name: "Question or command" }).waitFor();
    // Until its next frame the browser may leave the focus in the closed dialog, and tells nobody that it is closed.
    await page.evaluate((target) => {
      const dialog = document.querySelector("dialog");
      dialog.close();
      document.querySelector(target).dispatchEvent(new KeyboardEvent("keydown", { key: "?", code: "Slash", shiftKey: true, bubbles: true }));
      dialog.dispatchEvent(new Event("close"));
    }, target);
    await help.waitFor();
    await page.keyboard.press("Escape");
    await page.locator("dialog").waitFor({ state: "detached" });
  }
});

test("what is typed right after the key for a line is for that line, however busy the page is", async (t) => {
  const { page, cluster } = await openStill(t);
  // All in one go, so that the page draws nothing between two keys.
  const pressAll = (keys) => page.evaluate((keys) => {
    for (const [key, code, ctrlKey = false] of keys) {
      const sent = { key, code, ctrlKey, bubbles: true, cancelable: true };
      document.activeElement.dispatchEvent(new KeyboardEvent("keydown", sent));
    }
    return document.activeElement.id;
  }, keys);
  await page.keyboard.press("1");
  await cluster.inspected("S1").waitFor();
  await pressAll([["k", "KeyK", true], ["c", "KeyC"], ["x", "KeyX"], ["Backspace", "Backspace"], [" ", "Space"], ["S", "KeyS"]]);
  const palette = page.getByRole("combobox", { name: "Question or command" });
  await soon(() => palette.inputValue(), "c S");
  await page.keyboard.type("1");
  await soon(() => palette.inputValue(), "c S1");
  await page.keyboard.press("Escape");
  await palette.waitFor({ state: "detached" });
  const view = await cluster.view();
  assert.notEqual(cluster.server(view, "S1").role, "stopped");
  assert.equal(view.playing, false);
  // What is typed next is for the cluster again.
  await page.keyboard.press("c");
  await cluster.until((now) => cluster.server(now, "S1").role === "stopped", "S1 to stop");
  assert.equal(await pressAll([["/", "Slash"]]), "command");
});

test("what is typed stays while the cluster goes on", async (t) => {
  const { page, cluster } = await openCluster(t, { ...FAST, panels: true });
  await cluster.leader();
  const passes = async () => {
    const { timeUs } = await cluster.view();
    await cluster.until((view) => view.timeUs > timeUs + 1_000_000, "a second to pass");
  };
  await page.locator(".tabs").getByRole("button", { name: "Network", exact: true }).click();
  const seed = page.locator(".seed input");
  await seed.fill("12");
  // Now there is something to heal, and the part is drawn again.
  await page.locator(".chaos input").first().evaluate((dial) => {
    dial.value = dial.max;
    dial.dispatchEvent(new Event("input", { bubbles: true }));
  });
  await advanceUntil(cluster.button("Heal everything").and(page.locator(":enabled")));
  assert.equal(await seed.inputValue(), "12");
  await openPlaces(page);
  await page.getByRole("button", { name: /^Rename/ }).first().click();
  const name = page.getByRole("textbox", { name: "Name of the branch" });
  await name.fill("before");
  await passes();
  await page.keyboard.type(" the crash");
  assert.equal(await name.inputValue(), "before the crash");
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Rename before the crash" }).waitFor();
});

test("Enter in a field of the inspector does what its button does", async (t) => {
  const { page, cluster } = await openStill(t, { ...FAST, panels: true });
  const { id } = leaderOf(await cluster.view());
  await cluster.inspect(id);
  const inspector = page.getByRole("region", { name: "Inspector" });
  await inspector.getByText("More", { exact: true }).click();
  const { digest } = await cluster.view();
  await inspector.getByRole("textbox").first().fill("x");
  await page.keyboard.press("Enter");
  await cluster.until((view) => view.digest && view.digest !== digest, "the read");
});
