// Downloads and local calls behind a proxy, failed and interrupted downloads, and the check for a busy port.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { connect } from "node:net";
import { test } from "node:test";
import { Machine } from "./machine.mjs";

/** Starts a server that forwards nothing. As a proxy, it answers requests itself, and refuses tunnels. */
async function serve(t, answer) {
  const tunnels = [];
  const server = createServer(answer).listen(0, "127.0.0.1");
  server.on("connect", ({ url }, socket) => {
    tunnels.push(url);
    socket.on("error", () => {}).end("HTTP/1.1 502 Bad Gateway\r\n\r\n");
  });
  await once(server, "listening");
  t.after(() => server.close());
  const { port } = server.address();
  return { port, url: `http://127.0.0.1:${port}`, tunnels };
}

/** Returns a machine whose cargo installs any tool. */
function machineWithCargo(t) {
  const machine = new Machine(t);
  machine.recorded("cargo", 'until [ "$1" = --root ]; do shift; done; mkdir -p "$2/bin"');
  return machine;
}

const INSTALL_TRUNK = "cached_tool trunk 1.2.3 trunk '4 minutes'";

test("./dev reaches this machine and the user's own exceptions directly, and other hosts through the proxy", async (t) => {
  const proxy = await serve(t, (_, response) => response.end("proxy "));
  const { port } = await serve(t, (_, response) => response.end("direct "));
  for (const [variables, expected] of [
    [{}, "direct direct proxy proxy "],
    [{ NO_PROXY: "inside.invalid" }, "direct direct direct proxy "],
    [{ no_proxy: "inside.invalid" }, "direct direct direct proxy "],
    [{ NO_PROXY: "*" }, "direct direct direct direct "],
  ]) {
    const machine = new Machine(t);
    machine.program("cc", "");
    // The second round imitates programs that read only NO_PROXY.
    machine.program("cargo", `for round in 1 2; do
      for host in 127.0.0.1 localhost inside.invalid downloads.invalid; do
        curl --silent --resolve $host:${port}:127.0.0.1 http://$host:${port}/
      done
      echo; unset no_proxy
    done >~/calls`);
    await machine.run("./dev check", { http_proxy: proxy.url, ...variables });
    assert.deepEqual(machine.calls, [expected, expected], JSON.stringify(variables));
  }
});

test("without a proxy, NO_PROXY stays unset", async (t) => {
  // On macOS, Python would otherwise ignore the system's proxy settings.
  const { last } = await new Machine(t).run('bypass_proxy_for_loopback; echo "${NO_PROXY-unset} ${no_proxy-unset}"');
  assert.equal(last, "unset unset");
});

test("a tool and Chrome are requested through HTTPS_PROXY, and its refusal is shown in one line", async (t) => {
  const proxy = await serve(t);
  const mirror = "https://downloads.invalid";
  const variables = { HTTPS_PROXY: proxy.url, RAFTGLASS_RELEASES: mirror, RAFTGLASS_CHROME_MIRROR: mirror };
  const tool = await machineWithCargo(t).run(INSTALL_TRUNK, variables);
  assert.match(tool.output, /^==> The download failed: curl: .*502/m);
  assert.deepEqual(proxy.tunnels.splice(0), ["downloads.invalid:443"]);

  const chrome = await new Machine(t).run("download_chromium_part CHROMIUM chrome 156.0.1.2", variables);
  assert.match(chrome.output, /^==> Downloading chrome 156.*\n.*502.*\n==> chrome \S+ could not be downloaded/);
  assert.deepEqual(new Set(proxy.tunnels), new Set(["downloads.invalid:443"]));
});

test("Chrome's download reads a proxy without a scheme, and an exception's subdomains, as curl does", async (t) => {
  const proxy = await serve(t);
  const download = "download_chromium_part CHROMIUM chrome 156.0.1.2";
  const variables = { https_proxy: `127.0.0.1:${proxy.port}`, RAFTGLASS_CHROME_MIRROR: "https://mirror.downloads.invalid" };
  await new Machine(t).run(download, variables);
  assert.deepEqual(new Set(proxy.tunnels.splice(0)), new Set(["mirror.downloads.invalid:443"]));

  const machine = new Machine(t);
  const hosts = machine.path("hosts.cjs");
  writeFileSync(hosts, 'require("node:dns").lookup = (name, _, done) => done(new Error(`direct to ${name}`));');
  const { output } = await machine.run(download, { ...variables, NO_PROXY: "a.invalid, downloads.invalid", NODE_OPTIONS: `--require "${hosts}"` });
  assert.match(output, /direct to mirror.downloads.invalid/);
  assert.deepEqual(proxy.tunnels, []);
});

