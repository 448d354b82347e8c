// Makes the site's pages about lessons, challenges, rules and short answers, which need no scripts:
// `node tools/site/learn-pages.mjs GENERATED dist` writes them to dist/learn. tools/site/learn_pages.rs has written their texts and
// pictures to the folder GENERATED.
//
// RAFTGLASS_SITE_URL is the address that the site will have. Previews in chats and a sitemap need it: without it there are none.

import * as fs from "node:fs/promises";
import { dirname, join } from "node:path";
import { articlePages } from "./learn-article.mjs";
import { escaped } from "./learn-course.mjs";
import { indexPage, pageOf } from "./learn-html.mjs";
import { hashOf } from "./manifest.mjs";

/** @import { Content } from "./learn-html.mjs" */

const WWW = new URL("../../www/", import.meta.url);

/** The site's address, with a slash at its end; null if it is not set. */
function siteUrl() {
  const set = process.env.RAFTGLASS_SITE_URL;
  if (!set) return null;
  if (!URL.canParse(set) || !/^https?:$/.test(new URL(set).protocol)) {
    throw new Error(`RAFTGLASS_SITE_URL has to be an address such as https://raft.example.org/, not ${set}`);
  }
  return new URL("./", set.replace(/\/*$/, "/")).href;
}

/** The page's colours, for those who prefer light and dark ones, and the style sheet of these pages. */
async function style() {
  const sheets = ["styles/common/tokens.css", "styles/learn/static-pages.css"];
  const [base, own] = await Promise.all(sheets.map((file) => fs.readFile(new URL(file, WWW), "utf8")));
  const tokens = (/** @type {string} */ selector) => {
    const found = base.split(`${selector} {`)[1]?.split("}")[0];
    if (!found) throw new Error(`www/styles/common/tokens.css has no ${selector}`);
    return `:root {${found}}\n`;
  };
  return `${tokens("\n:root")}@media screen and (prefers-color-scheme: dark) {\n${tokens(':root[data-theme="dark"]')}}\n${own}`;
}

/**
 * Adds a link to these pages for visitors without JavaScript to the start page. If the site's URL is known, also adds the Open Graph
 * tags and a link to the sitemap. Copies of the page that lack `learn/` remove the first link again (build.rs, tools/site/api.mjs).
 * @param {string} site
 * @param {string | null} url
 */
async function completeStartPage(site, url) {
  const file = join(site, "index.html");
  let html = await fs.readFile(file, "utf8");
  const link = await fs.readFile(new URL("learn/noscript-link.html", WWW), "utf8");
  if (!html.includes(link)) html = html.replace("</noscript>", () => `${link}</noscript>`);
  if (url) {
    const description = html.match(/<meta name="description" content="([^"]*)"/)?.[1];
    if (!description) throw new Error(`${file} has no description`);
    const tags = { type: "website", title: "Raftglass", description, url: escaped(url), image: `${escaped(url)}learn/index.png` };
    const head = [
      ...Object.entries(tags).map(([name, value]) => `<meta property="og:${name}" content="${value}">`),
      '<meta name="twitter:card" content="summary_large_image">',
      `<link rel="sitemap" type="application/xml" href="${escaped(url)}sitemap.xml">`,
    ];
    html = html.replace("</head>", () => `${head.join("")}</head>`);
  }
  await fs.writeFile(file, html);
}

/** @param {string} url of the site
 * @param {string[]} paths */
function sitemap(url, paths) {
  const rows = paths.map((path) => `<url><loc>${escaped(url + path)}</loc></url>\n`);
  return `<?xml version="1.0" encoding="UTF-8"?>\n<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">\n${rows.join("")}</urlset>\n`;
}

const [generated, site] = process.argv.slice(2);
const url = siteUrl();
/** @type {Content} */
const content = JSON.parse(await fs.readFile(join(generated, "pages.json"), "utf8"));
const folder = join(site, "learn");
await fs.cp(generated, folder, { recursive: true, filter: (file) => !file.endsWith(".json") });
await fs.copyFile(new URL("icon.svg", WWW), join(folder, "icon.svg"));
const sheet = await style();
await fs.writeFile(join(folder, "learn.css"), sheet);

const pages = [indexPage(content, url), ...content.sections.flatMap((section) => section.pages.map((_, place) => pageOf(content, section, place, url)))];
pages.push(...articlePages(content, url, pages[0].picture, site));
for (const { path, html } of pages) {
  const file = join(site, path);
  await fs.mkdir(dirname(file), { recursive: true });
  // These pages have no script that could recover from a missing file, so its path stays the same.
  await fs.writeFile(file, html.replace("learn/learn.css", `$&?${hashOf(sheet)}`));
}
await completeStartPage(site, url);
if (url) {
  await fs.writeFile(join(site, "sitemap.xml"), sitemap(url, ["", ...pages.map(({ path }) => path)]));
  // Crawlers read robots.txt only at the root of a host.
  if (new URL(url).pathname === "/") await fs.writeFile(join(site, "robots.txt"), `Sitemap: ${url}sitemap.xml\n`);
  const { preview } = await import("./preview.mjs");
  for (const { path, title, kind, picture } of pages) {
    await fs.writeFile(join(site, path.replace(/html$/, "png")), preview(title, kind, await fs.readFile(join(folder, picture), "utf8")));
  }
}
