// Completes the article "Raft in ten minutes" for a built site: still pictures for print and for readers without JavaScript.

import { readFile } from "node:fs/promises";
import { escaped } from "./learn-course.mjs";
import { previewTags } from "./learn-html.mjs";

/** @import { Content, Page } from "./learn-html.mjs" */

/**
 * Returns the article in each language.
 * @param {Content} content
 * @param {string | null} url of the site
 * @param {string} picture for previews of links
 * @returns {Promise<Page[]>}
 */
export function articlePages({ stills = {} }, url, picture) {
  /** @param {string} figure the HTML of a figure, without its end tag */
  const withStills = (figure) => figure + [...figure.matchAll(/src="([^"]+\.raft)"/g)].map(([, script]) => {
    const steps = (stills[script] ?? []).map(({ svg, text }) => `<li>${svg}${escaped(text)}</li>`);
    return `<ol class="stills">${steps.join("")}</ol>\n`;
  }).join("");
  return Promise.all(["learn/raft/index.html", "learn/raft/zh.html"].map(async (path) => {
    const source = await readFile(`www/${path}`, "utf8");
    const [title, about] = [/<title>(.*)</, /name="description" content="(.*)"/].map((pattern) => source.split(pattern)[1]);
    const html = source.replace(/<figure>.*?(?=<\/figure>)/gs, withStills).replace("</head>", () => `${previewTags({ title, about, path, url })}\n</head>`);
    // The font of the previews has no Chinese.
    return { path, html, title: "Raft in ten minutes", kind: "An article with live figures", picture };
  }));
}
