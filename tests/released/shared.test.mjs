// Links and files that people have shared: each is opened on the page, and by the JavaScript API.

import { describe, test } from "node:test";
import { Cluster } from "../api/package.mjs";
import { dropFile } from "../page/harness/drop.mjs";
import { openCluster } from "../page/harness/open.mjs";
import { assertHeld, cases, text } from "./harness/outcome.mjs";
import { state } from "./harness/state.mjs";
import { PATIENCE, still } from "./harness/visit.mjs";

/** Opens what was shared on a page, and waits until it is there: the page, its cluster, and what the page says of it. */
async function opened(t, name, shared) {
  const isLink = name.endsWith(".link");
  const { page, cluster } = await openCluster(t, { query: isLink ? `?lang=en${shared.trim()}` : "?lang=en&paused&servers=1" });
  page.setDefaultTimeout(PATIENCE);
  if (!isLink) await dropFile(page, shared);
  const banner = page.locator(".arrived");
  await banner.waitFor();
  const said = await banner.innerText();
  return { page, cluster, replay: said.match(/same digest/)?.[0] ?? (/nothing to compare/.test(said) ? "says no digest" : said) };
}

const names = await cases("shared", /\.(link|raft)$/);

describe("what was shared opens", { concurrency: 2 }, () => {
  for (const name of names) {
    test(name, async (t) => {
      const shared = await text(`shared/${name}`);
      const { page, cluster, replay } = await opened(t, name, shared);
      const shown = await still(cluster);
      const way = page.getByRole("button", { name: /^Branches: / });
      // The outcomes hold the branch's name and the count in the wording of their release.
      const branches = (await way.getAttribute("aria-label")).replace(/(\d+) in total, viewing (.*)$/, "$2, of $1");
      const found = { shown, branches, replay, ...state(Cluster.from(shared)) };
      if (/of 2$/.test(branches)) {
        // The other way on has come, too.
        await way.click();
        await page.locator("dialog").getByRole("button", { name: /^Open /, disabled: false }).first().click();
        await cluster.until(({ digest }) => digest && ![found.digest, shown.digest].includes(digest), "the other branch", PATIENCE);
        found.other = await still(cluster);
      }
      await assertHeld(`shared/${name}`, found);
    });
  }
});
