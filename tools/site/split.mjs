// Puts what a first visit does not need into files of its own. The program must be built with the feature `split`.
//
// trunk cannot do this (https://github.com/trunk-rs/trunk/issues/1022): the program must be split before wasm-bindgen
// sees it. So here the program and its glue are made once more and take the places of trunk's.

import { execFile } from "node:child_process";
import * as fs from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { build } from "esbuild";
import { findSection, leb128, optimize } from "./wasm-opt.mjs";

const IMPORT_SECTION = 2;
const LINK = "__wasm_split.js";

const run = promisify(execFile);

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

/**
 * The split files are compiled while they arrive, whatever type a host gives them, as the program is. A figure of the article
 * uses the modules of www/learn/preload.js instead. Reading them throws if the parent page has another origin.
 */
function fetchAnyType(link) {
  const compile = `async function compile(url) {
    try {
      const preloaded = await parent.raftglassChunks?.get(url.href);
      if (preloaded) return preloaded;
    } catch {}
    const { body } = await fetch(url);
    return WebAssembly.compileStreaming(new Response(body, { headers: { "content-type": "application/wasm" } }));
  }`;
  const compiling = link.replaceAll("fetch(new URL(", "compile(new URL(");
  return `${compiling.replaceAll("WebAssembly.instantiateStreaming(src, ", "WebAssembly.instantiate(await src, ")}\n${compile}`;
}

/** `glue` is the name of trunk's JavaScript file, whose hash need not be that of its program. */
export async function split(site, program, glue) {
  const folder = await fs.mkdtemp(join(site, "split-"));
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
  await fs.writeFile(join(bound, LINK), link);
  for (const part of parts) await optimize(join(folder, part), join(site, part));
  await build({
    entryPoints: [join(bound, `${stem}.js`)], outfile: join(site, glue), allowOverwrite: true,
    bundle: true, format: "esm", legalComments: "none", logLevel: "warning",
    // The glue names the same module once for each part.
    logOverride: { "duplicate-object-key": "silent" },
  });
  await fs.rm(folder, { recursive: true });
}
