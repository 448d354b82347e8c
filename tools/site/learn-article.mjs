// Completes the article "Raft in ten minutes" for a built site: still pictures, preloading, and links to the pages of short answers.

import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { escaped } from "./learn-course.mjs";
import { previewTags } from "./learn-html.mjs";

/** @import { Content, Page } from "./learn-html.mjs" */

/** The parts of the split program that a figure needs (src/page/app/lazy.rs), by page. */
const PARTS = {
  "learn/raft/index.html": ["stage", "lessons"],
  "learn/raft/zh.html": ["stage", "lessons", "chinese"],
};

/** Number of chunks with a preload hint. They keep the connection busy until preload.js runs, after the first layout. */
const HINTED_CHUNKS = 2;

/** A chunk's loader in the minified glue: `LOADER=f(()=>{… new URL("./FILE", …) …},[LOADER,…])`. */
const CHUNK_LOADER = /([\w$]+)=(?:[\w$]+\()+\(\)=>\{[^{}]*?"\.\/([\w-]+\.wasm)".*?\},\[([\w$,]*)\]\)/g;

/**
 * Returns the tags that preload parts of the program, with the shared chunks that they depend on. An unsplit site has none.
 * @param {string} site
 * @param {string[]} parts
 */
function preloadTags(site, parts) {
  const names = readdirSync(site);
  if (!names.some((name) => name.startsWith("split_"))) return "";
  const [glue] = names.filter((name) => /^raftglass-.*\.js$/.test(name));
  const loaders = [...readFileSync(join(site, glue), "utf8").matchAll(CHUNK_LOADER)]
    .map(([, name, file, dependencies]) => ({ name, file, dependencies: dependencies.split(",") }));
  const roots = loaders.filter(({ file }) => parts.some((part) => file.startsWith(`split_${part}-`)));
  if (roots.length !== parts.length) throw new Error(`${glue} lacks a loader for one of these parts: ${parts.join(", ")}`);
  const shared = loaders.filter(({ name }) => roots.some(({ dependencies }) => dependencies.includes(name)));
  /** @param {string} file */
  const size = (file) => statSync(join(site, file)).size;
  const files = [...shared, ...roots].map(({ file }) => file).sort((one, other) => size(other) - size(one));
  const hints = files.slice(0, HINTED_CHUNKS)
    .map((file) => `<link rel="preload" href="../../${file}" as="fetch" fetchpriority="low" media="(scripting: enabled)">\n`);
  return `${hints.join("")}<script defer src="preload.js" data-chunks="${files.join(" ")}"></script>\n`;
}

/**
 * Returns the article in each language.
 * @param {Content} content
 * @param {string | null} url of the site
 * @param {string} picture for previews of links
 * @param {string} site folder of the built site
 * @returns {Page[]}
 */
export function articlePages({ stills = {} }, url, picture, site) {
  /** @param {string} startTag of a figure @param {string} script */
  const withStills = (startTag, script) => {
    const items = (stills[script] ?? []).map(({ svg, text }) => `<li>${svg}${escaped(text)}</li>`);
    return `${startTag}<ol class="stills" slot="poster">${items.join("")}</ol>`;
  };
  return Object.entries(PARTS).map(([path, parts]) => {
    const source = readFileSync(`www/${path}`, "utf8");
    const [title, about] = [/<title>(.*)</, /name="description" content="(.*)"/].map((pattern) => source.split(pattern)[1]);
    const html = source
      .replace(/<raft-glass [^>]*?src="([^"]+)"[^>]*>/g, withStills)
      // Without those pages, a question links to its lesson: under `trunk serve`, and in the CLI's copy (api.mjs, build.rs).
      .replace(/href="([^"]*)" data-answer="([^"]*)"/g, 'href="../answers/$2.html" hreflang="en" data-lesson="$1"')
      .replace("<script", (firstScript) => preloadTags(site, parts) + firstScript)
      .replace("</head>", () => `${previewTags({ title, about, path, url })}\n</head>`);
    // The font of the previews has no Chinese.
    return { path, html, title: "Raft in ten minutes", kind: "An article with live figures", picture };
  });
}
