// Finishes the site that trunk and site.sh have built: `node tools/site/finish.mjs SITE release|debug|manifest`.
// `debug` neither splits nor minifies, and has no offline copy. `manifest` only lists the files that were added since.

import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import { basename, join, parse, relative, resolve } from "node:path";
import { build } from "esbuild";
import { pack } from "../../www/single_file/pack.js";
import { NAME_HASH, filesIn, hashOf, pathsOf, readManifest, writeManifest } from "./manifest.mjs";
import { split } from "./split.mjs";

const [site, mode] = [fs.realpathSync(process.argv[2]), process.argv[3]];
/** @type {(...path: string[]) => string} */
const read = (...path) => fs.readFileSync(join(...path), "utf8");
/** @param {RegExp} pattern */
const matching = (pattern) => filesIn(site).filter((path) => pattern.test(path));
const target = Object.entries(JSON.parse(read("tools/site/browsers.json"))).map((browser) => browser.join("").toLowerCase());
/** @type {Map<string, string>} The final path of each file, by the name that the sources use. */
const paths = new Map();
/** @type {Set<string>} The folders of the bundled npm packages. */
const packages = new Set();
/** @param {string} text HTML or JavaScript that refers to files as `"BASE/NAME"`, where BASE is `.` or trunk's public URL. */
const withFinalPaths = (text) => text.replace(/(?<=\/)[\w.-]+(?=")/g, (name) => paths.get(name) ?? name);

/**
 * Replaces the site's file `name` with esbuild's output for `source`, by default under a name with its hash.
 * @param {string} name
 * @param {import("esbuild").BuildOptions} options
 */
async function emit(name, options = {}, source = join(site, name)) {
  const { dir, name: stem } = parse(name);
  const { outputFiles: [output], metafile } = await build({
    entryPoints: [resolve(source)], outdir: join(site, dir), entryNames: `${stem}-[hash]`, absWorkingDir: site, target, minify: mode === "release",
    loader: { ".wasm": "copy", ".txt": "copy", ".json": "copy", ".jsonl": "copy" }, legalComments: "none", ...options, write: false, metafile: true,
  });
  fs.rmSync(join(site, name), { force: true });
  fs.mkdirSync(join(site, dir), { recursive: true });
  fs.writeFileSync(output.path, output.contents);
  paths.set(name, relative(site, output.path));
  for (const input of Object.keys(metafile.inputs)) input.match(/.*node_modules\/(@[^/]+\/)?[^/]+/g)?.forEach((folder) => packages.add(resolve(site, folder)));
}

async function emitAssets() {
  const bundled = /** @type {const} */ ({ bundle: true, format: "esm", minify: true });
  for (const name of matching(/^((write\/)?\w+\.css|search\.js|translated\.js|(questions|traces|single_file)\/[\w-]+\.(txt|jsonl|js))$/)) await emit(name);
  // An unsupported browser must be able to run these, to show its message. Chinese is half as long in UTF-8 as in escapes.
  for (const name of ["visit.js", "boot.js"]) await emit(name, { format: "iife", charset: "utf8", target: "es2018", supported: { "dynamic-import": true } });
  await emit("single_file/loader.js", { ...bundled, format: "iife" }, "www/single_file/loader.js");
  await emit("recover.js", { entryNames: "recover" }, "www/recover.js");
  await emit("embed.js", { ...bundled, entryNames: "embed" });
  fs.rmSync(join(site, "embedding"), { recursive: true });
  await emit("write/my_raft.js", { loader: { ".js": "copy" } }, "src/cli/lab/skeleton/my_raft.js");
  await emit("write/zh/my_raft.js", { loader: { ".js": "copy" } }, "src/cli/lab/skeleton/my_raft.zh.js");
  await emit("backup.js", bundled, "www/backup.js");
  await emit("write/editor.js", bundled, "www/write_raft/editor.js");
  await emit("write/quickjs.wasm", {}, "node_modules/@jitl/quickjs-wasmfile-release-sync/dist/emscripten-module.wasm");
  const define = { QUICKJS: JSON.stringify(`../${paths.get("write/quickjs.wasm")}`) };
  await emit("write/worker.js", { ...bundled, conditions: ["browser"], define }, "www/write_raft/worker.js");
}

/** Splits and hashes the program, and writes the licences of all code. */
async function emitProgram() {
  const program = join(process.env.CARGO_TARGET_DIR ?? "target", "wasm32-unknown-unknown/wasm-release/raftglass.wasm");
  const [glue] = matching(/^raftglass(-\w+)?\.js$/);
  const isSplit = read(site, glue).includes("__wasm_split");
  if (isSplit) await split(site, program, glue);
  for (const name of matching(/^[^/]+\.wasm$/)) await emit(name, name.endsWith("_bg.wasm") ? { entryNames: "raftglass-[hash]_bg" } : {});
  fs.writeFileSync(join(site, glue), withFinalPaths(read(site, glue)));
  await emit(glue, { entryNames: "raftglass-[hash]", logOverride: { "duplicate-object-key": "silent" } });
  execFileSync(process.execPath, ["tools/site/licences.mjs", isSplit ? "split" : "page", join(site, "LICENSES.txt")]);
  const texts = [...packages].sort().map((folder) => {
    const { name, version, license } = JSON.parse(read(folder, "package.json"));
    const [file] = fs.globSync("LICEN[CS]E", { cwd: folder });
    return `${"-".repeat(80)}\n${name} ${version}: ${license}\n${"-".repeat(80)}\n\n${read(folder, file).trim()}\n`;
  });
  fs.appendFileSync(join(site, "LICENSES.txt"), `\nThe editors and the interpreter of "Write Raft" contain these packages:\n\n${texts.join("\n")}`);
}

/** Writes the list from which www/single_file/pack.js packs the site. @param {string} index the text of index.html */
async function emitPackingList(index) {
  /** @param {string} name */
  const attribute = (name) => basename(index.split(`data-${name}="`)[1].split('"')[0]);
  // A classic script, because a module can only be imported from a URL, which a host's policy may forbid.
  await emit("single_file/program.js", {
    format: "iife", globalName: "raftglassProgram", define: { "import.meta.url": '"raftglass:/"' }, logLevel: "error",
  }, join(site, attribute("js")));
  const page = read("www/single_file/page.html")
    .replace(/\{(version|wasm)\}/g, (_, name) => attribute(name))
    .replace("{icon}", () => `data:image/svg+xml,${encodeURIComponent(read("www/icon.svg"))}`)
    .replace("{still}", () => read("www/still.html"));
  const modules = pathsOf(site, "first", "later").filter((path) => path.endsWith(".wasm"));
  const compressed = [...modules, ...pathsOf(site, "lesson"), ...pathsOf(site, "data").map((path) => path.replace(NAME_HASH, ""))];
  fs.writeFileSync(join(site, "single_file/list.json"), JSON.stringify({ page, notices: pathsOf(site, "licence"), compressed }));
  await emit("single_file/list.json");
}

async function emitServiceWorker() {
  const lists = { FILES: pathsOf(site, "first", "later"), COURSE: pathsOf(site, "lesson", "write"), ON_USE: pathsOf(site, "editor", "data") };
  const VERSION = hashOf(JSON.stringify(readManifest(site).filter(({ path }) => Object.values(lists).flat().includes(path))));
  const index = read(site, "index.html");
  const NAMED = lists.FILES.filter((path) => NAME_HASH.test(path) && index.includes(path));
  const js = `const ${Object.entries({ ...lists, VERSION, NAMED }).map(([name, value]) => `${name}=${JSON.stringify(value)}`)},HASHED=${NAME_HASH};`;
  await emit("service-worker.js", { entryNames: "service-worker", banner: { js } }, "www/service-worker.js");
}

if (mode !== "manifest") {
  await emitAssets();
  const requestedByName = [...paths.values()].filter((path) => NAME_HASH.test(path));
  if (mode === "release") await emitProgram();
  const index = withFinalPaths(read(site, "index.html"));
  writeManifest(site);
  await emitPackingList(index);
  const attributes = `data-files="${requestedByName.join(" ")} ${paths.get("single_file/list.json")} ${paths.get("single_file/program.js")}"${mode === "release" ? ' data-offline="./service-worker.js"' : ""}`;
  const recover = `<script defer src="./recover.js?${hashOf(read(site, "recover.js"))}"></script>`;
  fs.writeFileSync(join(site, "index.html"), index.replace(/data-css=.*?<\/script>/, (rest) => `${attributes} ${rest}${recover}`));
}
if (mode === "release") {
  writeManifest(site);
  await emitServiceWorker();
  fs.writeFileSync(join(site, "raftglass.html"), await pack({}, (name) => fs.openAsBlob(join(site, paths.get(name) ?? name))));
}
writeManifest(site);
