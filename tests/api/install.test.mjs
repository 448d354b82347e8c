// The package: packed, installed from the tarball without a network, and used in Node and in a browser.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import * as fs from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { openPage } from "../page/harness/open.mjs";
import { cliArchive, installed, packedPageFiles } from "./install.mjs";
import { Cluster, PACKAGE } from "./package.mjs";

const run = promisify(execFile);

/** What a course's page or program does; gives what it has found. */
const PROGRAM = `
import { Cluster } from "raftglass";
const cluster = new Cluster({ servers: 3, seed: 5 });
const leaders = [];
cluster.subscribe(({ kind, server }) => { if (kind === "leader") leaders.push(server); });
cluster.advance(1_000);
export const found = { leaders, digest: cluster.digest() };
`;

const { folder, packed } = await installed();
await fs.writeFile(join(folder, "program.js"), PROGRAM);

function expected() {
  const cluster = new Cluster({ servers: 3, seed: 5 });
  cluster.advance(1_000);
  return cluster.digest();
}

test("the tarball holds what the package needs and nothing else", async () => {
  const files = packed.files.map(({ path }) => path).sort();
  const page = await packedPageFiles(PACKAGE);
  assert.deepEqual(files, ["LICENSE-APACHE", "LICENSE-MIT", "LICENSES.txt", "README.md", "cli.br", "cli.js", "cluster.js", "events.d.ts", "hook/raftglass.go",
    "hook/raftglass.sh", "hook/raftglass_failures.go", "hook/raftglass_hang.go", "hook/raftglass_lists.go",
    "hook/raftglass_service.go", "hook/raftglass_state.go",
    "index.d.ts", "index.js", "node.js", "npm_cli.js", "package.json", "raftglass.js", "raftglass_bg.wasm", "trace.d.ts", "view.d.ts"]);
  // The page with the licences of what it contains, without the examples, still.wasm, the single file and this package beside it.
  const inside = (folder) => fs.readdir(join("dist", folder), { withFileTypes: true, recursive: folder !== "" })
    .then((entries) => entries.filter((entry) => entry.isFile()).map(({ name, parentPath }) => join(relative("dist", parentPath), name)));
  const parts = ["", "learn/raft", "lessons", "challenges", "hook", "questions", "single_file", "traces", "write"];
  const site = (await Promise.all(parts.map(inside))).flat().filter((file) => !["manifest.txt", "still.wasm", "raftglass.html"].includes(file));
  assert.deepEqual(page, site.sort());
  for (const file of ["index.html", "LICENSES.txt"]) assert.ok(page.includes(file), file);
  const manifest = JSON.parse(await fs.readFile(join(PACKAGE, "package.json"), "utf8"));
  const [, version] = (await fs.readFile("Cargo.toml", "utf8")).match(/^version = "(.*)"$/m);
  assert.equal(manifest.version, version);
  const licences = await fs.readFile(join(PACKAGE, "LICENSES.txt"), "utf8");
  // Crates of the API and of the CLI, with their texts; and one that only tests have.
  for (const name of ["serde-wasm-bindgen", "xxhash-rust", "clap", "rawzip"]) assert.match(licences, new RegExp(`^(?:.*, )?${name}(?:,.*)?\\n-+\\n`, "m"), name);
  assert.doesNotMatch(licences, /stateright/);
  // The modules of the API (0.6 MB) and of the CLI (0.7 MB), and the page, each with both languages;
  // and the editor and interpreter of *Write Raft*: half a megabyte. Its workbench and the player of traces: 120 kB.
  assert.ok(packed.size < 3.76e6, `${packed.size} bytes`);
});

