// The set-up removes nothing from the system, asks for a password only at its start, and reports an unusable cache.

import assert from "node:assert/strict";
import { readdirSync, readlinkSync, rmSync } from "node:fs";
import { test } from "node:test";
import { Machine } from "./machine.mjs";

/** A Debian machine whose rustup cannot download the wasm32 target. */
function withoutTarget(t) {
  const machine = new Machine(t);
  for (const name of ["cargo", "cc"]) machine.program(name, "");
  machine.program("rustc", 'echo "$HOME"');
  machine.program("id", "echo 0");
  machine.program("rustup", `case $1 in
    which) echo "$HOME/bin/rustc" ;;
    target) echo "error: could not download file" >&2; exit 1 ;;
  esac`);
  machine.recorded("apt-get");
  return machine;
}

/** Denies new folders in the cache. Permissions would not stop a test that runs as root. */
function protectCache(machine) {
  const mkdir = readlinkSync(machine.path("bin/mkdir"));
  rmSync(machine.path("bin/mkdir"));
  machine.program("mkdir", `case "$*" in */.cache/raftglass/*) echo "mkdir: Permission denied" >&2; exit 1 ;; esac; ${mkdir} "$@"`);
}

test("rustup adds a missing wasm32 target, once", async (t) => {
  const machine = withoutTarget(t);
  machine.program("rustup", `case $1 in
    which) echo "$HOME/bin/rustc" ;;
    target) echo "rustup $*" >>~/calls; : >~/libstd-0.rlib ;;
  esac`);
  const { status, output } = await machine.run("need_wasm; need_wasm");
  assert.deepEqual([status, machine.calls], [0, ["rustup target add wasm32-unknown-unknown"]], output);
});

test("if rustup cannot add the target, the error names the cause and the remedy", async (t) => {
  const machine = withoutTarget(t);
  const { status, output } = await machine.run("need_wasm");
  assert.deepEqual([status, machine.calls], [1, []]);
  assert.match(output, /could not download file[^]*rustup target add wasm32/);
});

test("apt removes no conflicting package, and the error names the cause", async (t) => {
  const machine = withoutTarget(t);
  machine.program("apt-get", `case "$*" in
    *--no-remove*) echo "E: Packages need to be removed but remove is disabled." >&2; exit 100 ;;
    install*) echo "removed a package" >>~/calls ;;
  esac`);
  const { status, output } = await machine.run("need_shellcheck");
  assert.deepEqual([status, machine.calls], [1, []]);
  assert.match(output, /remove is disabled[^]*could not install shellcheck/);
});

for (const [action, lock] of [["update", "/var/lib/apt/lists/lock"], ["install", "/var/lib/dpkg/lock-frontend"]]) {
  test(`apt-get ${action} waits while another program holds ${lock}`, async (t) => {
    const machine = withoutTarget(t);
    machine.program("apt-get", `
      if [ "$1" = ${action} ] && [ ! -e ~/released ]; then
        echo "E: Could not get lock ${lock}. It is held by process 7 (unattended-upgr)" >&2; exit 100
      fi
      echo "$1" >>~/calls`);
    const { status, output } = await machine.run("say() { echo $1; [[ $1 != Waiting* ]] || : >~/released; }; sleep() { :; }; need_shellcheck");
    assert.deepEqual([status, machine.calls], [0, ["update", "install"]], output);
    assert.match(output, /Waiting for apt.* process 7 \(unattended-upgr\)/);
  });
}

test("a rustc that is not rustup's is named, with the remedy", async (t) => {
  for (const hasRustup of [true, false]) {
    const machine = withoutTarget(t);
    const rustc = machine.program("rustc", 'echo "$HOME/homebrew"', "homebrew/bin");
    const PATH = `${machine.path("homebrew/bin")}:${machine.path("bin")}`;
    if (!hasRustup) rmSync(machine.path("bin/rustup"));
    const { status, output } = await machine.run("need_wasm", { PATH });
    assert.equal(status, 1);
    for (const part of [`${rustc} has no wasm32`, "https://rustup.rs", `export PATH="${machine.path(".cargo/bin")}:$PATH"`]) {
      assert.ok(output.includes(part), output);
    }
    assert.doesNotMatch(output, /rustup target add|Adding rustup's/);
  }
});

test("rustup without a toolchain shows its own error", async (t) => {
  const machine = withoutTarget(t);
  machine.program("rustc", "exit 1");
  const { output } = await machine.run("need_wasm");
  assert.match(output, /could not download file/);
  assert.doesNotMatch(output, /not rustup's/);
});

test("an old Rust is reported, with the remedy", async (t) => {
  const machine = withoutTarget(t);
  for (const [version, expected] of [["1.99.0", 1], ["1.100.0", 0], ["1.101.0-nightly", 0]]) {
    machine.program("rustc", `echo "rustc ${version} (0123abc 2026-11-12)"`);
    const { status, output } = await machine.run("need_rust");
    assert.equal(status, expected, output);
    if (expected === 1) assert.match(output, /Rust is 1\.99\.0; version 1\.100 or later[^]*rustup update/);
  }
});

test("a failed installation releases its lock", async (t) => {
  const machine = new Machine(t);
  const { status, output } = await machine.run("with_lock tool give_up 'No space.'");
  assert.deepEqual([status, output, readdirSync(machine.path(".cache/raftglass"))], [1, "==> No space.\n", []]);
});

test("the command that is suggested to an administrator removes nothing either", async (t) => {
  const machine = withoutTarget(t);
  machine.program("id", "echo 1000");
  assert.match((await machine.run("need_shellcheck")).output, /sudo apt-get install .*--no-remove/);
});

test("a cache without write permission is reported at once", async (t) => {
  const machine = withoutTarget(t);
  protectCache(machine);
  const { status, output } = await machine.run("sleep() { exit 2; }; need_trunk");
  assert.deepEqual([status, machine.calls], [1, []]);
  assert.match(output, /Permission denied[^]*XDG_CACHE_HOME/);
});

test("the lock of a running process is awaited", async (t) => {
  const { output } = await new Machine(t).run(`
    mkdir -p "$CACHE/.lock-tool" && echo $$ >"$CACHE/.lock-tool/pid"
    sleep() { rm -r "$CACHE/.lock-tool"; echo released; }
    with_lock tool echo installed`);
  assert.match(output, /delete \S.*\/\.lock-tool\.\nreleased\ninstalled\n$/);
});

for (const command of ["test_all", "test_all --rest", "test_all --all", "set_up_all"]) {
  test(`${command} installs all system packages before it builds or tests anything`, async (t) => {
    const machine = new Machine(t);
    machine.program("cargo", "");
    const { output } = await machine.run(`
      package_or_advice() { grep -qxF "package $1" ~/calls || echo "package $1" >>~/calls; }
      for name in wasm chromium firefox go; do eval "need_$name() { package_or_advice $name; }"; done
      for name in cached_tool with_lock need_wasm_bindgen need_geckodriver begin; do eval "$name() { echo slow >>~/calls; }"; done
      for name in need_node need_node_modules need_latest_release; do eval "$name() { :; }"; done
      step() { set_up "$1"; echo slow >>~/calls; }
      ${command}`, { CARGO_TARGET_DIR: machine.path("target") });
    assert.ok(machine.calls.includes("package chromium"), output);
    assert.deepEqual(new Set(machine.calls.slice(machine.calls.indexOf("slow"))), new Set(["slow"]));
  });
}
