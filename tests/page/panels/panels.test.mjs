// Panels: shown, moved, hidden, remembered, and part of the address.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";

const panels = (page, dock) =>
  page.locator(`.dock.${dock} [data-panel]`).evaluateAll((tabs) => tabs.map((tab) => tab.dataset.panel));
const front = (page, dock) => page.locator(`.dock.${dock} [data-panel][aria-pressed="true"]`).getAttribute("data-panel");
const place = (page, panel, where) =>
  page.getByRole("radiogroup", { name: panel, exact: true }).getByText(where, { exact: true }).click();

test("a panel is moved, hidden and brought back, and the choice outlives the page", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?seed=11&speed=1", panels: true });
  await cluster.leader();
  await soon(() => front(page, "side"), "details");
  await page.locator(".bottom.shows-logs").waitFor();

  await page.getByRole("button", { name: "Panels", exact: true }).click();
  await place(page, "Script", "Bottom");
  await place(page, "Network", "Hidden");
  assert.deepEqual(await violations(page, "dialog"), []);
  await page.getByRole("button", { name: "Done" }).click();
  await soon(() => front(page, "bottom"), "script");
  assert.ok(!(await panels(page, "side")).some((panel) => ["script", "network"].includes(panel)));
  // The cluster is still there, and nothing lies over it.
  assert.ok((await page.locator(".stage").boundingBox()).height > 100);

  await page.reload();
  await cluster.drawn();
  await soon(() => front(page, "bottom"), "script");
  assert.ok(!(await panels(page, "side")).includes("network"));

  await page.getByRole("button", { name: "Panels", exact: true }).click();
  await page.getByRole("button", { name: "Reset" }).click();
  await page.getByRole("button", { name: "Done" }).click();
  await page.locator(".bottom.shows-logs").waitFor();
  await soon(async () => (await panels(page, "side")).includes("network"), true);
});

test("the address says which panels there are, and an empty dock leaves its room to the cluster", async (t) => {
  const { page } = await openCluster(t, { query: "?seed=11&panels=;logs,script*" });
  assert.equal(await page.locator(".dock.side").count(), 0);
  await soon(() => front(page, "bottom"), "script");
  const stage = await page.locator(".scene").boundingBox();
  assert.equal(Math.round(stage.width), page.viewportSize().width);

  await page.goto(page.url().replace(/\?.*/, "?panels=logs,loggs"));
  await page.getByText("panels=logs,loggs in the URL was ignored").waitFor();
});
