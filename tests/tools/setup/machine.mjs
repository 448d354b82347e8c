// A machine for the set-up of ./dev, with only basic programs and those that a test adds.

import { execFile, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
const BASIC = "awk bash cat chmod cksum cmp cp curl cut dirname env find grep gzip head ln mkdir mktemp mv paste rm sed sha256sum shasum sleep sort tail tar tee tr uname xargs";
const BASIC_PATHS = execFileSync("bash", ["-c", `type -P ${BASIC} || true`], { encoding: "utf8" }).trim().split("\n");
const SOURCES = "say progress network prebuilt cache packages setup npm browsers build steps times hook suites";

export class Machine {
  constructor(t) {
    this.home = mkdtempSync(join(tmpdir(), "raftglass set-up "));
    t.after(() => rmSync(this.home, { recursive: true }));
    mkdirSync(this.path("bin"));
    for (const program of [...BASIC_PATHS, process.execPath]) symlinkSync(program, this.path("bin", basename(program)));
    writeFileSync(this.path("calls"), "");
  }

  path(...names) {
    return join(this.home, ...names);
  }

  /** Writes a shell script, by default on the PATH, and returns its path. */
  program(name, script, folder = "bin") {
    const file = this.path(folder, name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    return file;
  }

  /** Adds a program whose command lines appear in `calls`. */
  recorded(name, script = "") {
    this.program(name, `echo "${name} $*" >>"$HOME/calls"\n${script}`);
  }

  get calls() {
    return readFileSync(this.path("calls"), "utf8").split("\n").filter(Boolean);
  }

  /** Runs shell commands with the functions of ./dev. `last` is the last line of standard output. */
  run(commands, variables = {}) {
    return new Promise((resolve) => {
      execFile("bash", bashArguments(commands), this.#options(variables), (error, stdout, stderr) => {
        resolve({ status: error?.code ?? 0, output: stdout + stderr, last: stdout.trim().split("\n").at(-1) });
      });
    });
  }

  /** Runs shell commands, and presses Ctrl-C as soon as their output matches `pattern`. */
  async interrupt(commands, pattern, variables = {}) {
    const shell = spawn("bash", bashArguments(`exec 2>&1; ${commands}`), { ...this.#options(variables), detached: true });
    let output = "";
    shell.stdout.on("data", (chunk) => {
      const hasMatched = pattern.test(output);
      output += chunk;
      if (!hasMatched && pattern.test(output)) process.kill(-shell.pid, "SIGINT");
    });
    const [, signal] = await once(shell, "close");
    return { signal, output };
  }

  #options(variables) {
    return { cwd: ROOT, env: { HOME: this.home, PATH: this.path("bin"), ...variables } };
  }
}

function bashArguments(commands) {
  return ["--norc", "-c", `set -euo pipefail; for part in ${SOURCES}; do . tools/dev/$part.sh; done\n${commands}`];
}
