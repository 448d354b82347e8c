// The lines of `./dev help` are taken as they were. On a machine without Rust and Node each comes as far as to say what
// is missing, and nothing is built.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { once } from "node:events";
import { access, mkdir, mkdtemp, rm, symlink } from "node:fs/promises";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));

const LINES = [
  "build", "build page", "build api", "check", "test", "test --keep-going", "test --all", "test --quick", "test --rest", "test --quick page", "test hook",
  "test format clippy docs clippy-wasm docs-wasm native digest chromium firefox build size page api in-firefox",
  "bench", "bench page", "bench page --help", "bench core", "bench core 3", "bench sim", "bench sim 3", "bench history", "bench doc",
  "mutants", "mutants 0/4", "mutants --fresh", "fuzz", "fuzz server::a_server_keeps_what_it_has_promised 5", "setup",
];

/** What every machine has. */
const TOOLS = ["awk", "basename", "bash", "cat", "cut", "date", "dirname", "env", "grep", "head", "ls", "mkdir", "rm", "sed", "sort", "tail", "tee", "tr", "uname"];

/** What a line that is taken ends with there. */
const MISSING = /^==> (Rust|Node\.js) is missing/m;

let bare;

before(async () => {
  bare = await mkdtemp(join(tmpdir(), "raftglass-bare-"));
  await mkdir(join(bare, "bin"));
  for (const tool of TOOLS) {
    for (const folder of process.env.PATH.split(delimiter)) {
      const program = join(folder, tool);
      if (await access(program).then(() => true, () => false)) {
        await symlink(program, join(bare, "bin", tool));
        break;
      }
    }
  }
});

after(() => rm(bare, { recursive: true }));

/** What `./dev` says there, and its exit status. */
function dev(line) {
  const env = { HOME: bare, PATH: join(bare, "bin"), CARGO_TARGET_DIR: join(bare, "target") };
  return new Promise((resolve) => {
    execFile("bash", ["dev", ...line.split(" ")], { cwd: ROOT, env }, (error, stdout, stderr) => resolve({ status: error?.code ?? 0, said: stdout + stderr }));
  });
}

for (const line of LINES) {
  test(`./dev ${line}`, async () => assert.match((await dev(line)).said, MISSING));
}

test("./dev serve PORT", async () => {
  // It looks whether the port is free. 8080 may be somebody's.
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  assert.match((await dev(`serve ${port}`)).said, MISSING);
});

test("help is given, and what is no line of it is refused", async () => {
  for (const line of ["help", "--help", "-h"]) assert.deepEqual([line, (await dev(line)).status], [line, 0]);
  for (const line of ["served", "build pages", "test formats"]) assert.doesNotMatch((await dev(line)).said, MISSING, line);
});