test("each download is announced, and a failed one shows its cause", async (t) => {
  for (const [answer, cause] of [
    [(_, response) => response.writeHead(503).end(), /^==> The download failed: curl: .*503/m],
    [({ socket }) => socket.destroy(), /^==> The download failed: curl: \(5[26]\)/m],
    [({ url }, response) => response.writeHead(url.endsWith(".gz") ? 200 : 404).end(), /^==> The download of its checksum failed: .*404/m],
  ]) {
    const { url } = await serve(t, answer);
    const machine = machineWithCargo(t);
    machine.program("conda", "printf 'Solving\\nCondaHTTPError: no route\\nTry again.\\n' >&2; exit 1");
    const { status, output } = await machine.run(INSTALL_TRUNK, { RAFTGLASS_RELEASES: url });
    assert.equal(status, 0, output);
    assert.match(output, /^==> Downloading trunk 1.2.3 from http:.*\n==> Downloading trunk 1.2.3 from conda-forge.*\n==> Compiling trunk/);
    assert.match(output, cause);
    assert.match(output, /^==> The download failed: CondaHTTPError: no route /m);
  }
});

test("the crates' download is announced only if some are missing", async (t) => {
  const machine = new Machine(t);
  machine.program("rustc", "");
  machine.program("cargo", 'case "$*" in *--offline) [ -f ~/fetched ] ;; *) : >~/fetched ;; esac');
  assert.match((await machine.run("fetch_crates")).output, /^==> Downloading the crates/);
  assert.deepEqual(await machine.run("fetch_crates"), { status: 0, output: "", last: "" });
});

/** A program that prints "waiting" to descriptor 4, and on Ctrl-C exits like one that has failed. */
const WAITS = `exec node -e 'process.on("SIGINT", () => process.exit(1)); fs.writeSync(4, "waiting"); setInterval(() => {}, 1000)'`;

for (const [program, commands] of [
  ["curl", "need_wasm_opt"],
  ["conda", "prebuilt() { return 1; }; need_wasm_opt"],
  ["curl", INSTALL_TRUNK],
  ["rustup", "is_rustups_rustc() { :; }; add_wasm_target || :"],
  ["npm", "has_node_modules() { return 1; }; FAILED_LOCK=~/.cache/raftglass/failed; try_page_modules"],
  ["tester", "need_rust() { :; }; run_other() { tester; }; CARGO_TARGET_DIR=~/target; round no other other"],
]) {
  test(`Ctrl-C in ${program} stops \`${commands.split("; ").at(-1)}\`, and is not remembered`, async (t) => {
    const machine = machineWithCargo(t);
    rmSync(machine.path("bin/curl"));
    machine.program(program, WAITS);
    const script = `exec 4>&1; need_cache; ${commands}; echo continued`;
    const { signal, output } = await machine.interrupt(script, /waiting/, { RAFTGLASS_RELEASES: "https://downloads.invalid" });
    // A calling script or loop stops only if the command dies by the signal.
    assert.deepEqual([signal, machine.calls], ["SIGINT", []], output);
    assert.deepEqual(readdirSync(machine.path(".cache/raftglass")).filter((name) => /failed|lock/.test(name)), []);
  });
}

const SERVE = "need_wasm() { echo free; exit; }; serve_page";

test("a busy port is reported", async (t) => {
  const { port } = await serve(t);
  const { status, output } = await new Machine(t).run(`${SERVE} ${port}`);
  assert.equal(status, 1);
  assert.match(output, /already served/);
});

// Linux ignores connections beyond a listener's backlog, as WSL ignores those to a closed port.
test("the check ends if the port never answers", { skip: process.platform !== "linux", timeout: 60_000 }, async (t) => {
  const listen = `const server = net.createServer().listen(0, "127.0.0.1", 1, () => {
    fs.writeSync(1, String(server.address().port));
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  })`;
  const listener = spawn(process.execPath, ["-e", listen]);
  t.after(() => listener.kill());
  const port = Number(String(await once(listener.stdout, "data")));
  for (let queued = 0; queued < 2; queued += 1) {
    const socket = connect(port, "127.0.0.1").on("error", () => {});
    t.after(() => socket.destroy());
    await once(socket, "connect");
  }
  const { output } = await new Machine(t).run(`${SERVE} ${port}`);
  assert.equal(output, "free\n");
});
