// How the page looks: where everything stands and its pictures, at a fixed seed, paused, in three sizes and both
// themes, in fonts of the tests' own. What is kept lies in tests/page/common/looks; `RAFTGLASS_RENEW=1 ./dev test page` (or
// `node --test tests/page/common/looks.test.mjs` after a build) renews it, and the difference is looked at before it is committed.
//
// Boxes have to stand within a pixel of where they stood. The references depend on the version of Chromium that they were
// made with: in another one, or with `RAFTGLASS_SCREENSHOTS=off`, differences from them are listed but do not fail the test.

import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { after, test } from "node:test";
import { launchChromium } from "../../../tools/dev/chromium.mjs";
import { observeActivity, settled } from "../harness/activity.mjs";
import { boxes, moved } from "../harness/boxes.mjs";
import { Cluster } from "../harness/cluster.mjs";
import { fontsAreThere, withTestFonts } from "../harness/fonts.mjs";
import { differs, kept } from "../harness/pictures.mjs";
import { DIVERGED } from "../harness/scenes.mjs";
import { serve } from "../harness/server.mjs";

const KEPT = new URL("looks/", import.meta.url);
const RENEW = Boolean(process.env.RAFTGLASS_RENEW);
const SIZES = [[1440, 900], [800, 580], [390, 844]];
const FIGURE_8 = readFileSync(new URL("../../fixtures/links/figure_8_and_on.link", import.meta.url), "utf8").trim();

/** A change that everybody sees is one in many squares, or a great one in some. */
const TOLERANCE = { shade: 0.04, squares: 6 };

/** What is looked at, one after the other on one page: what brings it there. */
const STATES = {
  "diverged logs": async () => {},
  "a card": async (page) => page.keyboard.press("2"),
  "first visit": async (page, cluster) => {
    await page.goto(`${page.url().split("?")[0]}?paused&seed=5&persist=none`);
    await cluster.until(({ digest }) => digest, "the digest");
  },
  "a busy moment": async (page, cluster) => {
    await cluster.button("Inspect").click();
    await cluster.stepUntil(({ messages }) => messages.length >= 6);
    await page.evaluate(() => document.activeElement.blur());
  },
  "a server": async (page) => page.keyboard.press("2"),
  "a dialog": async (page) => {
    await page.keyboard.press("?");
    await page.getByRole("dialog").waitFor();
  },
  diagram: async (page, cluster) => {
    await page.keyboard.press("Escape");
    await page.getByRole("dialog").waitFor({ state: "detached" });
    await page.keyboard.press("Escape");
    await cluster.inspected("S2").waitFor({ state: "detached" });
    await page.locator('button[data-panel="diagram"]').click();
    await page.locator(".dg-field").waitFor();
    await page.evaluate(() => document.activeElement.blur());
  },
  presenter: async (page) => {
    await page.keyboard.press("p");
    await page.getByRole("region", { name: "Presenter mode" }).waitFor();
  },
  // In a page of its own: logs that conflict, and a promise that is broken.
  "figure 8": async (page, cluster) => {
    const { href } = new URL(page.url());
    await page.goto("about:blank");
    await page.goto(`${href.split("?")[0]}?paused&panels=details*,promises;logs*,diagram#${FIGURE_8}`);
    await cluster.until(({ digest }) => digest, "the link to open");
    await page.keyboard.press("1");
  },
};

const file = (name, ending) => new URL(`${name.replaceAll(" ", "-")}${ending}`, KEPT);

/** Where everything stands, once nothing moves any more. */
async function finalBoxes(page) {
  await fontsAreThere(page);
  await settled(page);
  return boxes(page);
}

let browser;
after(() => browser?.close());

