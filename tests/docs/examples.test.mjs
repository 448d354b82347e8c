// Runs the commands and scripts of the documentation, each page in an empty folder beside a link to the repository.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import * as fs from "node:fs";
import { homedir, tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { examples, matches, transcript } from "./examples.mjs";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const TARGET = resolve(ROOT, process.env.CARGO_TARGET_DIR ?? "target");
/** The folder with `raftglass` and `kv_server`. */
const PROGRAMS = process.env.RAFTGLASS_PROGRAMS ?? join(TARGET, "debug");
const PYTHON = execFileSync("python3", ["-c", "import sys; print(sys.executable)"], { encoding: "utf8" }).trim();

const pages = ["", "docs", "docs/dev", "docs/guides", "docs/reference", "docs/tutorials", "examples/autograder", "examples/kv_server"]
  .flatMap((folder) => fs.readdirSync(join(ROOT, folder)).map((file) => join(folder, file)))
  .filter((file) => file.endsWith(".md"));

/** Runs shell code until it exits or, if it `serves`, prints a URL. Its processes are killed when the test `t` ends. */
function shell(t, folder, code, serves = false) {
  const env = {
    ...process.env,
    PATH: `${PROGRAMS}:${join(folder, "../bin")}:${process.env.PATH}`,
    // Commands that install something must not change the real home folder.
    HOME: join(folder, "../home"),
    npm_config_prefix: join(folder, "../npm"),
    CARGO_HOME: process.env.CARGO_HOME ?? join(homedir(), ".cargo"),
    RUSTUP_HOME: process.env.RUSTUP_HOME ?? join(homedir(), ".rustup"),
    XDG_CACHE_HOME: process.env.XDG_CACHE_HOME ?? join(homedir(), ".cache"),
    LC_ALL: "C",
    BROWSER: "true",
    CARGO_TARGET_DIR: join(TARGET, "doc-examples"),
    // `./dev test` turns the progress bar on, even for `cargo run -q`.
    CARGO_TERM_PROGRESS_WHEN: "never",
    REPOSITORY: ROOT,
  };
  const child = spawn("bash", ["-e", "-o", "pipefail", "-c", `exec 2>&1\n${code}`], {
    cwd: folder,
    env,
    detached: true,
    stdio: ["ignore", "pipe", "ignore"],
  });
  t.after(() => {
    try {
      process.kill(-child.pid, "SIGKILL");
    } catch {
      // All of them have exited.
    }
  });
  let output = "";
  return new Promise((finish) => {
    child.stdout.setEncoding("utf8").on("data", (text) => {
      output += text;
      if (serves && /http:\/\/127\.0\.0\.1:\d+\S*\s/.test(output)) finish({ status: "serving", output });
    });
    // A process in the background keeps the output open.
    child.on(/&\s*$/m.test(code) ? "exit" : "close", (status) => finish({ status, output }));
  });
}

async function check(t, folder, { language, code, directives }) {
  if (directives.file) {
    const file = join(folder, directives.file);
    fs.mkdirSync(dirname(file), { recursive: true });
    fs.writeFileSync(file, code);
  }
  const serves = "serves" in directives;
  const expectedStatus = serves ? "serving" : Number(directives.exit ?? 0);
  assert.notEqual(language, "powershell", "PowerShell is not run here, so the block needs `skip` with a reason");
  if (language === "raftglass") {
    const prelude = directives.after?.split("; ").join("\n").concat("\n") ?? "";
    fs.writeFileSync(join(folder, "../example.raft"), prelude + code);
  } else if (directives.after) {
    await check(t, folder, { language: "sh", code: directives.after, directives: {} });
  }
  const steps = {
    sh: () => [{ command: code }],
    console: () => transcript(code),
    raftglass: () => [{ command: "raftglass run ../example.raft" }],
  }[language]?.() ?? [];
  for (const step of steps) {
    const isLast = step === steps.at(-1);
    const { status, output } = await shell(t, folder, step.command, serves && isLast);
    assert.equal(status, isLast ? expectedStatus : 0, `${step.command}\n${output}`);
    if (step.output) assert.ok(matches(step.output, output), `${step.command}\nprinted:\n${output}\ninstead of:\n${step.output}`);
  }
}

for (const page of pages) {
  test(page, { timeout: 20 * 60_000 }, async (t) => {
    const parent = fs.mkdtempSync(join(tmpdir(), "raftglass-docs-"));
    const folder = join(parent, "work");
    for (const name of ["work", "bin", "home"]) fs.mkdirSync(join(parent, name));
    fs.symlinkSync(ROOT, join(parent, "raftglass"));
    // The lab starts Python many times, so skip any launcher script.
    fs.symlinkSync(PYTHON, join(parent, "bin/python3"));
    const setup = join(ROOT, "tests/docs/setup", `${page.replace(/^docs\//, "").replaceAll("/", "-").replace(/\.md$/, "")}.sh`);
    if (fs.existsSync(setup)) await check(t, folder, { language: "sh", code: fs.readFileSync(setup, "utf8"), directives: {} });
    for (const example of examples(fs.readFileSync(join(ROOT, page), "utf8"))) {
      const { skip } = example.directives;
      assert.notEqual(skip, "", `line ${example.line}: \`skip\` needs a reason`);
      await t.test(`${page}:${example.line}`, { skip }, () => check(t, folder, example));
    }
    t.after(() => fs.rmSync(parent, { recursive: true, force: true }));
  });
}

test("expected output must match completely, except at an ellipsis", () => {
  assert.ok(matches("a  b\n…\nd", "a b\nc\nd\n") && matches("…", "") && matches("took … s", "took 3 s"));
  for (const actual of ["x a c d", "a c d x", "a d c"]) assert.ok(!matches("a … c … d", actual), actual);
  assert.ok(!matches("a", "a b"));
});
