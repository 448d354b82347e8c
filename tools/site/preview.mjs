// The picture that a chat shows with a link: a PNG of 1200 × 630 with the page's title and a still of its moving picture.

import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { Resvg, initWasm } from "@resvg/resvg-wasm";

const require = createRequire(import.meta.url);
await initWasm(readFile(require.resolve("@resvg/resvg-wasm/index_bg.wasm")));
// No font of the system's: a server may have none.
const fontBuffers = await Promise.all(["Regular", "Bold"].map((weight) => readFile(require.resolve(`inter-ui/web-latin/Inter-${weight}-subset.woff2`))));

const TEXT = { left: 56, width: 480, size: 48 };
const PICTURE = { left: 568, width: 592, height: 542 };

/** The picture's style sheet without what resvg does not know: it has no variables, no `:is()`, no animations, and no media.
 * @param {string} sheet */
function plain(sheet) {
  const [, declared] = /** @type {RegExpExecArray} */ (/^svg\{(.*?)\}/.exec(sheet));
  const tokens = new Map([...declared.matchAll(/--([\w-]+):([^;]+)/g)].map(([, name, value]) => [name, value]));
  // A gradient would make the file three times as large.
  tokens.set("stage-edge", /** @type {string} */ (tokens.get("stage-middle")));
  return sheet
    .replaceAll(/^@media.*$/gm, "")
    .replace(/^svg\{.*\n/, "")
    // These two are inherited, as `color` is.
    .replaceAll(/--(term|kind):/g, "color:")
    .replaceAll(/var\(--(term|kind)\)/g, "currentColor")
    .replaceAll(/var\(--([\w-]+)\)/g, (_, name) => String(tokens.get(name)))
    .replaceAll(/url\("(.*?)"\)/g, "url($1)")
    .replaceAll(/^(.*?):is\((.*?)\)(.*?)\{/gm, (_, before, /** @type {string} */ each, after) => `${each.split(",").map((one) => before + one + after).join()}{`)
    .replace(/font:12px [^}]*/, "font-size:12px");
}

/** The lines of a title, as far as can be told without measuring its letters.
 * @param {string} title
 * @param {number} letters that a line has room for */
function lines(title, letters) {
  return title.split(" ").reduce((lines, word) => {
    const last = lines.at(-1);
    if (last && `${last} ${word}`.length <= letters) lines.splice(-1, 1, `${last} ${word}`);
    else lines.push(word);
    return lines;
  }, /** @type {string[]} */ ([]));
}

/** Draws one.
 * @param {string} title
 * @param {string} kind of page
 * @param {string} picture an SVG that `raftglass picture` has drawn */
export function preview(title, kind, picture) {
  const size = title.length > 60 ? 40 : TEXT.size;
  const escape = (/** @type {string} */ text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  const words = lines(title, Math.floor(TEXT.width / size / 0.53)).map((line, place) => `<tspan x="${TEXT.left}" dy="${place && size * 1.2}">${escape(line)}</tspan>`);
  const still = picture.replace(/<style>([^]*?)<\/style>/, (_, sheet) => `<style>${plain(sheet)}</style>`);
  const placed = still.replace(/<svg (.*?)width="\d+" height="\d+"/, `<svg $1x="${PICTURE.left}" y="44" width="${PICTURE.width}" height="${PICTURE.height}"`);
  const top = 315 - ((words.length - 1) * size * 1.2) / 2;
  const card = `<svg xmlns="http://www.w3.org/2000/svg" width="1200" height="630">
<rect width="1200" height="630" fill="#f2f3f7"/>
<text x="${TEXT.left}" y="88" style="font-size:24px;fill:#555b70">${escape(kind)}</text>
<text y="${top}" style="font-size:${size}px;font-weight:700;fill:#191c28">${words.join("")}</text>
<text x="${TEXT.left}" y="558" style="font-size:24px;font-weight:700;fill:#3346c8">Raftglass</text>
${placed}</svg>`;
  const font = { fontBuffers, defaultFontFamily: "Inter" };
  return new Resvg(card, { font }).render().asPng();
}