test("everything stands where it should, and looks as it did", async (t) => {
  // Letters are drawn alike on all machines. Repainting a part of a tile would change the shades of rounded corners.
  browser = await launchChromium(["--font-render-hinting=none", "--disable-lcd-text", "--force-color-profile=srgb", "--disable-partial-raster"]);
  const server = await serve({ respondInstead: withTestFonts });
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, reducedMotion: "reduce", colorScheme: "light" });
  t.after(async () => {
    await context.close();
    await server.close();
  });
  await observeActivity(context);
  const page = await context.newPage();
  page.on("console", (message) => assert.notEqual(message.type(), "error", message.text()));
  const cluster = new Cluster(page);
  await page.goto(server.url + DIVERGED);
  await cluster.until(({ digest }) => digest, "the digest");

  const version = browser.version().split(".")[0];
  if (RENEW) {
    mkdirSync(KEPT, { recursive: true });
    writeFileSync(file("chromium", ".txt"), `${version}\n`);
  }
  const same = readFileSync(file("chromium", ".txt"), "utf8").trim() === version;
  assert.ok(same || !process.env.GITHUB_ACTIONS, `the workflow must use the browser of the references, not Chromium ${version}`);
  for (const [name, bring] of Object.entries(STATES)) {
    await bring(page, cluster);
    // One state's faults do not hide another's.
    await t.test(name, async (t) => {
      const differences = await look(page, name);
      if (process.env.RAFTGLASS_SCREENSHOTS === "off") t.skip(`the references are not enforced. ${differences.join("; ")}`);
      else if (same) assert.deepEqual(differences, []);
      else if (differences.length > 0) t.skip(`the references are not from Chromium ${version}: ${differences.join("; ")}`);
      if (RENEW) t.skip("the reference files were rewritten, not compared");
    });
    await page.setViewportSize({ width: 1440, height: 900 });
  }
});

/** Paints the sentence, messages and timers again. Chromium keeps their sub-pixel offsets from earlier layouts, which depend on timing. */
async function repaint(page) {
  for (const display of ["none", ""]) {
    await page.locator(".narration > *, .flights, .timer-arc").evaluateAll(async (elements, display) => {
      for (const { style } of elements) style.display = display;
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    }, display);
  }
}

/**
 * A picture of the page, the same twice. On a phone the page is longer than the window, which is made as long for it: a browser
 * that draws beyond its window lays the page out anew in between, and what is scrolled loses its place.
 */
async function pictured(page, { width, height }) {
  const long = width < 720 ? await page.evaluate(() => document.documentElement.scrollHeight) : height;
  await page.setViewportSize({ width, height: Math.max(height, long) });
  await repaint(page);
  let last;
  for (let tries = 0; tries < 20; tries += 1) {
    const shot = await page.screenshot({ animations: "disabled" });
    if (last?.equals(shot)) {
      await page.setViewportSize({ width, height });
      return shot;
    }
    last = shot;
  }
  return assert.fail("no two pictures of the page are the same");
}

/** Looks at what is on the page in all sizes and both themes, and returns its differences from the references. */
async function look(page, name) {
  const troubles = [];
  const differences = [];
  const standing = {};
  for (const [width, height] of SIZES) {
    await page.setViewportSize({ width, height });
    const places = await finalBoxes(page);
    standing[width] = places.boxes;
    troubles.push(...[...places.faults, ...places.offGrid].map((fault) => `${width} px: ${fault}`));
    for (const colorScheme of ["light", "dark"]) {
      await page.emulateMedia({ colorScheme });
      const inTheme = await finalBoxes(page);
      troubles.push(...moved(inTheme.boxes, places.boxes, 0).map((line) => `${width} px: the theme moves ${line}`));
      const shot = await pictured(page, { width, height });
      const picture = `${name}-${width}-${colorScheme}`.replaceAll(" ", "-");
      if (RENEW) writeFileSync(file(picture, ".png"), kept(shot));
      else differences.push(differs(shot, file(picture, ".png"), picture, TOLERANCE));
    }
  }
  await page.emulateMedia({ colorScheme: "light" });
  if (RENEW) {
    writeFileSync(file(name, ".json"), `${JSON.stringify(standing, null, 1)}\n`);
  } else {
    const expected = JSON.parse(readFileSync(file(name, ".json"), "utf8"));
    for (const [width] of SIZES) {
      differences.push(...moved(standing[width], expected[width], 1).map((line) => `${width} px: ${line}`));
    }
  }
  assert.deepEqual(troubles.filter(Boolean), []);
  return differences.filter(Boolean);
}
