// A part of the run as a moving picture: what is chosen is drawn, plays as an image, and is saved.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { openCluster } from "../harness/open.mjs";
import { openAnimation } from "../harness/share.mjs";

test("the last seconds of a run are saved as a moving picture", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?speed=10&seed=91" });
  await cluster.commit("set x 5");
  await cluster.stop();
  const dialog = await openAnimation(page);
  const image = dialog.getByRole("img");
  // As an image it has a size only if it is an SVG that can be read.
  assert.equal(await image.evaluate((element) => element.decode().then(() => element.naturalWidth)), 640);
  assert.deepEqual(await violations(page), []);
  await dialog.getByText(/^\d+ kB, plays for 12 s$/).waitFor();

  await dialog.getByRole("combobox", { name: "Part of the run" }).selectOption("The last 100 ms");
  await dialog.getByText(/^\d+ kB, plays for 7 s$/).waitFor();
  const [download] = await Promise.all([page.waitForEvent("download"), dialog.getByRole("button", { name: "Save as SVG" }).click()]);
  assert.match(download.suggestedFilename(), /^raftglass-91-\d+ms\.svg$/);
  const svg = await readFile(await download.path(), "utf8");
  assert.ok(svg.length < 200_000 && svg.includes("@keyframes"), `${svg.length} bytes`);

  const end = dialog.getByRole("spinbutton", { name: "to" });
  await end.fill("0");
  await end.press("Tab");
  await dialog.getByText("The end of the picture must be later than its start.").waitFor();
  assert.equal(await image.count(), 0);
});

test("where nothing has happened lately, the picture shows what came last", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?speed=10&seed=91" });
  await cluster.commit("set x 5");
  const { timeUs } = await cluster.view();
  await cluster.until((view) => view.timeUs > timeUs + 1_000_000, "a second to pass");
  await cluster.stop();
  const dialog = await openAnimation(page);
  const [from, to] = await Promise.all(["from", "to"].map((name) => dialog.getByRole("spinbutton", { name }).inputValue()));
  assert.ok(Number(from) < timeUs / 1_000 && Number(to) < timeUs / 1_000 + 100, `${from} to ${to} ms; x was set before ${timeUs} µs`);
  await dialog.getByRole("img").waitFor();
});
