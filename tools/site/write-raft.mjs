// Makes what *Write Raft* fetches of its own, in the folder `write` of a built site: `node tools/site/write-raft.mjs dist`. The editor and
// the interpreter come from npm; their licences go to those of the program, where they are listed.

import * as fs from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

const SOURCES = fileURLToPath(new URL("../../www/write_raft/", import.meta.url));
const SKELETON = fileURLToPath(new URL("../../src/cli/lab/skeleton/", import.meta.url));
const PACKAGE = /^(.*node_modules\/((?:@[^/]+\/)?[^/]+))\//;

/**
 * The packages of which something is in what esbuild has made, each with its folder.
 * @param {import("esbuild").Metafile} metafile
 */
function packages({ inputs }) {
  return new Map(Object.keys(inputs).map((file) => PACKAGE.exec(file)).filter((match) => match !== null).map(([, folder, name]) => [name, folder]));
}

/**
 * @param {string} file
 * @param {Map<string, string>} found
 */
async function addLicences(file, found) {
  const parts = [];
  for (const [name, folder] of [...found].sort()) {
    const { version, license } = JSON.parse(await fs.readFile(join(folder, "package.json"), "utf8"));
    const text = await fs.readFile(join(folder, "LICENSE"), "utf8");
    parts.push(`${"-".repeat(80)}\n${name} ${version}: ${license}\n${"-".repeat(80)}\n\n${text.trim()}\n`);
  }
  await fs.appendFile(file, `\nThe editor and the interpreter of "Write Raft" contain these packages:\n\n${parts.join("\n")}`);
}

const site = process.argv[2];
const folder = join(site, "write");
await fs.mkdir(folder, { recursive: true });
const { metafile } = await build({
  entryPoints: ["editor.js", "worker.js"].map((file) => join(SOURCES, file)), outdir: folder,
  bundle: true, minify: true, format: "esm", legalComments: "none", logLevel: "warning", metafile: true,
  // What the oldest supported browsers understand.
  target: ["chrome110", "firefox115", "safari16.4"],
  conditions: ["browser"],
});
// The program that one begins with is that of the terminal.
await fs.cp(join(SKELETON, "my_raft.js"), join(folder, "my_raft.js"));
await fs.cp(join(SKELETON, "my_raft.zh.js"), join(folder, "zh/my_raft.js"));
const quickjs = createRequire(import.meta.url).resolve("@jitl/quickjs-wasmfile-release-sync/wasm");
await fs.copyFile(quickjs, join(folder, "quickjs.wasm"));
const licences = join(site, "LICENSES.txt");
if (await fs.stat(licences).catch(() => null)) await addLicences(licences, packages(metafile));
