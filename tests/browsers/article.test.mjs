// The article's reload. Firefox restores the scroll position while the figures load.

import assert from "node:assert/strict";
import { test } from "node:test";
import { serve } from "../page/harness/server.mjs";
import { openBrowser } from "./driver.mjs";

test("the article's reload keeps the reader's place", async (t) => {
  const server = await serve({ policy: { "frame-src": "'self'" } });
  t.after(() => server.close());
  const { driver, page } = await openBrowser(t);
  const placeOnceLoaded = () => page.evaluate(async () => {
    await document.getElementById("your-word").state();
    return Math.round(scrollY);
  });
  await driver.manage().window().setRect({ width: 1440, height: 900 });
  await page.goto(`${server.url}learn/raft/index.html`);
  await page.evaluate(() => document.getElementById("your-word").scrollIntoView({ block: "center" }));
  const place = await placeOnceLoaded();
  // WebDriver's own reload forgets the scroll position.
  await page.evaluate(() => {
    window.isOldPage = true;
    document.getElementById("reload").click();
  });
  await page.until(() => !window.isOldPage && document.readyState === "complete");
  assert.equal(await placeOnceLoaded(), place);
});
