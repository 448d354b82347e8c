// Films the default screen for the README: a client writes a value, the leader crashes, and the value survives even a reload.

import gifenc from "gifenc";
import { PNG } from "pngjs";
import { fontsAreThere } from "../../tests/page/harness/fonts.mjs";
import { advance, framesOnDemand } from "../../tests/page/harness/frames.mjs";

/** @import { Browser, Page } from "playwright-core" */

const { GIFEncoder, applyPalette, quantize } = gifenc;

export const FILM = "stage.gif";

const SIZE = { width: 1024, height: 600 };
const QUERY = "?servers=5&seed=5&at=600&theme=light";
const RELOAD = "the reload";
const FRAME_MS = 80;
/** The palette index of a pixel that has not changed since the last frame. */
const UNCHANGED = 255;

/**
 * The buttons that are pressed and the reload, each with a selector and the text that ends its scene.
 * @type {[name: string, selector: string, text: string][]}
 */
const SCENES = [["Send a command", ".sender", "done"], ["Crash the leader", ".narration", "is leader of term"], [RELOAD, ".narration", "x is 1 again"]];
/** The number of frames for which the film runs on after a scene. */
const FRAMES_AFTER_SCENE = 32;
const MAX_FRAMES = 600;

/**
 * Plays one frame, CSS animations included, and returns its pixels as RGBA.
 * @param {Page} page
 * @returns {Promise<Uint8Array>}
 */
async function nextFrame(page) {
  await advance(page, FRAME_MS);
  await page.evaluate((ms) => {
    for (const animation of document.getAnimations()) {
      animation.pause();
      animation.currentTime = Number(animation.currentTime) + ms;
    }
  }, FRAME_MS);
  return new Uint8Array(PNG.sync.read(await page.screenshot()).data);
}

/**
 * Encodes frames as a looping GIF with one palette, storing only the pixels that change.
 * @param {Uint8Array[]} frames
 * @returns {Uint8Array}
 */
function encode(frames) {
  const sample = new Uint8Array(Buffer.concat(frames.filter((_, number) => number % 16 === 8)));
  const palette = quantize(sample, UNCHANGED);
  const gif = GIFEncoder();
  /** @type {Uint8Array | undefined} */
  let previous;
  for (const frame of frames) {
    /** @type {Uint8Array} */
    const indexed = applyPalette(frame, palette);
    const changed = indexed.map((colour, at) => (colour === previous?.[at] ? UNCHANGED : colour));
    const colours = previous ? undefined : [...palette, ...Array(256 - palette.length).fill([0, 0, 0])];
    gif.writeFrame(changed, SIZE.width, SIZE.height, { palette: colours, delay: FRAME_MS, transparent: true, transparentIndex: UNCHANGED, dispose: 1 });
    previous = indexed;
  }
  gif.finish();
  return gif.bytes();
}

/**
 * Films the page at `url`, and returns the GIF.
 * @param {Browser} browser
 * @param {string} url
 */
export async function film(browser, url) {
  const context = await browser.newContext({ viewport: SIZE, serviceWorkers: "block" });
  try {
    await framesOnDemand(context);
    const page = await context.newPage();
    await page.goto(url + QUERY);
    await page.locator(".tl-strip").waitFor();
    await fontsAreThere(page);
    const frames = [];
    for (const [name, selector, text] of SCENES) {
      await (name === RELOAD ? page.reload() : page.getByRole("button", { name, exact: true }).click());
      await page.locator(".tl-strip").waitFor();
      await fontsAreThere(page);
      do {
        if (frames.push(await nextFrame(page)) > MAX_FRAMES) throw new Error(`“${text}” did not follow “${name}”`);
      } while (await page.locator(selector, { hasText: text }).count() === 0);
      for (let frame = 0; frame < FRAMES_AFTER_SCENE; frame += 1) frames.push(await nextFrame(page));
    }
    return encode(frames);
  } finally {
    await context.close();
  }
}
