// What `./dev release site` has packed, as somebody has it who downloads it: the page unpacked on a server, the single file,
// and the npm package.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdir, mkdtemp, readFile, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { after, test } from "node:test";
import { promisify } from "node:util";
import { unzip } from "../../api/unzip.mjs";
import { Cluster, leaderOf } from "../../page/harness/cluster.mjs";
import { openCluster } from "../../page/harness/open.mjs";
import { offlineProfile } from "../../page/harness/single-file.mjs";

const run = promisify(execFile);

/** The one file in release/ with this ending. */
async function packed(ending) {
  const files = (await readdir("release")).filter((name) => name.endsWith(ending));
  assert.equal(files.length, 1, `release/ has ${files.length} files that end in ${ending}`);
  return resolve("release", files[0]);
}

const folder = await mkdtemp(join(tmpdir(), "raftglass-release-"));
after(() => rm(folder, { recursive: true }));

test("the page elects a leader where the zip file was unpacked", async (t) => {
  for (const [name, bytes] of unzip(await readFile(await packed("-site.zip")))) {
    if (name.endsWith("/")) await mkdir(join(folder, name), { recursive: true });
    else await writeFile(join(folder, name), bytes);
  }
  const { cluster } = await openCluster(t, { folder: join(folder, "raftglass"), query: "?speed=1" });
  assert.equal(leaderOf(await cluster.until(leaderOf, "a leader")).role, "leader");
});

test("the single file elects a leader without a network", async (t) => {
  const page = await (await offlineProfile(t))(await packed(".html"), "?speed=1");
  assert.equal((await new Cluster(page).leader()).role, "leader");
});

test("the npm package runs a script and has the page", async () => {
  await writeFile(join(folder, "package.json"), '{ "private": true }');
  await run("npm", ["install", "--offline", "--no-audit", "--no-fund", await packed(".tgz")], { cwd: folder });
  await writeFile(join(folder, "lesson.raft"), "raftglass servers=3\nelect S1\nexpect S1 leader\n");
  const raftglass = (...words) => run("npx", ["--offline", "raftglass", ...words], { cwd: folder, env: { ...process.env, LC_ALL: "C" } });
  assert.match((await raftglass("run", "lesson.raft")).stdout, /^lesson\.raft: ok: 1 of 1/m);
  assert.match((await raftglass("scorm", "figure-8")).stdout, /figure-8\.zip/);
});
