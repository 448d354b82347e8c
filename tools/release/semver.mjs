// Runs cargo-semver-checks on the stable modules, and fails on each change that docs/reference/compatibility.md does not allow.
//
// Usage: node tools/release/semver.mjs WORKSPACE_JSON_FOLDER RELEASE_JSON_FOLDER...

import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";

import { mergeCrates } from "./rustdoc-merge.mjs";

/** @typedef {import("./rustdoc-merge.mjs").Crate} Crate */
/** @typedef {{ lint: string, message: string, file: string }} Finding */

const UNSTABLE_MODULES = new Set(["browser", "text", "ui"]);

/** Lints that report a new variant or a new public field. */
const GROWTH_LINTS = new Set(["enum_variant_added", "enum_struct_variant_field_added", "constructible_struct_adds_field"]);

/** The sources of `raft`, `node`, `store`, `wire` and `kv`, whose types must not grow. */
const FIXED_SOURCES = /^crates\/(raft|node)\//;

/** Accepted findings, each as `LINT: MESSAGE`. */
const EXCEPTIONS = new Set(
  readFileSync(new URL("semver-exceptions.txt", import.meta.url), "utf8").split("\n").filter((line) => line && !line.startsWith("#")),
);

/**
 * @param {string} file
 * @returns {Crate}
 */
const readCrate = (file) => JSON.parse(readFileSync(file, "utf8"));

/**
 * Writes a crate without its unstable modules, and without blanket impls, which no lint needs and which slow all of them down.
 * @param {Crate} crate
 * @param {string} file
 */
function writeStableApi(crate, file) {
  for (const item of Object.values(crate.index)) {
    if (item.inner.impl?.blanket_impl) delete crate.index[item.id];
  }
  for (const { inner } of Object.values(crate.index)) {
    const type = inner.struct ?? inner.enum;
    if (type) type.impls = type.impls.filter((/** @type {number} */ id) => id in crate.index);
    if (inner.trait) inner.trait.implementations = inner.trait.implementations.filter((/** @type {number} */ id) => id in crate.index);
  }
  const root = crate.index[crate.root].inner.module;
  root.items = root.items.filter((/** @type {number} */ id) => !UNSTABLE_MODULES.has(crate.index[id]?.name ?? ""));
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
 * Makes hidden items visible, so that an old name counts as present and is checked.
 * @param {Crate} crate
 */
function unhide(crate) {
  for (const item of Object.values(crate.index)) {
    item.attrs = item.attrs.filter((attribute) => !JSON.stringify(attribute).includes("#[doc(hidden)]"));
  }
  return crate;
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

/**
 * Returns whether a finding results from a new variant or field of a type that may grow.
 * @param {Finding} finding
 * @param {Finding[]} findings All findings for the same release.
 */
function isAllowedGrowth({ lint, message, file }, findings) {
  if (!/^(crates|src)\//.test(file) || FIXED_SOURCES.test(file)) return false;
  if (lint !== "enum_no_repr_variant_discriminant_changed") return GROWTH_LINTS.has(lint);
  // A new variant shifts the discriminants of those after it. Both messages start with `variant ENUM:`.
  const prefix = message.slice(0, message.indexOf(":") + 1);
  return findings.some((other) => other.lint === "enum_variant_added" && other.file === file && other.message.startsWith(prefix));
}

const [folder, ...releases] = process.argv.slice(2);
const [baseline, current] = ["baseline.json", "current.json"].map((name) => join(dirname(folder), name));
const unusedExceptions = new Set(EXCEPTIONS);
writeStableApi(unhide(readWorkspace(folder)), current);
for (const release of releases) {
  writeStableApi(readWorkspace(release), baseline);
  const findings = breakingChanges(baseline, current);
  let breaks = 0;
  for (const finding of findings.filter((each) => !isAllowedGrowth(each, findings))) {
    const line = `${finding.lint}: ${finding.message}`;
    unusedExceptions.delete(line);
    if (EXCEPTIONS.has(line)) continue;
    console.log(`${line} (${finding.file})`);
    breaks += 1;
  }
  console.log(`${basename(release)}: ${breaks} breaking changes, ${findings.length - breaks} allowed`);
  if (breaks > 0) process.exitCode = 1;
}
for (const line of unusedExceptions) {
  console.log(`No release has this finding. Remove it from tools/release/semver-exceptions.txt: ${line}`);
  process.exitCode = 1;
}
