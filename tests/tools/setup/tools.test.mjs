// The order in which ./dev looks for a tool. Each stand-in for trunk prints where it came from.

import assert from "node:assert/strict";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { Machine } from "./machine.mjs";

/** Returns a script that installs trunk in the folder that follows `option`. */
const installer = (option, version) => `
  until [ "$1" = ${option} ]; do shift; done
  mkdir -p "$2/bin" && printf '#!/bin/sh\\necho trunk ${version}' >"$2/bin/trunk" && chmod +x "$2/bin/trunk"`;

function machineWith(t, client) {
  const machine = new Machine(t);
  machine.recorded("cargo", `echo 'warning: unused' >&2\n${installer("--root", "1.2.3 compiled")}`);
  if (client) machine.recorded(client, installer("--prefix", "1.2.3 conda"));
  return machine;
}

function install(machine, releases = pathToFileURL(machine.home).href) {
  return machine.run("cached_tool trunk 1.2.3 trunk '4 minutes'; trunk --version", { RAFTGLASS_RELEASES: releases });
}

test("an installed tool comes first if its version is right, and then the release", async (t) => {
  const machine = machineWith(t, "micromamba");
  machine.program("trunk", "echo trunk 1.2.3 released", "packed");
  await machine.run(`
    archive=$(RELEASES=$HOME archive_of trunk 1.2.3)
    mkdir -p "\${archive%/*}" && tar -czf "$archive" -C ~/packed . && sha256 "$archive" >"$archive.sha256"`);
  machine.program("trunk", "echo trunk 1.2.3 installed");
  assert.equal((await install(machine)).output, "trunk 1.2.3 installed\n");
  machine.program("trunk", "echo trunk 1.0.0 installed");
  assert.equal((await install(machine)).last, "trunk 1.2.3 released");
  assert.deepEqual(machine.calls, []);
});

for (const client of ["micromamba", "mamba", "conda"]) {
  test(`without the release, ${client} installs conda-forge's build, once`, async (t) => {
    const machine = machineWith(t, client);
    assert.equal((await install(machine)).last, "trunk 1.2.3 conda");
    assert.equal((await install(machine)).output, "trunk 1.2.3 conda\n");
    assert.match(machine.calls.join("\n"), /^\w+ create .* --override-channels --channel conda-forge trunk==1\.2\.3$/);
  });
}

test("a tool is compiled quietly if conda-forge is unavailable, lacks it, or has a wrong build", async (t) => {
  for (const conda of [null, "echo 'warning: not found' >&2; exit 1", installer("--prefix", "1.2.2 conda")]) {
    const machine = machineWith(t);
    if (conda) machine.program("conda", conda);
    const { last, output } = await install(machine);
    assert.equal(last, "trunk 1.2.3 compiled");
    assert.doesNotMatch(output, /warning: unused/);
  }
});

test("an older trunk is used only if it saves compiling, and never to test plain trunk", async (t) => {
  const versions = "TRUNK_VERSION=1.2.3 FALLBACK_TRUNK_VERSION=1.2.2";
  for (const [inConda, need, expected] of [
    ["1.2.3", "need_trunk", "1.2.3 conda"],
    ["1.2.2", "need_trunk", "1.2.2 conda"],
    ["1.2.1", "need_trunk", "1.2.3 compiled"],
    ["1.2.2", "need_trunk; need_node_modules() { :; }; need_wasm_bindgen() { :; }; set_up_trunk", "1.2.3 compiled"],
  ]) {
    const machine = machineWith(t);
    machine.program("conda", installer("--prefix", `${inConda} conda`));
    const { last } = await machine.run(`${versions}; ${need}; trunk --version`, { RAFTGLASS_RELEASES: pathToFileURL(machine.home).href });
    assert.equal(last, `trunk ${expected}`);
  }
});

test("an older wasm-pack is used, with a message, only if the latest cannot be compiled", async (t) => {
  for (const [cargo, expected] of [[installer("--root", "1.2.3 compiled"), "1.2.3 compiled"], ["exit 101", "1.2.2 conda"]]) {
    const machine = new Machine(t);
    machine.program("cargo", cargo.replaceAll("trunk", "wasm-pack"));
    machine.program("conda", installer("--prefix", "1.2.2 conda").replaceAll("trunk", "wasm-pack"));
    const { last, output } = await machine.run("WASM_PACK_VERSION=1.2.3 FALLBACK_WASM_PACK_VERSION=1.2.2; need_wasm_pack; wasm-pack --version");
    assert.deepEqual([last, output.includes("Using wasm-pack 1.2.2 instead")], [`wasm-pack ${expected}`, expected.endsWith("conda")]);
  }
});

test("an empty RAFTGLASS_RELEASES compiles the tool", async (t) => {
  assert.equal((await install(machineWith(t, "conda"), "")).last, "trunk 1.2.3 compiled");
});

test("a failed compilation shows the error without the list of crates, and can be repeated", async (t) => {
  const machine = machineWith(t);
  machine.program("cargo", "printf '   Compiling serde\\n    Building [=> ] 1/9: serde\\rerror: no space left\\n' >&2; exit 101");
  const { status, output } = await install(machine);
  assert.equal(status, 1);
  assert.match(output, /^error: no space left$/m);
  assert.doesNotMatch(output, /serde/);
  machine.program("cargo", installer("--root", "1.2.3 compiled"));
  assert.equal((await install(machine)).last, "trunk 1.2.3 compiled");
});

test("progress is the last state of cargo's bar", async (t) => {
  const log = "    Building [> ] 1/9: a\\r   Compiling b\\n    Building [=> ] 4/9: b\\r";
  const { last } = await new Machine(t).run(`printf '${log}' >~/log; progress_in ~/log`);
  assert.equal(last, ", 4 of 9 compiled");
});

const INSTALL_BINDGEN = 'until [ "$1" = --root ]; do shift; done; mkdir -p "$2" && cp -R ~/new/bin "$2"';

/** Returns a machine whose cargo installs a wasm-bindgen that prints "new". Its cache may hold one that prints `cached`. */
async function machineWithBindgen(t, cached) {
  const machine = new Machine(t);
  const { last: version } = await machine.run("wasm_bindgen_version");
  const home = `.cache/raftglass/wasm-bindgen-cli-${version}`;
  for (const name of ["wasm-bindgen", "wasm-bindgen-test-runner"]) {
    machine.program(name, `echo ${name} ${version} new`, "new/bin");
    if (cached) machine.program(name, `echo ${name} ${version} ${cached}`, `${home}/bin`);
  }
  machine.recorded("cargo", INSTALL_BINDGEN);
  return machine;
}

async function chosenBindgen(machine) {
  const { last } = await machine.run("need_wasm_bindgen; wasm-bindgen --version", { RAFTGLASS_RELEASES: "" });
  return last.split(" ").at(-1);
}

test("wasm-bindgen is compiled once with optimized crates", async (t) => {
  const machine = await machineWithBindgen(t, null);
  assert.deepEqual([await chosenBindgen(machine), await chosenBindgen(machine)], ["new", "new"]);
  assert.equal(machine.calls.length, 1);
  assert.match(machine.calls[0], /--config profile\.release\.package\.walrus\.opt-level=2/);
});

test("a downloaded wasm-bindgen is kept", async (t) => {
  const downloaded = await machineWithBindgen(t, "downloaded");
  assert.equal(await chosenBindgen(downloaded), "downloaded");
  assert.deepEqual(downloaded.calls, []);
});
