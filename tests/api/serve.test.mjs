// `raftglass serve` and `raftglass check --open`, from the npm package and from cargo.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import * as fs from "node:fs/promises";
import { request } from "node:http";
import { join } from "node:path";
import { describe, test } from "node:test";
import { promisify } from "node:util";
import { bootState, browser } from "../page/harness/open.mjs";
import { builtPath } from "../page/harness/server.mjs";
import { offlineProfile, savePage } from "../page/harness/single-file.mjs";
import { soon } from "../page/harness/soon.mjs";
import { card, command, shows } from "../page/harness/tasks.mjs";
import { voteForgotten } from "../page/harness/traces.mjs";
import { starter } from "./command.mjs";
import { installed, packedPageFiles } from "./install.mjs";

const WITH_PAGE = ["--quiet", "--locked", "--features", "serve"];

const { folder } = await installed();
await promisify(execFile)("cargo", ["build", ...WITH_PAGE]);

// A browser of the user's own choice: this one notes what it was to open.
const opened = join(folder, "opened");
process.env.BROWSER = join(folder, "browser");
await fs.writeFile(process.env.BROWSER, `#!/bin/sh\necho "$1" >> "${opened}"\n`, { mode: 0o755 });

/** Starts to serve the page; gives its address when it is printed. */
const serve = (t, start, ...words) => serves(t, start(["serve", ...words]));

/** What a program that serves the page has printed, and the address in that. */
async function serves(t, server) {
  t.after(() => server.child.kill("SIGKILL"));
  const printed = new Promise((resolve) => {
    server.child.stdout.on("data", () => server.printed.output.includes("Ctrl-C") && resolve());
  });
  await Promise.race([printed, server.ended]);
  const [address] = server.printed.output.match(/http:\/\/127\.0\.0\.1:\d+\/\S*/) ?? [];
  assert.ok(address, `${server.printed.output}${server.printed.errors}`);
  return { ...server, address };
}

/** The page at this address, and what went wrong in it. */
async function visit(t, address) {
  const page = await (await browser()).newPage();
  t.after(() => page.close());
  const troubles = [];
  page.on("pageerror", (error) => troubles.push(error.message));
  page.on("response", (response) => response.ok() || troubles.push(`${response.status()} ${response.url()}`));
  await page.goto(address);
  await bootState(page, "running");
  return { page, troubles };
}

/** The status and type of what is answered to a path, which is sent as it stands. */
function ask(address, path, method = "GET") {
  const { port } = new URL(address);
  return new Promise((resolve, reject) => {
    const asked = request({ host: "127.0.0.1", port, path, method }, (response) => {
      response.resume().on("end", () => resolve([response.statusCode, response.headers["content-type"]]));
    });
    asked.on("error", reject).end();
  });
}

