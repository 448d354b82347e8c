// Links as people get them: mail and chat programs encode them, put signs behind them, and add who is to follow them.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { openCluster } from "../harness/open.mjs";

const link = (await readFile(new URL("../../fixtures/links/a_hundred_actions.link", import.meta.url), "utf8")).trim();
const encoded = encodeURIComponent(link);

const same = (page) => page.locator(".arrived").getByText("This is a shared run. It is not saved yet.", { exact: true }).waitFor();

// `opens_links_mangled_by_mail_and_chat_programs` in crates/run/src/share/link/tests.rs has the other forms.
for (const [what, query] of Object.entries({
  "as it was made": `#${link}`,
  "encoded": `#${encoded}`,
  "in other letters, with a space": `#RUN=${link.slice(4)}%20`,
  "with what follows readers, on both sides": `?utm_source=mail&fbclid=IwAR0#${link}&fbclid=IwAR0&utm_medium=chat`,
})) {
  test(`a link ${what} opens its run, and nothing is said of it`, async (t) => {
    const { page } = await openCluster(t, { query });
    await same(page);
    assert.deepEqual(await page.locator(".notices [role=alert]").allInnerTexts(), []);
  });
}

test("a link that comes while a run is open takes its place, however it is encoded", async (t) => {
  const { page } = await openCluster(t, { query: "?paused" });
  await page.evaluate((hash) => { location.hash = hash; }, encoded);
  await same(page);
});

test("what is missing of a link is said, and the page goes on with a run of its own", async (t) => {
  const { page, cluster } = await openCluster(t, { query: `#${encoded.slice(0, -30)}…` });
  await page.getByRole("alert").filter({ hasText: /The end of this link is missing \(\d+ of \d+ bytes/ }).waitFor();
  await cluster.until(({ timeUs }) => timeUs > 0, "time to pass");
});
