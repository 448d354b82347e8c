// Puts what a first visit does not need into files of its own: `node tools/site/split.mjs dist PROGRAM`, where PROGRAM is
// what cargo has built with the feature `split`, and dist is where trunk has put its page.
//
// trunk cannot do this (https://github.com/trunk-rs/trunk/issues/1022): the program must be split before wasm-bindgen
// sees it. So here the program and its glue are made once more and take the places of trunk's.

import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import * as fs from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { build } from "esbuild";
import { findSection, leb128, optimize } from "./wasm-opt.mjs";

const IMPORT_SECTION = 2;
const LINK = "__wasm_split.js";

const run = promisify(execFile);

/** `text` with another name for a file in it; it must be there. */
function rename(text, file, name) {
  const renamed = text.replaceAll(`"./${file}"`, `"./${name}"`);
  if (renamed === text) throw new Error(`${file} is not where it was expected`);
  return renamed;
}

/**
 * The program and its glue with numbers in place of the 350 names that they share, which end in random digits: 7 kB less to
 * fetch, compressed.
 */
function number(program, glue) {
  const { sizeAt, start, end } = findSection(program, IMPORT_SECTION);
  const withLength = (name) => String.fromCharCode(...leb128(name.length)) + name;
  let section = program.toString("latin1", start, end);
  const imports = WebAssembly.Module.imports(new WebAssembly.Module(program)).filter(({ module }) => !module.endsWith(LINK));
  for (const [place, { name }] of imports.entries()) {
    section = section.replaceAll(withLength(name), withLength(`_${place}`));
    glue = glue.replaceAll(name, `_${place}`);
  }
  const resized = [Buffer.from(leb128(section.length)), Buffer.from(section, "latin1")];
  return { program: Buffer.concat([program.subarray(0, sizeAt), ...resized, program.subarray(end)]), glue };
}

/** The split files are compiled while they arrive, whatever type a host gives them, as the program is. */
function fetchAnyType(link) {
  const compile = `async function compile(url) {
    const { body } = await fetch(url);
    return WebAssembly.compileStreaming(new Response(body, { headers: { "content-type": "application/wasm" } }));
  }`;
  const compiling = link.replaceAll("fetch(new URL(", "compile(new URL(");
  return `${compiling.replaceAll("WebAssembly.instantiateStreaming(src, ", "WebAssembly.instantiate(await src, ")}\n${compile}`;
}

/** Optimizes the files that were split off into the site, under names with their hash. */
async function place(parts, folder, site, link) {
  for (const part of parts) {
    const optimized = join(folder, `${part}.small`);
    await optimize(join(folder, part), optimized);
    const hash = createHash("sha256").update(await fs.readFile(optimized)).digest("hex").slice(0, 16);
    const name = `${part.replace(/\.wasm$/, "")}-${hash}.wasm`;
    await fs.copyFile(optimized, join(site, name));
    link = rename(link, part, name);
  }
  return link;
}

async function split(site, program, folder) {
  const placed = (await fs.readdir(site)).find((file) => file.endsWith("_bg.wasm"));
  if (!placed) throw new Error(`${site} holds no program: was the page built?`);
  const stem = placed.replace("_bg.wasm", "");
  await run("wasm-split-cli", [program, folder, "--out-name", stem]);
  const parts = (await fs.readdir(folder)).filter((file) => file.endsWith(".wasm") && file !== `${stem}.wasm`);
  const bound = join(folder, "bound");
  await run("wasm-bindgen", [
    "--target", "web", "--keep-debug", "--no-typescript", "--keep-lld-exports", "--out-name", stem, "--out-dir", bound,
    join(folder, `${stem}.wasm`),
  ]);
  await optimize(join(bound, placed), join(site, placed));
  const numbered = number(await fs.readFile(join(site, placed)), await fs.readFile(join(bound, `${stem}.js`), "utf8"));
  await fs.writeFile(join(site, placed), numbered.program);
  await fs.writeFile(join(bound, `${stem}.js`), numbered.glue);
  const link = fetchAnyType(await fs.readFile(join(folder, LINK), "utf8"));
  await fs.writeFile(join(bound, LINK), await place(parts, folder, site, link));
  await build({
    entryPoints: [join(bound, `${stem}.js`)], outfile: join(site, `${stem}.js`), allowOverwrite: true,
    bundle: true, format: "esm", legalComments: "none", logLevel: "warning",
    // The glue names the same module once for each part.
    logOverride: { "duplicate-object-key": "silent" },
  });
}

const [site, program] = process.argv.slice(2);
const folder = await fs.mkdtemp(join(tmpdir(), "raftglass-split-"));
try {
  await split(site, program, folder);
} finally {
  await fs.rm(folder, { recursive: true });
}
