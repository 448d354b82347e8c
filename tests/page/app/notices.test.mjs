// A notice keeps its button, and still goes away with its cause, after the language has changed under it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { openCluster, speak } from "../harness/open.mjs";
import { fillStorage } from "../harness/storage.mjs";

const UNAVAILABLE = { status: 503, headers: { "content-type": "text/plain" }, body: "not now" };

/** Changes to Chinese, and returns the notice that has this button. */
async function noticeInChinese(page, name) {
  await speak(page, "zh-Hans");
  await page.locator("html[lang=zh-Hans]").waitFor({ state: "attached" });
  const notice = page.locator(".notices .notice").filter({ has: page.getByRole("button", { name }) }).first();
  await notice.waitFor();
  assert.doesNotMatch(await notice.innerText(), /[a-z]{2}/);
  return notice;
}

test("a notice about a failed download is translated, and its button still retries", async (t) => {
  let isBroken = true;
  const respondInstead = (file) => isBroken && file.startsWith("later") && UNAVAILABLE;
  const { page } = await openCluster(t, { query: "?seed=7&paused", troublesExpected: true, respondInstead });
  await page.locator(".notices").getByRole("button", { name: "Try again" }).waitFor();
  const notice = await noticeInChinese(page, "再试一次");
  isBroken = false;
  await notice.getByRole("button", { name: "再试一次" }).click();
  await page.locator(".notices .notice").waitFor({ state: "detached" });
});

test("a notice about a full storage is translated, and still leads to the saved runs", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?seed=81&paused" });
  await fillStorage(page);
  await cluster.button("Inspect").click();
  await page.getByText("Your settings were not saved.").waitFor();
  const notice = await noticeInChinese(page, "删除运行");
  // The language does not fit either, which is the same notice.
  assert.equal(await page.locator(".notices p.notice").count(), 1);
  await notice.getByRole("button", { name: "删除运行" }).click();
  await page.getByRole("dialog").locator(".saved").waitFor();
});