for (const [origin, start] of [
  ["npm", starter([join(folder, "node_modules", ".bin", "raftglass")], folder)],
  // In the project's folder, where cargo finds it.
  ["cargo", starter(["cargo", "run", ...WITH_PAGE, "--"], ".")],
]) {
  describe(`the program from ${origin}`, () => {
    test("the page is there when its address is printed, until Ctrl-C", async (t) => {
      const { child, ended, address } = await serve(t, start, "0");
      const { troubles } = await visit(t, address);
      assert.deepEqual(troubles, []);
      child.kill("SIGINT");
      assert.equal(await ended, "SIGINT");
    });

    test("the interpreter of Write Raft is served as it was built", async (t) => {
      const { address } = await serve(t, start, "0");
      const served = await (await fetch(new URL(builtPath("write/quickjs.wasm"), address))).arrayBuffer();
      assert.ok(Buffer.from(served).equals(await fs.readFile(join("dist", builtPath("write/quickjs.wasm")))));
    });

    test("the article links only to pages that are served", async (t) => {
      const { address } = await serve(t, start, "0");
      for (const file of ["index.html", "zh.html"]) {
        const article = `${address}learn/raft/${file}`;
        const html = await (await fetch(article)).text();
        const links = html.match(/(?<= href=")\.\.[^"]*/g);
        for (const link of links) assert.equal((await fetch(new URL(link, article), { method: "HEAD" })).status, 200, link);
        assert.ok(links.some((link) => link.startsWith("../../?lesson=counted-twice")));
      }
    });

    test("a lesson is saved as a web page, which opens without the server", async (t) => {
      const { address } = await serve(t, start, "0");
      const { page } = await visit(t, `${address}?lesson=heartbeat`);
      await card(page).waitFor();
      await command(page, "Share");
      const saved = await (await offlineProfile(t))(await savePage(t, page));
      await shows(saved, /heartbeat/i);
    });

    test("nothing but the page can be asked for", async (t) => {
      const { address } = await serve(t, start, "0");
      const files = await packedPageFiles(join(folder, "node_modules", "raftglass"));
      const wasm = files.find((file) => file.endsWith(".wasm"));
      assert.deepEqual(await ask(address, `/${wasm}?again`), [200, "application/wasm"]);
      assert.deepEqual(await ask(address, "/recover.js", "HEAD"), [200, "text/javascript; charset=utf-8"]);
      for (const path of ["/../package.json", "/%2e%2e/package.json", "/..%5cpackage.json", "//etc/passwd", "/.", "/nothing.html"]) {
        assert.equal((await ask(address, path))[0], 404, path);
      }
      assert.equal((await ask(address, "/", "POST"))[0], 405);
    });

    test("a folder without its slash is redirected", async (t) => {
      const { address } = await serve(t, start, "0");
      const response = await fetch(new URL("/learn/raft?lang=en", address));
      assert.match(await response.text(), /Raft in ten minutes/);
      assert.ok(response.url.endsWith("/learn/raft/?lang=en"));
    });

    test("a file that the browser has cached is not sent again", async (t) => {
      const { address } = await serve(t, start, "0");
      const { headers } = await fetch(`${address}recover.js`, { method: "HEAD" });
      const revalidate = async (file) => {
        const response = await fetch(address + file, { headers: { "If-None-Match": headers.get("etag") } });
        return [response.status, (await response.text()).length > 0, response.headers.get("access-control-allow-origin")];
      };
      assert.deepEqual(await revalidate("recover.js"), [304, false, "*"]);
      assert.deepEqual(await revalidate("embed.js"), [200, true, "*"]);
    });

    test("a checked trace opens in the browser, at its first wrong answer", async (t) => {
      const file = join(folder, `${origin} trace`);
      await fs.writeFile(file, voteForgotten());
      const { printed, address } = await serves(t, start(["check", "--open", file]));
      assert.match(printed.output, /^.*:19: wrong: Test \(3C\): votes after a restart: S1 votes for S2 in term 1\./m);
      assert.ok(address.endsWith(`/#trace=${origin}_trace`), address);
      await soon(async () => (await fs.readFile(opened, "utf8").catch(() => "")).split("\n").includes(address), true);
      const { page, troubles } = await visit(t, address);
      await page.getByRole("dialog", { name: `${origin}_trace` }).getByRole("heading", { name: "The servers just before line 19" }).waitFor();
      assert.deepEqual(troubles, []);
      const response = await fetch(new URL("trace", address));
      assert.equal(await response.text(), voteForgotten());
      // Other pages of this browser are not to read it.
      const { headers } = response;
      assert.deepEqual([headers.get("content-type"), headers.get("access-control-allow-origin")], ["text/plain; charset=utf-8", null]);
    });

    test("a trace is read on while a test writes it, and stays where it is looked at", async (t) => {
      const file = join(folder, `${origin}.grows`);
      const lines = voteForgotten().trimEnd().split("\n");
      const { printed, address } = await serves(t, start(["check", "--watch", file]));
      assert.equal(printed.errors, "", "the test has not begun");
      const { page } = await visit(t, address);
      await page.getByText(`${origin}.grows has no data yet.`, { exact: false }).waitFor();
      await fs.writeFile(file, `${lines.slice(0, 14).join("\n")}\n`);
      const trace = page.getByRole("dialog", { name: `${origin}.grows` });
      await trace.getByRole("button", { name: /initial election/ }).click();
      const moment = trace.getByRole("heading", { name: /^The servers just before line/ });
      await moment.waitFor();
      // The first mistake is shown, and then nobody is taken from what they look at.
      await fs.appendFile(file, `${lines.slice(14, 19).join("\n")}\n`);
      await trace.getByRole("heading", { name: "The servers just before line 19" }).waitFor();
      await page.keyboard.press("ArrowLeft");
      await fs.appendFile(file, `${lines.slice(19).join("\n")}\n`);
      await trace.getByText("test failed").waitFor();
      assert.equal(await moment.textContent(), "The servers just before line 18");
      await trace.getByRole("button", { name: "Back to the cluster" }).click();
      await trace.waitFor({ state: "detached" });
    });

    test("a watched trace that grows beyond a limit says so", async (t) => {
      for (const [name, grow, limit] of [
        ["long", (file) => fs.appendFile(file, "\n".repeat(1_000_000)), /exceeds the limit of 1\D?000\D?000 lines/],
        ["large", (file) => fs.truncate(file, (128 << 20) + 2), /exceeds the limit of 128 MiB/],
      ]) {
        const file = join(folder, `${origin}.${name}`);
        await fs.writeFile(file, voteForgotten());
        const { page } = await visit(t, (await serves(t, start(["check", "--watch", file]))).address);
        await page.getByRole("dialog", { name: `${origin}.${name}` }).waitFor();
        await grow(file);
        assert.match(await page.getByText("so it is judged only up to line").innerText(), limit);
      }
    });

    test("a port that is taken is named, and without one the next is taken", async (t) => {
      const [first, second] = [await serve(t, start), await serve(t, start)];
      assert.notEqual(first.address, second.address);
      const { port } = new URL(first.address);
      const third = start(["serve", port]);
      assert.equal(await third.ended, 2);
      assert.match(third.printed.errors, new RegExp(`^error: Port ${port} is in use\\.`));
    });
  });
}
