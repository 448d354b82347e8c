// Every placement that the Panels dialog offers, and layouts with the logs at the side, which it does not offer.

import assert from "node:assert/strict";
import { test } from "node:test";
import { settled } from "../harness/activity.mjs";
import { faultsOf } from "../harness/boxes.mjs";
import { openCluster } from "../harness/open.mjs";

/** @typedef {import("playwright-core").Page} Page */

const LAPTOP = { viewport: { width: 1280, height: 720 } };
/** The title of each panel that has a dock, by its name in a layout. */
const TITLES = {
  details: "Details", events: "Events", clients: "Clients", network: "Network", script: "Script", promises: "Safety",
  diagram: "Diagram", rules: "Rules",
};

/** @type {(page: Page, title: string) => import("playwright-core").Locator} */
const row = (page, title) => page.getByRole("radiogroup", { name: title, exact: true });
/** @type {(page: Page) => Promise<void>} */
const openDialog = (page) => page.getByRole("button", { name: "Panels", exact: true }).click();

/**
 * Chooses a placement in the dialog, and closes it.
 * @param {Page} page
 * @param {string} title
 * @param {string} placement
 */
async function place(page, title, placement) {
  await openDialog(page);
  await row(page, title).getByText(placement, { exact: true }).click();
  await page.keyboard.press("Escape");
  await page.getByRole("dialog").waitFor({ state: "detached" });
}

/**
 * Returns the panels of the side and the bottom dock, with `*` after the one in front.
 * @param {Page} page
 */
async function docks(page) {
  await settled(page);
  return page.evaluate(() => ["side", "bottom"].map((dock) => {
    const names = [...document.querySelectorAll(`.dock.${dock} [data-panel]`)].map(({ dataset }) => dataset.panel);
    return names.map((name) => (document.querySelector(`.${dock}.shows-${name}`) ? `${name}*` : name)).join(",");
  }));
}

test("each panel works in each place that the dialog offers", async (t) => {
  const { page } = await openCluster(t, { query: "?seed=11&paused&at=400", panels: true, context: LAPTOP });
  await openDialog(page);
  const offered = await page.getByRole("radiogroup").evaluateAll((rows) =>
    rows.map((row) => [row.ariaLabel, [...row.querySelectorAll("label")].map((label) => label.textContent)]));
  const docked = Object.values(TITLES).map((title) => [title, ["Side", "Bottom", "Hidden"]]);
  assert.deepEqual(Object.fromEntries(offered), { ...Object.fromEntries(docked), Logs: ["Shown", "Hidden"] });
  assert.doesNotMatch(await row(page, "Details").innerText(), /events/);
  await page.keyboard.press("Escape");

  await place(page, "Logs", "Hidden");
  assert.deepEqual(await faultsOf(page), []);
  assert.equal(await page.locator(".logs").count(), 0);
  await place(page, "Logs", "Shown");
  assert.deepEqual(await faultsOf(page), []);
  assert.ok(await page.locator(".logs").isVisible());

  for (const [name, title] of Object.entries(TITLES)) {
    await place(page, title, "Hidden");
    assert.deepEqual(await faultsOf(page), [], `${title} hidden`);
    assert.equal(await page.locator(`[data-panel="${name}"], .shows-${name}`).count(), 0, title);
    for (const dock of ["Bottom", "Side"]) {
      await place(page, title, dock);
      // This button is pinned above the rules, which scroll beneath it.
      const faults = (await faultsOf(page)).filter((fault) => !/Find a run that breaks”? is over /.test(fault));
      assert.deepEqual(faults, [], `${title} at ${dock}`);
      const content = await page.locator(`.dock.${dock.toLowerCase()}.shows-${name} > .tabs + *`).boundingBox();
      assert.ok(content.width >= 275 && content.height >= 120, `${title} at ${dock}: ${JSON.stringify(content)}`);
    }
  }
});

test("logs that share the side in a stored or linked layout count as being at the bottom", async (t) => {
  const stored = "details,events,clients,network,script,promises,logs*;diagram";
  const before = (page) => page.addInitScript((layout) => localStorage.setItem("raftglass/preference/panels", layout), stored);
  const { page, url } = await openCluster(t, { query: "?seed=11&paused", before, panels: true, context: LAPTOP });
  assert.deepEqual(await faultsOf(page), []);
  assert.deepEqual(await docks(page), ["details*,events,clients,network,script,promises", "logs,diagram*"]);
  assert.ok(await page.getByRole("button", { name: "Close the panel" }).isVisible());

  await page.goto(`${url}&panels=details,events*,logs`);
  await page.locator(".side .events").waitFor();
  assert.deepEqual(await docks(page), ["details,events*", "logs*"]);
  assert.ok(await page.locator(".logs").isVisible());
});

test("logs alone at the side stay there, and the tabs of panels that join them do not overlap", async (t) => {
  const { page } = await openCluster(t, { query: "?seed=11&paused&panels=logs;", context: LAPTOP });
  assert.deepEqual(await docks(page), ["logs*", ""]);
  await openDialog(page);
  assert.ok(await row(page, "Logs").getByRole("radio").first().isChecked());
  for (const title of ["Details", "Events", "Network"]) await row(page, title).getByText("Side", { exact: true }).click();
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Close the panel" }).click();
  assert.deepEqual(await docks(page), ["details,events,network,logs*", ""]);
  assert.deepEqual(await faultsOf(page), []);
});

test("the button that arranges the panels stays when none is at the side, and when all are hidden", async (t) => {
  const { page } = await openCluster(t, { query: "?seed=11&paused", panels: true, context: LAPTOP });
  const standard = await docks(page);
  const button = page.getByRole("button", { name: "Panels", exact: true });
  for (const [placement, titles] of [["Bottom", Object.values(TITLES)], ["Hidden", Object.values(TITLES)], ["Hidden", ["Logs"]]]) {
    await openDialog(page);
    for (const title of titles) await row(page, title).getByText(placement, { exact: true }).click();
    await page.keyboard.press("Escape");
    assert.equal((await docks(page))[0], "");
    assert.ok(await button.isVisible(), `${titles}: ${placement}`);
    // In Rules, a pinned button covers the list on purpose.
    if (placement === "Bottom") await page.getByRole("button", { name: "Events", exact: true }).click();
    assert.deepEqual(await faultsOf(page), []);
  }
  await openDialog(page);
  await page.getByRole("button", { name: "Reset" }).click();
  await page.keyboard.press("Escape");
  assert.deepEqual(await docks(page), standard);
});

test("a figure has that button only if its author has put a panel at the side", async (t) => {
  const { page, url } = await openCluster(t, { query: "?embed&seed=11&paused&panels=events;logs", context: LAPTOP });
  const button = page.getByRole("button", { name: "Panels", exact: true });
  await place(page, "Events", "Hidden");
  assert.ok(await button.isVisible());
  await page.goto(url.replace("events;logs", ";logs,diagram"));
  await page.locator('[data-panel="diagram"]').waitFor();
  assert.equal(await button.count(), 0);
});