test("the README has no relative links, which would be dead on npm and in node_modules", async () => {
  const readme = await fs.readFile(join(PACKAGE, "README.md"), "utf8");
  const links = [...readme.matchAll(/(?:\]\(|^\[.+\]: )([^)\s]+)/gm)].map(([, link]) => link);
  assert.deepEqual(links.filter((link) => !/^(https:|#)/.test(link)), []);
  assert.ok(links.includes("https://raft.github.io/"));
  assert.ok(readme.includes("the script language (`docs/reference/script-language.md` in the repository)"));
});

test("the module that browsers load does not contain the CLI", async () => {
  const modules = [await fs.readFile(join(PACKAGE, "raftglass_bg.wasm")), await cliArchive(PACKAGE)];
  assert.deepEqual(modules.map((module) => module.includes("clap_builder")), [false, true]);
});

test("Node imports it by its name", async () => {
  const say = 'import { found } from "./program.js"; console.log(JSON.stringify(found));';
  const { stdout } = await run(process.execPath, ["--input-type=module", "-e", say], { cwd: folder });
  const found = JSON.parse(stdout);
  assert.equal(found.digest, expected());
  assert.equal(found.leaders.length, 1);
});

test("a browser runs it as it stands, under a strict policy, from the tarball and from beside the page", async (t) => {
  const page = '<!doctype html><title>course</title><link rel="icon" href="data:,"><script type="module" src="page.js"></script>';
  await fs.writeFile(join(folder, "index.html"), page);
  const used = PROGRAM.replace('"raftglass"', '"./node_modules/raftglass/index.js"').replace("export const found =", "globalThis.found =");
  await fs.writeFile(join(folder, "page.js"), used);
  const { page: course } = await openPage(t, { folder, ready: null });
  await course.waitForFunction(() => globalThis.found);
  assert.equal(await course.evaluate(() => globalThis.found.digest), expected());
});

test("a bundler finds the program", async () => {
  const { build } = await import("esbuild");
  const bundle = join(folder, "bundle");
  await build({ entryPoints: [join(folder, "program.js")], outfile: join(bundle, "program.js"), bundle: true, format: "esm",
    platform: "browser", target: "es2022", logLevel: "error", nodePaths: [join(folder, "node_modules")] });
  const text = await fs.readFile(join(bundle, "program.js"), "utf8");
  assert.match(text, /new URL\("raftglass_bg\.wasm", import\.meta\.url\)/, "which bundlers know and hosts serve beside it");
  assert.doesNotMatch(text, /node:fs/);
});

/** The repository as npm sees it, with another `./dev` than its own. */
async function repository(t, dev) {
  const folder = await fs.mkdtemp(join(tmpdir(), "raftglass-repository-"));
  t.after(() => fs.rm(folder, { recursive: true }));
  for (const file of ["package.json", "tools/release/prepare.mjs", ".gitignore"]) await fs.cp(file, join(folder, file));
  await fs.writeFile(join(folder, "dev"), `#!/bin/sh\n${dev}\n`, { mode: 0o755 });
  const git = (...words) => run("git", ["-c", "user.name=Test", "-c", "user.email=test@localhost", ...words], { cwd: folder });
  await git("init", "--quiet");
  await git("add", ".");
  await git("commit", "--quiet", "--message=All");
  return `git+file://${folder}`;
}

/** A project of somebody else's that installs this address. */
async function project(t, address) {
  const folder = await fs.mkdtemp(join(tmpdir(), "raftglass-project-"));
  t.after(() => fs.rm(folder, { recursive: true }));
  await fs.writeFile(join(folder, "package.json"), '{ "private": true, "type": "module" }');
  await run("npm", ["install", "--offline", "--no-audit", "--no-fund", address], { cwd: folder });
  return folder;
}

test("from the repository, npm installs what `./dev build` makes", async (t) => {
  const built = fileURLToPath(new URL("../../dist/api", import.meta.url));
  const folder = await project(t, await repository(t, `[ "$*" = build ] && mkdir dist && cp -r '${built}' dist/api`));
  await fs.writeFile(join(folder, "program.js"), PROGRAM);
  const say = 'import { found } from "./program.js"; console.log(found.digest);';
  const { stdout } = await run(process.execPath, ["--input-type=module", "-e", say], { cwd: folder });
  assert.equal(stdout.trim(), expected());
  await fs.writeFile(join(folder, "lesson.raft"), "raftglass servers=3\nelect S1\nexpect S1 leader\n");
  const { stdout: verdict } = await run("npx", ["--offline", "raftglass", "run", "lesson.raft"], { cwd: folder, env: { ...process.env, LC_ALL: "C" } });
  assert.match(verdict, /^lesson\.raft: ok/m);
  const page = await packedPageFiles(join(folder, "node_modules/raftglass/dist/api"));
  assert.ok(page.includes("index.html"), "which `npx raftglass serve` shows");
});

test("from the repository without what the build needs, npm says what is missing", async (t) => {
  const address = await repository(t, "echo 'Rust is missing.' >&2; exit 1");
  await assert.rejects(project(t, address), /Rust is missing\./);
});

test("what the documentation shows runs as it stands", async () => {
  const [own, project] = await Promise.all([join(PACKAGE, "README.md"), "README.md"].map((file) => fs.readFile(file, "utf8")));
  const snippets = [...(own + project).matchAll(/^```js\n(.*?)^```$/gms)];
  assert.ok(snippets.length >= 7, `${snippets.length} snippets`);
  const printed = [];
  for (const [number, [, code]] of snippets.entries()) {
    await fs.writeFile(join(folder, `snippet-${number}.js`), code);
    const { stdout } = await run(process.execPath, [`snippet-${number}.js`], { cwd: folder });
    printed.push(stdout);
  }
  const [, shown] = own.match(/^```text\n(.*?)^```$/ms);
  assert.equal(printed[0], shown);
});
