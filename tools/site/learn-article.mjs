// Completes the article "Raft in ten minutes" for a built site: still pictures, and links to the pages of short answers.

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
  /** @param {string} startTag of a figure @param {string} script */
  const withStills = (startTag, script) => {
    const items = (stills[script] ?? []).map(({ svg, text }) => `<li>${svg}${escaped(text)}</li>`);
    return `${startTag}<ol class="stills" slot="poster">${items.join("")}</ol>`;
  };
  return ["learn/raft/index.html", "learn/raft/zh.html"].map((path) => {
    const source = readFileSync(`www/${path}`, "utf8");
    const [title, about] = [/<title>(.*)</, /name="description" content="(.*)"/].map((pattern) => source.split(pattern)[1]);
    const html = source
      .replace(/<raft-glass [^>]*?src="([^"]+)"[^>]*>/g, withStills)
      // Without those pages, a question links to its lesson: under `trunk serve`, and in the CLI's copy (api.mjs, build.rs).
      .replace(/href="([^"]*)" data-answer="([^"]*)"/g, 'href="../answers/$2.html" hreflang="en" data-lesson="$1"')
      .replace("</head>", () => `${previewTags({ title, about, path, url })}\n</head>`);
    // The font of the previews has no Chinese.
    return { path, html, title: "Raft in ten minutes", kind: "An article with live figures", picture };
  });
}
