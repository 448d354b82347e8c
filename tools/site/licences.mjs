// The licences of the crates that a program contains: `node tools/site/licences.mjs FEATURES FILE [MACHINE]`, where FEATURES are
// those of the crate with commas between, and the machine is wasm32 unless it is named. Each text stands once, after the names
// of the crates that have it.

import { execFile } from "node:child_process";
import * as fs from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";

const NAMED = /^(licen[cs]e|copying|notice|unlicense)/i;

/**
 * Returns the other authors' crates that are linked into the program. `cargo metadata` alone would add the features that
 * dev-dependencies enable.
 * @param {string} features
 * @param {string} machine
 */
async function contained(features, machine) {
  const cargo = async (...words) => (await promisify(execFile)("cargo", [...words, "--locked", `--features=${features}`], { maxBuffer: 1 << 28 })).stdout;
  const tree = await cargo("tree", "--package=raftglass", `--target=${machine}`, "--edges=normal,no-proc-macro", "--prefix=none");
  const linked = new Set(tree.match(/^\S+ v\S+/gm));
  const { packages } = JSON.parse(await cargo("metadata", "--format-version=1", `--filter-platform=${machine}`));
  return packages.filter(({ name, version, source }) => source && linked.has(`${name} v${version}`));
}

/** The texts in a crate's folder. */
async function texts({ manifest_path: manifest }) {
  const folder = dirname(manifest);
  const files = (await fs.readdir(folder)).filter((file) => NAMED.test(file)).sort();
  const read = await Promise.all(files.map((file) => fs.readFile(join(folder, file), "utf8").catch(() => "")));
  return read.map((text) => text.replace(/\r/g, "").trim()).filter((text) => text);
}

async function write(features, file, machine = "wasm32-unknown-unknown") {
  const crates = (await contained(features, machine)).sort((one, other) => (one.name < other.name ? -1 : 1));
  const byText = new Map();
  for (const crate of crates) for (const text of await texts(crate)) byText.set(text, [...(byText.get(text) ?? []), crate.name]);
  const list = crates.map(({ name, version, license }) => `${name} ${version}: ${license}`);
  const parts = [...byText].map(([text, names]) => `${"-".repeat(80)}\n${names.join(", ")}\n${"-".repeat(80)}\n\n${text}\n`);
  const head = "The program contains the Rust standard library (MIT or Apache-2.0) and these crates:";
  await fs.writeFile(file, `${head}\n\n${list.join("\n")}\n\n${parts.join("\n")}`);
}

const [features, file, machine] = process.argv.slice(2);
await write(features, file, machine);
