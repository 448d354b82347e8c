// An author drops a lesson on the web app, and checks its storyboard.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { dropFile } from "../harness/drop.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openCluster, openPage } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { counts } from "../harness/stage.mjs";
import { storedRuns } from "../harness/storage.mjs";

const LESSON = `// A follower crashes
raftglass servers=3 noop=off election-timeout=60..60s heartbeat=60s
elect S1
wait 30ms
> S1 leads three servers.
? Can S1 commit a command?
answer "Yes" when S1 commit 1
answer "No" when S1 commit 0
because "A majority is enough."
propose S1 "set x 5"
wait 40ms
> It is committed.
`;

const CHALLENGE = `raftglass servers=3 election-timeout=60..60s
elect S1
wait 30ms
> Replace the leader.
Goal "S2 leads" when S2 leader
Hint "Try a timer."
elect S2
`;

const QUERY = "?paused&servers=1&speed=10";
const button = (page, name) => page.getByRole("button", { name, exact: true });
const says = (page, text) => advanceUntil(page.locator(".lesson-card", { hasText: text }));

/** Opens the storyboard with two clicks, and returns its preview. */
async function openStoryboard(page) {
  await button(page, "Share").click();
  await button(page, "Storyboard").click();
  return page.frameLocator("dialog iframe");
}

/** Saves the open storyboard, and returns the file's name and text. */
async function saved(page) {
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Save to file").click()]);
  return [download.suggestedFilename(), await readFile(await download.path(), "utf8")];
}

/** Pastes `text` into the element that `selector` matches, and returns whether the page has taken it. */
function paste(page, selector, text) {
  return page.locator(selector).evaluate((element, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", pasted);
    return !element.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

test("a dropped lesson opens at step 1, survives a reload, and starts again when it is dropped again", async (t) => {
  const { page } = await openCluster(t, { query: QUERY });
  await dropFile(page, LESSON, "my lesson.raft");
  await says(page, /A follower crashes\s*1 of 3\s*S1 leads three/);
  assert.ok((await counts(page)).controls <= 12);
  assert.equal(await page.locator(".notice").count(), 0);
  await button(page, "Next").click();
  await says(page, "Can S1 commit");
  await page.reload();
  await says(page, "Can S1 commit");
  const state = async () => [(await storedRuns(page)).length, await page.evaluate(() => history.length)];
  const before = await state();
  await dropFile(page, LESSON.replace("three", "all"), "my lesson.raft");
  await says(page, /1 of 3\s*S1 leads all/);
  assert.deepEqual(await state(), before);
  await page.reload();
  await says(page, /1 of 3\s*S1 leads all/);

  await page.evaluate(() => sessionStorage.clear());
  await page.reload();
  await page.getByText("This tab does not have the file “my lesson.raft”").waitFor();
  await dropFile(page, "elect S1\n> Only a note.\nwait 5ms\n> And another.", "my lesson.raft");
  await says(page, /1 of 2\s*Only a note/);
});

test("a wrong key gets a warning, and the storyboard shows, saves and prints both forms", async (t) => {
  const { page, troubles } = await openCluster(t, { query: QUERY, troublesExpected: true });
  await dropFile(page, LESSON.replace("propose", "> Watch.\npropose"), "flipped.raft");
  await page.getByRole("alert").filter({ hasText: "Line 6: The key is “No”, but nothing happens" }).waitFor();
  await says(page, "1 of 4");
  const preview = await openStoryboard(page);
  assert.match(await preview.locator(".correct").innerText(), /^No correct/);
  const isStyled = () => preview.locator("section").first().evaluate((step) => getComputedStyle(step).breakInside);
  await soon(isStyled, "avoid");
  const [name, html] = await saved(page);
  assert.deepEqual([name, html.includes("A majority is enough."), html.includes("<style>")], ["flipped-storyboard.html", true, true]);

  await page.getByLabel("With the answer key").uncheck();
  await preview.locator(".correct").waitFor({ state: "detached" });
  await soon(isStyled, "avoid");
  const [handoutName, handout] = await saved(page);
  assert.deepEqual([handoutName, handout.includes("A majority is enough.")], ["flipped-handout.html", false]);
  await preview.locator("body").evaluate((body) => (globalThis.print = () => (body.dataset.printed = "")));
  await button(page, "Print").click();
  await preview.locator("body[data-printed]").waitFor();

  await preview.getByRole("heading", { level: 1 }).click();
  await page.keyboard.down("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  await dropFile(page, LESSON, "flipped.raft");
  await says(page, "1 of 3");
  assert.equal(await page.locator(".notice").count(), 0);
  // The harness adds listeners to every frame, and the preview's sandbox blocks them.
  assert.deepEqual(troubles.filter((trouble) => !trouble.includes("Blocked script execution in 'about:srcdoc'")), []);
});

test("a pasted challenge opens at its start, and is shared with its goals after a reload", async (t) => {
  // The dialog *Embed in a page* has a preview.
  const { page } = await openCluster(t, { query: QUERY, policy: { "frame-src": "'self'" } });
  assert.equal(await paste(page, "main", "Some text"), false);
  assert.equal(await paste(page, "#command", CHALLENGE), false);
  assert.equal(await paste(page, "main", CHALLENGE), true);
  await says(page, "Replace the leader.");
  await page.reload();
  await says(page, "Replace the leader.");
  assert.ok((await counts(page)).controls <= 12);
  await (await openStoryboard(page)).getByText("Try a timer.").waitFor();
  await page.keyboard.press("Escape");
  await button(page, "Share").click();
  await button(page, "Embed in a page").click();
  assert.match(await page.locator("dialog textarea").inputValue(), /goal.+S2.leads/);
});

test("a student is not led to the key", async (t) => {
  const script = `script=${encodeURIComponent(LESSON)}`;
  const { page, url } = await openPage(t, { query: `?${script}` });
  await says(page, "1 of 3");
  const preview = await openStoryboard(page);
  await preview.getByText("Can S1 commit").waitFor();
  assert.equal(await preview.locator(".correct").count(), 0);
  for (const [query, isOffered] of [[`embed&${script}`, false], [`hide=exits&${script}`, false], ["lesson=heartbeat", true]]) {
    await page.goto(`${url.split("?")[0]}?${query}`);
    await says(page, "1 of");
    assert.equal(await button(page, "Share").count(), Number(isOffered), query);
    await page.keyboard.press("Control+k");
    await page.locator("dialog [role=combobox]").fill("Storyboard");
    assert.equal(await page.getByRole("option", { name: /^Storyboard/ }).count(), Number(isOffered), query);
  }
});

test("a long storyboard shows its progress, and cannot be saved meanwhile", async (t) => {
  const { page } = await openCluster(t, { query: QUERY });
  const steps = Array.from({ length: 60 }, (_, step) => `> Step ${step}.\npropose S1 "set x ${step}"\nwait 50ms\n`);
  await dropFile(page, `raftglass\nelect S1\n${steps.join("")}`);
  await says(page, "Step 0.");
  await button(page, "Share").click();
  // Slices are separated by timers, so the dialog appears before the second one.
  const during = await button(page, "Storyboard").evaluate((opener) => new Promise((resolve) => {
    new MutationObserver(() => {
      const dialog = document.querySelector("dialog .storyboard");
      if (dialog) resolve([dialog.querySelector("[role=status]")?.textContent, dialog.querySelectorAll("button:disabled").length]);
    }).observe(document.body, { childList: true, subtree: true });
    opener.click();
  }));
  assert.deepEqual(during, ["Drawing the steps…", 2]);
  assert.equal((await saved(page))[1].split("<section>").length - 1, 60);
});
