// The command of the package, installed from the tarball: it does and says what the one that cargo builds does.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { starter } from "./command.mjs";
import { installed } from "./install.mjs";

const { folder } = await installed();
const start = starter([join(folder, "node_modules", ".bin", "raftglass")], folder);

test("each command line prints what the other program does", async (t) => {
  const cases = JSON.parse(await fs.readFile("tests/native/cli/cases.json", "utf8"));
  assert.ok(cases.length > 10);
  for (const { case: name, arguments: words, files = {}, input, output, errors = "", status } of cases) {
    const cwd = await fs.mkdtemp(join(tmpdir(), "raftglass-command-"));
    t.after(() => fs.rm(cwd, { recursive: true }));
    for (const [file, text] of Object.entries(files)) await fs.writeFile(join(cwd, file), text);
    const { printed, ended } = start(words, { cwd, input });
    assert.deepEqual({ status: await ended, ...printed }, { status, output, errors }, name);
  }
});

test("a folder and a file that is too long are refused", async () => {
  await fs.writeFile(join(folder, "long.raft"), "crash S1\n".repeat(1 << 20));
  const { printed, ended } = start(["run", "node_modules", "long.raft"]);
  assert.equal(await ended, 2);
  assert.equal(printed.errors, "node_modules: error: this is a folder; specify the files in it\n" +
    "long.raft: error: the file exceeds the size limit of 4 MiB\n");
});

test("under a name of its own choice, a command replaces only its own unedited output", async (t) => {
  for (const [words, file] of [
    [["exam", "--questions", "2", "--seed", "71"], "exam.html"],
    [["exam", "--questions", "2", "--seed", "71"], "exam-key.html"],
    [["picture", "quiz.raft"], "quiz.svg"],
    [["storyboard", "quiz.raft"], "quiz-storyboard.html"],
    [["scorm", "quiz.raft"], "quiz.zip"],
  ]) {
    const cwd = await fs.mkdtemp(join(tmpdir(), "raftglass-command-"));
    t.after(() => fs.rm(cwd, { recursive: true }));
    await fs.writeFile(join(cwd, "quiz.raft"), "elect S1\n? Who leads?\n+ S1\n- S2\n");
    const runOver = async (contents) => {
      await fs.writeFile(join(cwd, file), contents);
      const { printed, ended } = start(words, { cwd });
      return { status: await ended, errors: printed.errors, written: await fs.readFile(join(cwd, file)) };
    };
    const refused = await runOver("mine");
    assert.deepEqual([refused.status, String(refused.written)], [2, "mine"], file);
    assert.match(refused.errors, /it has been edited, .* Rename or delete it/);
    assert.deepEqual((await fs.readdir(cwd)).sort(), [file, "quiz.raft"].sort());

    const { status, written } = await runOver("");
    assert.ok(status === 0 && written.length > 0, file);
    const again = await runOver(written);
    assert.ok(again.status === 0 && again.written.equals(written), `${file}: ${again.errors}`);
    const edited = Buffer.from(written);
    edited[edited.length >> 1] ^= 1;
    for (const kept of [edited, await fs.readFile(`tests/released/outputs/en/${file}`)]) {
      const over = await runOver(kept);
      assert.ok(over.status === 2 && over.written.equals(kept), `${file}: ${over.errors}`);
    }
  }
});

test("-o - prints, without waiting for standard input", async (t) => {
  const words = ["exam", "--questions", "1", "--json", "-o", "-"];
  const child = spawn(process.execPath, [join(folder, "node_modules/raftglass/cli.js"), ...words], { cwd: folder, timeout: 60_000 });
  t.after(() => child.stdin.destroy());
  const [output, [status]] = await Promise.all([child.stdout.toArray(), once(child, "exit")]);
  assert.equal(status, 0);
  assert.ok(JSON.parse(String(Buffer.concat(output))).kind);
});

test("scorm names a missing unit, and an ending that Moodle rejects", async () => {
  const invalid = start(["scorm", "-"], { input: "elect S1\nwait 2000\n? Who leads?\n+ S1\n- S2\n" });
  assert.equal(await invalid.ended, 2);
  assert.match(invalid.printed.errors, /^<stdin>:2:6: error: “2000” has no unit/);
  const renamed = start(["scorm", "figure-8", "-o", "unit.scorm"]);
  assert.equal(await renamed.ended, 0);
  assert.match(renamed.printed.errors, /^unit\.scorm: warning: Moodle rejects SCORM under this name/);
});

test("verdicts are coloured in a pipe only on request", async () => {
  const isColoured = async (env) => {
    const { printed, ended } = start(["run", "-"], { input: "elect S1\n", env });
    assert.equal(await ended, 0);
    return printed.output.includes("\x1b[32mok\x1b[0m: ");
  };
  const settings = [{}, { CLICOLOR_FORCE: "1" }, { CLICOLOR_FORCE: "1", NO_COLOR: "1" }];
  assert.deepEqual(await Promise.all(settings.map(isColoured)), [false, true, false]);
});

test("what the package cannot do names a build that can", async () => {
  for (const words of [["lab", "--", "node"], ["lab", "--new", "go"]]) {
    const { printed, ended } = start(words);
    assert.deepEqual([await ended, printed.output], [2, ""]);
    assert.match(printed.errors, /^error: The npm package .* Run \.\/dev install in a clone/);
  }
});
