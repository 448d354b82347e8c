// The reloads that release 0.6.0 invites: the one in the introduction, and the one in the article.

import { test } from "node:test";
import { advanceUntil, passing } from "../page/harness/frames.mjs";
import { soon } from "../page/harness/soon.mjs";
import { text } from "./harness/outcome.mjs";
import { openStored } from "./harness/stored.mjs";

test("an introduction that waits for a reload continues after it", async (t) => {
  const { local, run } = JSON.parse(await text("introduction.json"));
  const { page } = await openStored(t, local, "", run);
  await advanceUntil(page.getByRole("region", { name: "Introduction" }).getByText("x is 5 again"));
});

test("the article's word returns to all three servers", async (t) => {
  const { local } = JSON.parse(await text("article_word.json"));
  const { page } = await openStored(t, local, "learn/raft/index.html", null, { ready: null, policy: { "frame-src": "'self'" } });
  const figure = page.locator("#your-word");
  await figure.scrollIntoViewIfNeeded();
  const values = figure.frameLocator("iframe").locator(".stored", { hasText: "plum" });
  await soon(() => values.count(), 3, passing(page));
});
