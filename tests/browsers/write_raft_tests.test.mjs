// The tests of *Write Raft*: its workers, the shortcut, and the player.

import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { Key } from "selenium-webdriver";
import { serve } from "../page/harness/server.mjs";
import { soon } from "../page/harness/soon.mjs";
import { openBrowser } from "./driver.mjs";

const RAFT = await readFile(new URL("../fixtures/programs/raft.js", import.meta.url), "utf8");

test("Ctrl+Enter in the editor runs the first test, whose servers appear on the ring", async (t) => {
  const server = await serve();
  t.after(() => server.close());
  const { driver, page } = await openBrowser(t);
  await page.goto(`${server.url}embed.js`);
  await page.evaluate((program) => localStorage.setItem("raftglass/preference/my-raft", program), RAFT);
  await page.goto(`${server.url}?write`);
  await page.until(() => {
    const content = document.querySelector("code-editor")?.shadowRoot?.querySelector(".cm-content");
    content?.focus();
    return content?.textContent.includes("class Raft");
  });
  await driver.actions().keyDown(Key.CONTROL).sendKeys(Key.ENTER).keyUp(Key.CONTROL).perform();
  await soon(() => page.evaluate(() => document.querySelector(".tests-bar [role=status]").textContent), /1 of 21 tests passed/);
  await soon(() => page.evaluate(() => document.querySelectorAll(".tests-run [data-server]").length), 3);
  await soon(() => page.evaluate(() => document.querySelector("code-editor textarea").value), RAFT);
});
