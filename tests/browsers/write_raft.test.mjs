// The program of *Write Raft*, with two real tabs and the back/forward cache.

import assert from "node:assert/strict";
import { test } from "node:test";
import { serve } from "../page/harness/server.mjs";
import { soon } from "../page/harness/soon.mjs";
import { openBrowser } from "./driver.mjs";

test("a tab that returns from the back/forward cache has the other tab's edits", async (t) => {
  // A page with `no-store` is not cached.
  const server = await serve({ headers: { "cache-control": "max-age=600" } });
  t.after(() => server.close());
  const { driver, page } = await openBrowser(t);
  const firstLine = () => page.evaluate(() => document.querySelector("code-editor textarea")?.value.split("\n")[0]);
  const type = async (text) => {
    await page.until(() => {
      const content = document.querySelector("code-editor")?.shadowRoot?.querySelector(".cm-content");
      content?.focus();
      return content?.textContent.includes("class Server");
    });
    await page.press("home");
    await page.press(text);
  };

  await page.goto(`${server.url}?write`);
  const first = await driver.getWindowHandle();
  await type("//a");
  await page.evaluate(() => { document.body.dataset.cached = "yes"; });
  await page.goto(`${server.url}embed.js`);

  // WebKit's driver leaves a new tab hidden.
  await driver.switchTo().newWindow("window");
  await page.goto(`${server.url}?write`);
  await type("//b");
  await soon(firstLine, /^\/\/b\/\/a\/\/ A Raft server/);

  await driver.switchTo().window(first);
  await driver.navigate().back();
  await soon(firstLine, /^\/\/b\/\/a\/\/ A Raft server/);
  assert.equal(await page.evaluate(() => document.body.dataset.cached), "yes");
  await type("//c");
  await page.reload();
  await soon(firstLine, /^\/\/c\/\/b\/\/a\/\/ A Raft server/);
});
