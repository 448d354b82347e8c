// Makes the JavaScript API's package: `node tools/site/api.mjs PROGRAM FOLDER`, where PROGRAM is the library as cargo has built
// it for wasm32 with the feature `api`. FOLDER is then an npm package, and an ES module for browsers as it stands.
// `node tools/site/api.mjs --cli PROGRAM FOLDER` then adds the program `npm_cli`, with the page of dist/ if one is there.
// `node tools/site/api.mjs --test PROGRAM FOLDER` writes only the unoptimized API, for `./dev test --rest`.

import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import * as fs from "node:fs/promises";
import { join, posix } from "node:path";
import { promisify } from "node:util";
import { brotliCompressSync, constants } from "node:zlib";
import { readManifest } from "./manifest.mjs";
import { optimize } from "./wasm-opt.mjs";

const run = promisify(execFile);

/** The manifest at the top of the repository, as it is for the package by itself: its files stand in dist/api there. */
async function manifest() {
  const { files, scripts, ...manifest } = JSON.parse((await fs.readFile("package.json", "utf8")).replaceAll("dist/api/", ""));
  return `${JSON.stringify(manifest, null, 2)}\n`;
}

/**
 * Returns the package's README: the manual's page about the API. The package lacks the rest of the repository, so each relative
 * link becomes its text, followed by the file's path in the repository.
 * @returns {Promise<string>}
 */
async function readme() {
  const folder = "docs/reference";
  const page = await fs.readFile(join(folder, "javascript-api.md"), "utf8");
  const codeOrRelativeLink = /(`+).*?\1|\[([^\]]+)\]\((?!https?:)([^)#]+)[^)]*\)/gs;
  return page.replace(codeOrRelativeLink, (match, ticks, text, path) => ticks ? match : `${text} (\`${posix.join(folder, path)}\` in the repository)`);
}

/** Writes the optimized module `name` and its JavaScript bindings. */
async function bind(program, folder, name) {
  const bound = join(folder, `${name}_bg.wasm`);
  await run("wasm-bindgen", ["--target", "web", "--no-typescript", "--out-name", name, "--out-dir", folder, program]);
  await optimize(bound, bound);
}

/**
 * Adds the CLI's bindings, and `cli.br` with its module and the page. They form one Brotli stream, because the modules repeat
 * much of each other: first a line of JSON with each file's name and length, then their bytes. The CLI's module comes first.
 * The stream's dictionary is the API's module, which has much of the same code.
 * @param {string} program
 * @param {string} folder
 */
async function addCli(program, folder) {
  const bound = join(folder, "..");
  await bind(program, bound, "npm_cli");
  await fs.copyFile(join(bound, "npm_cli.js"), join(folder, "npm_cli.js"));
  const files = [{ name: "npm_cli_bg.wasm", bytes: await fs.readFile(join(bound, "npm_cli_bg.wasm")) }, ...await pageFiles("dist")];
  const index = Buffer.from(`${JSON.stringify(files.map(({ name, bytes }) => [name, bytes.length]))}\n`);
  const archive = Buffer.concat([index, ...files.map(({ bytes }) => bytes)]);
  const params = { [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS };
  const dictionary = await fs.readFile(join(folder, "raftglass_bg.wasm"));
  await fs.writeFile(join(folder, "cli.br"), brotliCompressSync(archive, { params, dictionary }));
}

/**
 * Returns the files of the built page, without this package, the example hosts, and what only a hosted site needs.
 * @param {string} site
 * @returns {Promise<{name: string, bytes: Buffer}[]>}
 */
async function pageFiles(site) {
  if (!existsSync(join(site, "manifest.txt"))) return [];
  const names = readManifest(site).filter(({ role }) => role !== "hosted" && role !== "print").map(({ path }) => path);
  // The copy has no learn/ to link to.
  const link = await fs.readFile("www/learn/noscript-link.html", "utf8");
  return Promise.all(names.map(async (name) => {
    const bytes = await fs.readFile(join(site, name));
    if (!name.endsWith(".html")) return { name, bytes };
    const html = bytes.toString().replace(link, "")
      .replaceAll('href="../answers/', 'data-answer="').replaceAll('hreflang="en" data-lesson=', "href=");
    return { name, bytes: Buffer.from(html) };
  }));
}

async function make(program, folder) {
  await fs.rm(folder, { recursive: true, force: true });
  await bind(program, folder, "raftglass");
  for (const file of ["index.js", "node.js", "cluster.js", "cli.js", "index.d.ts", "view.d.ts", "events.d.ts", "trace.d.ts"]) await fs.copyFile(join("www/api", file), join(folder, file));
  for (const file of ["LICENSE-MIT", "LICENSE-APACHE"]) await fs.copyFile(file, join(folder, file));
  await fs.cp("hook", join(folder, "hook"), { recursive: true });
  await fs.writeFile(join(folder, "README.md"), await readme());
  await fs.writeFile(join(folder, "package.json"), await manifest());
}

/**
 * Writes only the API, without optimizing it.
 * @param {string} program
 * @param {string} folder
 */
async function makeForTests(program, folder) {
  await run("wasm-bindgen", ["--target", "web", "--no-typescript", "--out-name", "raftglass", "--out-dir", folder, program]);
  await fs.cp("www/api", folder, { recursive: true });
  await fs.writeFile(join(folder, "package.json"), await manifest());
}

const [program, folder] = process.argv.slice(-2);
const step = { "--cli": addCli, "--test": makeForTests }[process.argv[2]] ?? make;
await step(program, folder);
