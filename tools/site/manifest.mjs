// The site's manifest.txt, which has a line `HASH ROLE PATH` for each file. Other programs select files by their roles.

import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** The hash that esbuild adds to a file's name. */
export const NAME_HASH = /-[A-Z2-7]{8}(?=(_bg)?\.\w+$)/;

/** The first match is a file's role. All other files are `public`, such as embed.js and the hook. */
const ROLES = Object.entries({
  article: /^learn\/raft\//,
  hosted: /^((api|examples|learn)\/|robots\.txt|sitemap\.xml|raftglass\.html)/, // Left out of the CLI's copy.
  first: /^(index\.html|recover\.js|(boot|icon|page|raftglass|translated|visit)-)/, // Fetched before the first picture.
  editor: /^write\/(editor|worker|quickjs)-/, // The large files of *Write Raft*.
  write: /^(split_write-|write\/)/,
  later: /^(split_|chunk_|(backup|dialogs|later|lessons|search|time|trace)-)/,
  lesson: /\.raft$/,
  data: /^(questions|traces)\//,
  packer: /^single_file\//,
  print: /^still\.wasm/,
  licence: /^LICENSE/,
});

/** @param {string | Buffer} content */
export const hashOf = (content) => createHash("sha256").update(content).digest("hex").slice(0, 16);

/**
 * Returns the sorted paths of the files below a folder, without hidden files and dangling links.
 * @param {string} folder
 */
export function filesIn(folder) {
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((path) => !/(^|\/)\./.test(path));
  return paths.filter((path) => statSync(join(folder, path), { throwIfNoEntry: false })?.isFile()).sort();
}

/** @param {string} site */
export function writeManifest(site) {
  const lines = filesIn(site).filter((path) => path !== "manifest.txt").map((path) => {
    const [role] = ROLES.find(([, pattern]) => pattern.test(path)) ?? ["public"];
    return `${hashOf(readFileSync(join(site, path)))} ${role} ${path}\n`;
  });
  const file = join(site, "manifest.txt");
  const text = lines.join("");
  // A new modification time would make cargo compile the CLI again.
  if (!existsSync(file) || readFileSync(file, "utf8") !== text) writeFileSync(file, text);
}

/** @param {string} site */
export function readManifest(site) {
  return [...readFileSync(join(site, "manifest.txt"), "utf8").matchAll(/^(\S+) (\S+) (.+)/gm)].map(([, hash, role, path]) => ({ hash, role, path }));
}

/** @type {(site: string, ...roles: string[]) => string[]} */
export const pathsOf = (site, ...roles) => readManifest(site).filter(({ role }) => roles.includes(role)).map(({ path }) => path);
