// The run note `introduction-steps`, with which the introduction continues after a reload.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Cluster } from "../page/harness/cluster.mjs";
import { text } from "./harness/outcome.mjs";
import { openStored } from "./harness/stored.mjs";

const { local, run } = JSON.parse(await text("introduction_steps.json"));

test("an introduction continues at its step, with its answer and its earlier steps", async (t) => {
  const { page } = await openStored(t, local, "", run);
  await page.locator(".introduction").getByText(/You said it is lost\. S\d has crashed/).waitFor();
  for (const step of [5, 4, 3, 2, 1]) {
    await page.getByRole("button", { name: "Back", exact: true }).click();
    await page.getByText(`${step} of 11`).waitFor();
  }
});

test("it also continues on a later visit", async (t) => {
  const { page } = await openStored(t, local, "");
  await page.locator(".introduction").getByText(/You said it is lost\. S\d has crashed/).waitFor();
});

test("it has ended once the run was opened without it, as earlier releases do", async (t) => {
  const { page } = await openStored(t, local, "?speed=1");
  const cluster = new Cluster(page);
  await cluster.drawn();
  await page.reload();
  await cluster.drawn();
  assert.equal(await page.locator(".introduction").count(), 0);
  assert.equal(await page.evaluate(() => history.state), run);
});
