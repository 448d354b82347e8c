// Lists the changes to the documented modules that break a program of the latest release. Each needs an upgrade step in the changelog.
//
// Usage: node tools/release/semver.mjs RELEASE_JSON_FOLDER WORKSPACE_JSON_FOLDER

import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

import { mergeCrates } from "./rustdoc-merge.mjs";

/** @typedef {import("./rustdoc-merge.mjs").Crate} Crate */
/** @typedef {{ lint: string, message: string, file: string }} Finding */

/** The sources of the documented modules. */
const DOCUMENTED_SOURCES = /^crates\/(raft\/|node\/|sim\/|trace\/src\/write\.rs|script\/src\/script\/record_format\.rs)/;

/**
 * @param {string} file
 * @returns {Crate}
 */
const readCrate = (file) => JSON.parse(readFileSync(file, "utf8"));

/**
 * Writes a crate without blanket impls, which no lint needs and which slow all of them down.
 * @param {Crate} crate
 * @param {string} file
 */
function writeCrate(crate, file) {
  for (const item of Object.values(crate.index)) {
    if (item.inner.impl?.blanket_impl) delete crate.index[item.id];
  }
  for (const { inner } of Object.values(crate.index)) {
    const type = inner.struct ?? inner.enum;
    if (type) type.impls = type.impls.filter((/** @type {number} */ id) => id in crate.index);
    if (inner.trait) inner.trait.implementations = inner.trait.implementations.filter((/** @type {number} */ id) => id in crate.index);
  }
  writeFileSync(file, JSON.stringify(crate));
}

/**
 * Returns a workspace as one crate. Throws if a member is missing, because none of its items would be compared.
 * @param {string} folder
 */
function readWorkspace(folder) {
  const root = readCrate(join(folder, "raftglass.json"));
  const members = Object.values(root.external_crates).filter(({ name }) => name.startsWith("raftglass_"));
  return mergeCrates([root, ...members.map(({ name }) => readCrate(join(folder, `${name}.json`)))]);
}

/**
 * Returns the breaking changes between two JSON files. Throws if cargo-semver-checks fails for another reason.
 * @param {string} baseline
 * @param {string} current
 * @returns {Finding[]}
 */
function breakingChanges(baseline, current) {
  const options = ["--baseline-rustdoc", baseline, "--current-rustdoc", current, "--release-type", "minor", "--color", "never"];
  const { status, stdout, stderr, error } = spawnSync("cargo-semver-checks", ["semver-checks", ...options], { encoding: "utf8" });
  if (error) throw error;
  const failures = stdout.split(/^--- /m).filter((section) => section.startsWith("failure "));
  if (!/Checked .* [1-9]\d* checks/.test(stderr) || (status !== 0 && failures.length === 0)) {
    throw new Error(`cargo-semver-checks failed. After an update of Rust, raise its version in tools/dev/setup.sh.\n${stderr}`);
  }
  return failures.flatMap((section) => {
    const lint = section.slice("failure ".length, section.indexOf(":"));
    return section.split("Failed in:")[1].trim().split("\n").map((line) => {
      const [, message = line.trim(), file = ""] = /^\s*(.*?),? (?:previously )?(?:in|at) (?:file )?(\S+):\d+$/.exec(line) ?? [];
      return { lint, message, file };
    });
  });
}

const [release, workspace] = process.argv.slice(2);
const [baseline, current] = ["baseline.json", "current.json"].map((name) => join(dirname(workspace), name));
writeCrate(readWorkspace(release), baseline);
writeCrate(readWorkspace(workspace), current);
const breaks = breakingChanges(baseline, current).filter(({ file }) => file === "" || DOCUMENTED_SOURCES.test(file));
for (const { lint, message, file } of breaks) console.log(`${lint}: ${message} (${file})`);
console.log(`${breaks.length} breaking changes since the latest release`);
