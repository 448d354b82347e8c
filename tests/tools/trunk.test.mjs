// Plain trunk commands in a copy of the site's sources without node_modules/. The program is compiled in the repository itself,
// which reuses the builds of the other steps.

import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { createServer } from "node:net";
import { basename, delimiter, join, resolve } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { Cluster } from "../page/harness/cluster.mjs";
import { openAt } from "../page/harness/host.mjs";
import { openCluster, openPage } from "../page/harness/open.mjs";
import { SUB_PATH } from "../page/harness/server.mjs";
import { offlineProfile, savePage, temporaryFolder } from "../page/harness/single-file.mjs";
import { shows } from "../page/harness/tasks.mjs";

const STRAY_FILES = ["questions/.DS_Store", "questions/en.txt~", "traces/Thumbs.db", "single_file/pack.js.orig", "lessons/._figure-8.raft"];
const OWN_LESSON = "// Week 3\nraftglass servers=3\nelect S1\n> Our own first step.\nwait 1ms\n> The end.\n";

async function copySources(t) {
  const cwd = await temporaryFolder(t);
  for (const name of fs.readdirSync(".")) {
    if (["www", "tools", "hook", "Trunk.toml", "LICENSE-APACHE", "LICENSE-MIT"].includes(name)) fs.cpSync(name, join(cwd, name), { recursive: true });
    else if (!["index.html", "node_modules", "dist", "target"].includes(name)) fs.symlinkSync(resolve(name), join(cwd, name));
  }
  const index = fs.readFileSync("index.html", "utf8").replace('rel="rust"', 'rel="rust" href="repository"');
  fs.writeFileSync(join(cwd, "index.html"), index);
  fs.symlinkSync(resolve("."), join(cwd, "repository"));
  const { CARGO_TARGET_DIR: target = resolve("target"), NO_COLOR, ...inherited } = process.env;
  const env = { ...inherited, CARGO_BUILD_TARGET_DIR: target, TRUNK_SKIP_VERSION_CHECK: "true", PATH: join(cwd, "bin") + delimiter + inherited.PATH };
  return { cwd, env };
}

const run = (copy, program, ...words) => promisify(execFile)(program, words, copy);

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

/** Starts `trunk serve`, and returns its URL and its output once it listens. */
async function serve(t, copy) {
  const port = await freePort();
  const trunk = spawn("trunk", ["serve", "--port", `${port}`], copy);
  t.after(() => trunk.kill());
  let output = "";
  await new Promise((listening, failed) => {
    trunk.on("close", () => failed(new Error(output)));
    for (const stream of [trunk.stdout, trunk.stderr]) {
      stream.on("data", (text) => {
        output += text;
        if (output.includes(`127.0.0.1:${port}/`)) listening();
      });
    }
  });
  return { url: `http://127.0.0.1:${port}/`, output };
}

for (const options of [[], ["--public-url", SUB_PATH], ["--release"], ["--release", "--public-url", SUB_PATH]]) {
  test(`trunk build ${options.join(" ")}`, async (t) => {
    const copy = await copySources(t);
    for (const file of STRAY_FILES) fs.writeFileSync(join(copy.cwd, "www", file), "\0\0\0\x01");
    fs.symlinkSync("missing", join(copy.cwd, "www/embedding/.#still.js"));
    fs.writeFileSync(join(copy.cwd, "www/lessons/Übung 3.raft"), OWN_LESSON);
    const folder = join(copy.cwd, "my site");
    await run(copy, "trunk", "build", "--dist", folder, ...options);

    assert.deepEqual(STRAY_FILES.filter((file) => fs.existsSync(join(folder, file))), []);
    const [, program] = fs.readFileSync(join(folder, "index.html"), "utf8").match(/data-wasm="(.*?)"/);
    assert.equal(program, (options.includes(SUB_PATH) ? SUB_PATH : "./") + basename(program));

    const { page, cluster } = await openCluster(t, { folder, query: "?speed=1" });
    await cluster.leader();
    await page.getByRole("button", { name: "Share" }).click();
    const openFile = await offlineProfile(t);
    await new Cluster(await openFile(await savePage(t, page))).drawn();
    const lesson = await openPage(t, { folder, query: "?script-url=lessons/Übung 3.raft&speed=1" });
    await shows(lesson.page, "Our own first step.");
    const editor = await openPage(t, { folder, query: "?write" });
    await editor.page.locator(".cm-editor").waitFor();
  });
}

test("if npm fails, trunk serve works and says what is missing, and a release build compiles nothing", async (t) => {
  const copy = await copySources(t);
  fs.mkdirSync(join(copy.cwd, "bin"));
  fs.writeFileSync(join(copy.cwd, "bin/npm"), "#!/bin/sh\nexit 1\n", { mode: 0o755 });
  await assert.rejects(run(copy, "trunk", "build", "--release"), ({ stderr }) => /npm install/.test(stderr) && !/Compiling|Finished/.test(stderr));

  const { url, output } = await serve(t, copy);
  assert.match(output, /lacks Write Raft[^]*npm install/);
  const { page } = await openAt(t, `${url}?speed=1`, { servers: [] });
  await new Cluster(page).leader();
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByRole("button", { name: "Save as a web page" }).click();
  await page.getByText("needs npm packages").waitFor();
  await page.goto(`${url}?write`);
  await page.getByText("needs npm packages").waitFor();
});

test("a site is out of date after a script of the article or a lesson has changed, come or gone", async (t) => {
  const copy = await copySources(t);
  const fingerprint = async () => (await run(copy, process.execPath, "tools/site/fingerprint.mjs")).stdout;
  const seen = [await fingerprint()];
  fs.writeFileSync(join(copy.cwd, "www/.DS_Store"), "");
  assert.equal(await fingerprint(), seen[0]);
  for (const change of [
    () => fs.appendFileSync(join(copy.cwd, "www/learn/raft/play/zh/word.raft"), "\n"),
    () => fs.writeFileSync(join(copy.cwd, "www/lessons/own.raft"), OWN_LESSON),
    () => fs.rmSync(join(copy.cwd, "www/lessons/figure-8.raft")),
    () => Object.assign(copy.env, { RAFTGLASS_SITE_URL: "https://raft.example.org/" }),
  ]) {
    change();
    seen.push(await fingerprint());
  }
  assert.equal(new Set(seen).size, seen.length);
});
