// The package as a project of somebody else has it: packed, and installed from the tarball without a network.

import { execFile } from "node:child_process";
import * as fs from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after } from "node:test";
import { promisify } from "node:util";
import { brotliDecompressSync } from "node:zlib";
import { PACKAGE } from "./package.mjs";

const run = promisify(execFile);

/** Installs it in a new folder, which goes with the test file: `{ folder, packed }`, what npm says of the tarball. */
export async function installed() {
  const folder = await fs.mkdtemp(join(tmpdir(), "raftglass-install-"));
  after(() => fs.rm(folder, { recursive: true }));
  const { stdout } = await run("npm", ["pack", "--json", "--pack-destination", folder, PACKAGE], { cwd: folder });
  const said = JSON.parse(stdout);
  const packed = Array.isArray(said) ? said[0] : Object.values(said)[0];
  await fs.writeFile(join(folder, "package.json"), '{ "private": true, "type": "module" }');
  await run("npm", ["install", "--offline", "--no-audit", "--no-fund", `./${packed.filename}`], { cwd: folder });
  return { folder, packed };
}

/** Returns the decompressed archive with the CLI and the page, from the package at `folder`. */
export async function cliArchive(folder) {
  const [archive, dictionary] = await Promise.all(["cli.br", "raftglass_bg.wasm"].map((file) => fs.readFile(join(folder, file))));
  return brotliDecompressSync(archive, { dictionary });
}

/** Returns the names of the page's files in the package at `folder`. */
export async function packedPageFiles(folder) {
  const archive = await cliArchive(folder);
  return JSON.parse(archive.toString("utf8", 0, archive.indexOf("\n"))).slice(1).map(([name]) => name);
}
