// Makes the scripts and style sheets of a built site smaller, in place: `node tools/site/minify.mjs dist`.

import * as fs from "node:fs/promises";
import { extname, join } from "node:path";
import { build, transform } from "esbuild";

// What the oldest supported browsers understand.
const TARGET = ["chrome110", "firefox115", "safari16.4"];
const LOADERS = { ".js": "js", ".css": "css" };
/** No module: without a scope of its own it would keep all its names. */
const SCRIPT = /\bboot\.js$/;

async function minify(path) {
  const loader = LOADERS[extname(path)];
  if (!loader) return;
  const source = await fs.readFile(path, "utf8");
  // What the page's loader says in Chinese is half as long as itself than as escapes, which a host page of another encoding needs.
  const own = SCRIPT.test(path) ? { format: "iife", charset: "utf8" } : {};
  const { code } = await transform(source, { loader, ...own, minify: true, target: TARGET, legalComments: "none" });
  await fs.writeFile(path, code);
}

const folder = process.argv[2];
// A host page fetches one file for the element.
const element = join(folder, "embed.js");
await build({ entryPoints: [element], outfile: element, allowOverwrite: true, bundle: true, minify: true, format: "esm", logLevel: "warning" });
await fs.rm(join(folder, "embedding"), { recursive: true });
// The examples are there to be read, and the JavaScript API is a package as it stands.
const shipped = (await fs.readdir(folder, { recursive: true })).filter((file) => !/^(api|examples)\b/.test(file));
const files = shipped.map((file) => join(folder, file));
await Promise.all(files.map(minify));
