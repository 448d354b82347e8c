// When trunk's hook installs npm packages, and what npm's own commands do in a clone.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { appendFileSync, cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import { promisify } from "node:util";
import { Machine } from "./machine.mjs";

const WORKING_NPM = "mkdir -p tools/node_modules/esbuild";

function withClone(t) {
  const machine = new Machine(t);
  for (const path of ["tools", "package.json"]) cpSync(path, machine.path("clone", path), { recursive: true });
  return machine;
}

const prepare = (machine, profile) => machine.run("~/clone/tools/site/site.sh --prepare", { TRUNK_PROFILE: profile, TRUNK_STAGING_DIR: "unused" });

test("the hook installs the packages once for each lock file", async (t) => {
  const machine = withClone(t);
  machine.recorded("npm", WORKING_NPM);
  for (const profile of ["debug", "debug", "release"]) assert.equal((await prepare(machine, profile)).status, 0);
  assert.equal(machine.calls.length, 1);
  appendFileSync(machine.path("clone/tools/package-lock.json"), "\n");
  await prepare(machine, "debug");
  assert.equal(machine.calls.length, 2);
});

test("if npm fails, a debug build continues and does not try again, but a release build stops", async (t) => {
  const machine = withClone(t);
  machine.recorded("npm", "echo 'npm error network' >&2; exit 1");
  const first = await prepare(machine, "debug");
  const second = await prepare(machine, "debug");
  assert.match(first.output, /npm error network/);
  assert.deepEqual([first.status, second.status, machine.calls.length], [0, 0, 1]);

  const release = await prepare(machine, "release");
  assert.equal(release.status, 1);
  assert.match(release.output, /npm error network[^]*npm install/);
  machine.recorded("npm", WORKING_NPM);
  assert.equal((await prepare(machine, "release")).status, 0);
});

test("without Node, only a release build stops", async (t) => {
  const machine = withClone(t);
  rmSync(machine.path("bin/node"));
  assert.equal((await prepare(machine, "debug")).status, 0);
  const { status, output } = await prepare(machine, "release");
  assert.equal(status, 1);
  assert.match(output, /Node\.js is missing/);
});

test("with an old Node, only a release build stops", async (t) => {
  const machine = withClone(t);
  machine.recorded("npm", WORKING_NPM);
  rmSync(machine.path("bin/node"));
  machine.program("node", 'if [ "$1" = --version ]; then echo v25.9.0; else echo 25; fi');
  assert.equal((await prepare(machine, "debug")).status, 0);
  const { status, output } = await prepare(machine, "release");
  assert.deepEqual([status, machine.calls], [1, []]);
  assert.match(output, /Node\.js is v25\.9\.0; version 26 or later/);
});

for (const [folder, command, expected] of [
  ["clone", "install", "setup npm"],
  ["clone", "test", "test"],
  ["clone", "pack", "build"],
  ["project", "install ../clone", "build"],
]) {
  test(`\`npm ${command}\` in a ${folder} runs \`./dev ${expected}\``, async (t) => {
    const machine = withClone(t);
    machine.program("dev", 'echo "$*" >>../calls', "clone");
    mkdirSync(machine.path("project"));
    writeFileSync(machine.path("project/package.json"), "{}");
    await promisify(execFile)("npm", [...command.split(" "), "--offline", "--no-audit"], { cwd: machine.path(folder) });
    assert.deepEqual(machine.calls, [expected]);
  });
}
