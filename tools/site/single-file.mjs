// Adds the single file to a built site: `node tools/site/single-file.mjs dist` writes the manifest from which the web app packs
// itself (www/single_file/pack.js), and `raftglass.html`. With `--manifest`, it writes only the manifest.

import * as fs from "node:fs/promises";
import { join } from "node:path";
import { pack } from "../../www/single_file/pack.js";

const WWW = new URL("../../www/", import.meta.url);
/** The files that the running page fetches, without *Write Raft* and the module that prints figures. */
const FETCHED = /^((?!split_write|still\.)[^/]+\.wasm|(lessons|challenges)\/.*\.raft|(questions|traces)\/.*|single_file\/pack\.js)$/;
const NOTICES = /^LICENSE/;

/**
 * Returns page.html with the names of a build's files.
 * @param {string} site
 */
async function template(site) {
  const index = await fs.readFile(join(site, "index.html"), "utf8");
  /** @param {string} name */
  const attribute = (name) => {
    const value = index.match(new RegExp(`data-${name}="(?:\\./|/)?([^"]+)"`))?.[1];
    if (!value) throw new Error(`${site}/index.html has no data-${name}`);
    return value;
  };
  const [page, icon, still] = await Promise.all(["single_file/page.html", "icon.svg", "still.html"].map((file) => fs.readFile(new URL(file, WWW), "utf8")));
  return page
    .replace(/\{(version|css|js|wasm)\}/g, (_, name) => attribute(name))
    .replace("{icon}", () => `data:image/svg+xml,${encodeURIComponent(icon)}`)
    .replace("{still}", () => still);
}

const [site, option] = process.argv.slice(2);
const files = (await fs.readdir(site, { recursive: true })).sort();
const manifest = {
  page: await template(site),
  notices: files.filter((file) => NOTICES.test(file)),
  compressed: files.filter((file) => FETCHED.test(file)),
};
await fs.writeFile(join(site, "single_file/manifest.json"), JSON.stringify(manifest));
if (option !== "--manifest") {
  await fs.writeFile(join(site, "raftglass.html"), await pack({}, async (name) => new Blob([await fs.readFile(join(site, name))])));
}
