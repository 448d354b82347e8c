// Prints a hash by which `./dev` recognizes an up-to-date site.
// `node tools/site/fingerprint.mjs` covers the inputs of the build, and `node tools/site/fingerprint.mjs SITE` its output.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { filesIn, hashOf } from "./manifest.mjs";

const SOURCE_FOLDERS = [".cargo", "crates", "hook", "src", "tests/fixtures/scripts", "tools/site", "www"];
const SOURCE_FILES = [
  "Cargo.lock", "Cargo.toml", "LICENSE-APACHE", "LICENSE-MIT", "Trunk.toml", "build.rs", "index.html",
  "tools/dev/build.sh", "tools/dev/setup.sh", "tools/package-lock.json",
];
const CRATE_TESTS = /^crates\/[^/]+\/tests\//;
const BUILD_VARIABLES = /^(RAFTGLASS_SITE_URL|TRUNK_|CARGO_PROFILE_)|RUSTFLAGS$/;
/** Files that later steps of the build add to the site or rewrite. */
const ADDED_LATER = /^(api\/|examples\/(api\.|index\.html)|manifest\.txt)/;

/** @param {string} path */
function describeFile(path) {
  return `${hashOf(readFileSync(path))} ${path}`;
}

/** @returns {string[]} */
function describeInputs() {
  const nested = SOURCE_FOLDERS.flatMap((folder) => filesIn(folder).map((path) => join(folder, path)));
  const files = [...SOURCE_FILES, ...nested].filter((path) => !CRATE_TESTS.test(path));
  const variables = Object.keys(process.env).filter((name) => BUILD_VARIABLES.test(name) && process.env[name]).sort();
  const compiler = execFileSync("rustc", ["--version"], { encoding: "utf8" });
  return [compiler, ...variables.map((name) => `${name}=${process.env[name]}`), ...files.map(describeFile)];
}

/** @param {string} site */
function describeOutput(site) {
  return filesIn(site).filter((path) => !ADDED_LATER.test(path)).map((path) => describeFile(join(site, path)));
}

const site = process.argv[2];
const lines = site ? describeOutput(site) : describeInputs();
console.log(hashOf(lines.join("\n")));
