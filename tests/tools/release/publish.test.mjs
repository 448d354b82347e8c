// `./dev release publish`, in a copy of the scripts and with a stand-in for GitHub's command line.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { test } from "node:test";

const FILES = ["raftglass-1.2.3-linux-x86_64.zip", "raftglass-1.2.3-site.zip", "raftglass-1.2.3.tgz", "raftglass.html"];

/** Publishes `files` under `tag` for version 1.2.3, and returns the exit status with the output. */
function publish(t, tag, files) {
  const root = mkdtempSync(join(tmpdir(), "raftglass-publish-"));
  t.after(() => rmSync(root, { recursive: true }));
  for (const name of ["dev", "tools"]) cpSync(new URL(`../../../${name}`, import.meta.url), join(root, name), { recursive: true });
  writeFileSync(join(root, "Cargo.toml"), 'version = "1.2.3"\n');
  writeFileSync(join(root, "gh"), '#!/bin/sh\n[ "$2" != view ] && echo "gh $*"\n', { mode: 0o755 });
  mkdirSync(join(root, "release"));
  for (const file of files) writeFileSync(join(root, "release", file), "");
  const env = { ...process.env, PATH: root + delimiter + process.env.PATH };
  const { status, stdout, stderr } = spawnSync("bash", ["dev", "release", "publish", tag], { cwd: root, env, encoding: "utf8" });
  return `${status} ${stdout}${stderr}`;
}

test("a complete release is published under the tag of its version", (t) => {
  assert.match(publish(t, "v1.2.3", FILES), /^0 gh release create v1\.2\.3 .*linux-x86_64\.zip/);
});

test("a tag of another version is refused", (t) => {
  assert.match(publish(t, "v1.2.4", FILES), /^1 ==> The tag is v1\.2\.4, but the version in Cargo\.toml is 1\.2\.3/);
});

for (const missing of FILES) {
  test(`a release without ${missing} is refused`, (t) => {
    const files = [...FILES.filter((file) => file !== missing), "raftglass-1.2.3-macos-aarch64.zip"];
    assert.ok(publish(t, "v1.2.3", files).startsWith(`1 ==> release/${missing} is missing`));
  });
}
