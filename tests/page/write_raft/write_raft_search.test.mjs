// The search in *Write Raft*: short answers and lessons, without a cluster.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { advanceUntil } from "../harness/frames.mjs";
import { openCluster, openPage } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { Editor, openWriteRaft, workbench } from "../harness/write-raft.mjs";

const field = (page) => page.getByRole("combobox", { name: "Question or command" });

/** Adds a comment to the starter program, and leaves the focus in the editor. */
async function edit(page) {
  await workbench(page);
  const editor = new Editor(page);
  await soon(() => editor.text(), /class Server/);
  await editor.append("// mine");
  return editor;
}

async function ask(page, question) {
  await page.keyboard.press("Control+k");
  await field(page).fill(question);
}

/** Closes the dialog, and checks that typing continues at the end of the program. */
async function escapeToEditor(page, editor) {
  const before = await editor.text();
  // The editor notices a change of focus, and restores its cursor, in a timer.
  const focused = page.locator(".cm-focused");
  await focused.waitFor({ state: "detached" });
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  await focused.waitFor();
  await page.keyboard.type("!");
  await soon(() => editor.text(), `${before}!`);
}

test("Ctrl+K and Cmd+K open the search from the editor, and Escape returns to the cursor", async (t) => {
  const { page } = await openPage(t, { query: "?write" });
  const editor = await edit(page);
  for (const shortcut of ["Control+k", "Meta+k"]) {
    await page.keyboard.press(shortcut);
    await page.keyboard.type("split");
    await soon(() => field(page).inputValue(), "split");
    await escapeToEditor(page, editor);
  }
  assert.match(await editor.text(), /\/\/ mine!!$/);
});

test("a short answer appears over the editor", async (t) => {
  const { page } = await openPage(t, { query: "?write" });
  const editor = await edit(page);
  await ask(page, "why an odd number of servers");
  await page.keyboard.press("Enter");
  await page.getByRole("dialog").getByRole("term").getByText(/odd/).waitFor();
  assert.deepEqual(await violations(page), []);
  await escapeToEditor(page, editor);
});

for (const query of ["?write", "?seed=7"]) {
  test(`a lesson opens from the search, and Back returns to the program (${query})`, async (t) => {
    const { page } = await (query === "?write" ? openPage : openCluster)(t, { query });
    if (query !== "?write") await openWriteRaft(page);
    const editor = await edit(page);
    const program = await editor.text();
    await ask(page, "A split vote");
    await page.getByRole("option", { name: /^(Lesson: )?A split vote/ }).click();
    await advanceUntil(page.locator(".lesson-card").getByText("A split vote"));
    assert.equal(new URL(page.url()).search, "?lesson=split-vote");
    await page.goBack();
    await workbench(page);
    assert.equal(await editor.text(), program);
  });
}

test("the search offers nothing that acts on the hidden cluster", async (t) => {
  const { page } = await openCluster(t, { query: "?seed=7" });
  await openWriteRaft(page);
  await ask(page, "crash");
  await page.getByRole("dialog").getByRole("option").first().waitFor();
  assert.equal(await page.locator(".pal-word").or(page.getByRole("option", { name: "Crash the leader" })).count(), 0);
  await field(page).fill("qqqq");
  await page.locator(".pal-said.failed").getByText("qqqq").waitFor();
});
