// The choice of a browser and its driver, with the real installer and a local stand-in for the download.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { relative } from "node:path";
import { test } from "node:test";
import { computeExecutablePath } from "@puppeteer/browsers";
import { zipSync } from "fflate";
import { Machine } from "./machine.mjs";

const EXECUTABLE = { os: 3, attrs: (0o100755 << 16) >>> 0 };
const DOWNLOADED = /^downloaded chrome (\S+), downloaded chromedriver \1, downloaded chrome-headless-shell \1$/;

/** Returns an archive whose program prints its version, or fails while the file `no-libraries` exists. */
function archive(browser, buildId) {
  const path = relative("/cache", computeExecutablePath({ cacheDir: "/cache", browser, buildId })).split("/").slice(2).join("/");
  const script = `#!/bin/sh
    if [ -e "$HOME/no-libraries" ]; then echo 'libnss3.so: not found' >&2; exit 127; fi
    echo downloaded ${browser} ${buildId}`;
  return zipSync({ [path]: [Buffer.from(script), EXECUTABLE], [path.replace(/[^/]+$/, "deb.deps")]: Buffer.from("libnss3 (>= 3.26)\nlibgbm1\n") });
}

/** Returns a machine with the `installed` programs and versions, its mirror, and a function that selects the browser. */
async function setUp(t, { distribution = "", installed = {}, user = 0 } = {}) {
  const mirror = { downloads: [], missing: "" };
  const server = createServer(({ url }, response) => {
    // As a proxy, it gets whole URLs.
    const [version, platform, file] = url.split("/").slice(-3);
    const part = file.replace(`-${platform}.zip`, "");
    if (part === mirror.missing) return response.writeHead(404).end();
    mirror.downloads.push(part);
    response.end(archive(part, version));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(() => server.close());

  const machine = new Machine(t);
  machine.program("id", `echo ${user}`);
  if (distribution) machine.recorded("apt-get");
  for (const [name, version] of Object.entries(installed)) machine.program(name, `echo ${name} ${version}`);
  // The absolute paths among the names would find the browser of a real Mac.
  const commands = `
    CHROMIUM_NAMES=("\${CHROMIUM_NAMES[@]/#\\/Applications/$HOME}")
    distribution() { echo ${distribution}; }
    need_node_modules() { :; }
    need_chromium
    need_chromium
    echo "$("$CHROMIUM"), $("$CHROMEDRIVER"), $("\${CHROMIUM_HEADLESS_SHELL:-$CHROMIUM}")"`;
  mirror.url = `http://127.0.0.1:${server.address().port}`;
  const select = (variables) => machine.run(commands, { RAFTGLASS_CHROME_MIRROR: mirror.url, ...variables });
  return { machine, mirror, select };
}

test("the installed browser that matches the driver is used", async (t) => {
  const installed = { chromium: "140.0.1.1", "google-chrome": "141.0.1.1", chromedriver: "141.0.1.9" };
  const { machine, mirror, select } = await setUp(t, { distribution: "debian", installed });
  assert.equal((await select()).output, "google-chrome 141.0.1.1, chromedriver 141.0.1.9, google-chrome 141.0.1.1\n");
  assert.deepEqual([mirror.downloads, machine.calls], [[], []]);
});

for (const [name, options] of Object.entries({
  "Chrome without a driver": { installed: { "google-chrome": "141.0.1.1" } },
  "an outdated driver": { installed: { "google-chrome": "141.0.1.1", chromedriver: "14.0.1.1" } },
  "Ubuntu's snaps": { distribution: "ubuntu", installed: { "chromium-browser": "141.0.1.1 /snap/bin/", chromedriver: "141.0.1.1 /snap/bin/" } },
  "Debian without an administrator": { distribution: "debian", user: 1000 },
})) {
  test(`${name}: both are downloaded`, async (t) => {
    const { machine, select } = await setUp(t, options);
    assert.match((await select()).last, DOWNLOADED);
    assert.deepEqual(machine.calls, []);
  });
}

test("Debian installs its packages", async (t) => {
  const { machine, mirror, select } = await setUp(t, { distribution: "debian" });
  for (const name of ["chromium", "chromedriver", "chromium-headless-shell"]) machine.program(name, `echo ${name} 141.0.1.1`, "packages");
  machine.recorded("apt-get", '[ "$1" = update ] || mv ~/packages/* ~/bin');
  assert.equal((await select()).last, "chromium 141.0.1.1, chromedriver 141.0.1.1, chromium-headless-shell 141.0.1.1");
  assert.match(machine.calls[1], /^apt-get install .* chromium chromium-driver chromium-headless-shell$/);
  assert.deepEqual(mirror.downloads, []);
});

test("missing libraries are installed with apt, and otherwise named", async (t) => {
  const { machine, select } = await setUp(t);
  machine.program("no-libraries", "", ".");
  assert.match((await select()).output, /does not start.*\n *libnss3\.so: not found/);
  machine.recorded("apt-get", '[ "$1" = update ] || rm ~/no-libraries');
  assert.match((await select()).last, DOWNLOADED);
  assert.match(machine.calls[1], /^apt-get satisfy .* libnss3 \(>= 3\.26\),libgbm1$/);
});

test("a failed download says what to do, and the next attempt fetches only the rest", async (t) => {
  const { mirror, select } = await setUp(t);
  mirror.missing = "chromedriver";
  const { status, output } = await select();
  assert.equal(status, 1);
  assert.match(output, /404.*chromedriver \S+ could not be downloaded.*RAFTGLASS_CHROME_MIRROR/s);
  mirror.missing = "";
  const second = await select();
  assert.match(second.last, DOWNLOADED);
  assert.deepEqual(second.output.match(/(?<===> Downloading )\S+/g), ["chromedriver", "chrome-headless-shell"]);
  assert.deepEqual(mirror.downloads, ["chrome", "chromedriver", "chrome-headless-shell"]);
});

test("the download uses the proxy", async (t) => {
  const { mirror, select } = await setUp(t);
  const { last, output } = await select({ RAFTGLASS_CHROME_MIRROR: "http://downloads.invalid", http_proxy: mirror.url });
  assert.match(last, DOWNLOADED, output);
});

test("the browser in CHROMIUM is kept, and gets the driver of its version", async (t) => {
  const { machine, select } = await setUp(t, { distribution: "debian", installed: { chromium: "140.0.1.1", chromedriver: "140.0.1.1" } });
  const CHROMIUM = machine.program("own", "echo own 155.0.1.2", "elsewhere");
  assert.equal((await select({ CHROMIUM })).last, "own 155.0.1.2, downloaded chromedriver 155.0.1.2, own 155.0.1.2");
  assert.match((await select({ CHROMIUM: machine.path("typo") })).output, /CHROMIUM is .*typo.*Correct or unset/);
});

test("a pinned version is downloaded although another one is installed", async (t) => {
  const { select } = await setUp(t, { installed: { "google-chrome": "141.0.1.1", chromedriver: "141.0.1.1" } });
  const { last } = await select({ RAFTGLASS_CHROME_VERSION: "156.0.1.2" });
  assert.equal(last.match(DOWNLOADED)?.[1], "156.0.1.2");
});
