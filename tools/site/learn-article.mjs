// Completes the article "Raft in ten minutes" for a built site: still pictures for print and for readers without JavaScript.

import { readFileSync } from "node:fs";
import { escaped } from "./learn-course.mjs";
import { previewTags } from "./learn-html.mjs";

/** @import { Content, Page } from "./learn-html.mjs" */

/**
 * Returns the article in each language.
 * @param {Content} content
 * @param {string | null} url of the site
 * @param {string} picture for previews of links
 * @returns {Page[]}
 */
export function articlePages({ stills = {} }, url, picture) {
  /** @param {string} figure the HTML of a figure, without its end tag */
  const withStills = (figure) => figure + [...figure.matchAll(/src="([^"]+\.raft)"/g)].map(([, script]) => {
    const title = readFileSync(`www/learn/raft/${script}`, "utf8").match(/^\/\/ (.*)/)?.[1];
    const steps = (stills[script] ?? []).map(({ svg, text }, index, all) => {
      const heading = title ? `<b>${escaped(title)} (${index + 1}/${all.length})</b><br>` : "";
      return `<li>${svg}${heading}${escaped(text)}</li>`;
    });
    return `<ol class="stills">${steps.join("")}</ol>\n`;
  }).join("");
  return ["learn/raft/index.html", "learn/raft/zh.html"].map((path) => {
    const source = readFileSync(`www/${path}`, "utf8");
    const [title, about] = [/<title>(.*)</, /name="description" content="(.*)"/].map((pattern) => source.split(pattern)[1]);
    const html = source.replace(/<figure>.*?(?=<\/figure>)/gs, withStills).replace("</head>", () => `${previewTags({ title, about, path, url })}\n</head>`);
    // The font of the previews has no Chinese.
    return { path, html, title: "Raft in ten minutes", kind: "An article with live figures", picture };
  });
}
