// Builds the site's still.wasm: `node tools/site/still.mjs PROGRAM FILE`, where PROGRAM is src/still.rs, compiled for wasm32.
//
// The program is linked against the page's crates, so it also has wasm-bindgen's exports and custom sections. Without those,
// wasm-opt removes the code that only they need.

import * as fs from "node:fs/promises";
import { findSection, leb128, optimize, readNumber } from "./wasm-opt.mjs";

const CUSTOM_SECTION = 0;
const EXPORT_SECTION = 7;
/** The exports that www/embedding/still.js uses. */
const EXPORTS = ["memory", "allocate", "render"];

/**
 * @param {Buffer} module
 * @returns {Buffer}
 */
function withoutCustomSections(module) {
  const section = findSection(module, CUSTOM_SECTION);
  return section ? withoutCustomSections(Buffer.concat([module.subarray(0, section.sizeAt - 1), module.subarray(section.end)])) : module;
}

/** @param {Buffer} module */
function withoutOtherExports(module) {
  const section = findSection(module, EXPORT_SECTION);
  if (!section) throw new Error("the program has no exports");
  const kept = [];
  let [, offset] = readNumber(module, section.start);
  while (offset < section.end) {
    // An export consists of its name, one byte for its kind, and an index.
    const [length, nameAt] = readNumber(module, offset);
    const [, end] = readNumber(module, nameAt + length + 1);
    if (EXPORTS.includes(module.toString("utf8", nameAt, nameAt + length))) kept.push(module.subarray(offset, end));
    offset = end;
  }
  const contents = Buffer.concat([Buffer.from(leb128(kept.length)), ...kept]);
  return Buffer.concat([module.subarray(0, section.sizeAt), Buffer.from(leb128(contents.length)), contents, module.subarray(section.end)]);
}

const [program, file] = process.argv.slice(2);
await fs.writeFile(file, withoutOtherExports(withoutCustomSections(await fs.readFile(program))));
// The function table keeps a few of wasm-bindgen's imports alive. They are never called, since the view uses no JavaScript.
await optimize(file, file, ["--remove-imports"]);
// Cached copies of embed.js instantiate the module without imports.
const imports = WebAssembly.Module.imports(new WebAssembly.Module(await fs.readFile(file)));
if (imports.length > 0) throw new Error(`${file} must have no imports, but has ${imports.map(({ name }) => name).join(", ")}`);
