// Packs a folder for a release: `node tools/release/zip.mjs FILE.zip FOLDER NAME`, where NAME is what the folder is called in the file. On
// each system the same, and programs are programs still when they are unpacked.

import { readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { zipSync } from "fflate";

/** What zip files call a system whose files have modes. */
const UNIX = 3;

/**
 * A file with its mode, or the files in a folder by their names.
 * @param {string} path
 * @returns {import("fflate").ZippableFile}
 */
function read(path) {
  const stat = statSync(path);
  if (!stat.isDirectory()) return [readFileSync(path), { os: UNIX, attrs: (stat.mode << 16) >>> 0 }];
  return Object.fromEntries(readdirSync(path).sort().map((name) => [name, read(join(path, name))]));
}

const [, , file, folder, name] = process.argv;
writeFileSync(file, zipSync({ [name]: read(folder) }));
