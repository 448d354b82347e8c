// Files that the page gives and takes, where a browser or a page around it has ways of its own.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { rendered } from "../harness/activity.mjs";
import { Cluster } from "../harness/cluster.mjs";
import { dropFile } from "../harness/drop.mjs";
import { openHost } from "../harness/host.mjs";
import { openCluster, openPage } from "../harness/open.mjs";

const PAGE = "index.html?paused&seed=151&panels=;diagram";

async function saveRun(frame) {
  await frame.getByRole("button", { name: "Share", exact: true }).click();
  await frame.getByRole("button", { name: "Save to file" }).click();
}

test("a frame that may not save files has what would be in them", async (t) => {
  const body = `<iframe id="one" sandbox="allow-scripts allow-same-origin" src="${PAGE}" width="1100" height="800"></iframe>`;
  const { page } = await openHost(t, { body, troublesExpected: true });
  const frame = await (await page.waitForSelector("iframe")).contentFrame();
  await new Cluster(frame).until(({ digest }) => digest, "the digest");
  await saveRun(frame);
  const dialog = frame.getByRole("dialog", { name: "Save to file" });
  await dialog.getByText(/^raftglass-seed-151\.raft not downloaded\?/).waitFor();
  assert.match(await dialog.getByRole("textbox").inputValue(), /^raftglass engine/m);
  await frame.locator("body").press("Escape");
  await frame.getByRole("button", { name: /PNG/ }).click();
  await dialog.getByRole("img").waitFor();
});

test("a frame that may save them does, without a word", async (t) => {
  const body = `<iframe id="one" sandbox="allow-scripts allow-same-origin allow-downloads" src="${PAGE}" width="1100" height="800"></iframe>`;
  const { page } = await openHost(t, { body });
  const frame = await (await page.waitForSelector("iframe")).contentFrame();
  await new Cluster(frame).until(({ digest }) => digest, "the digest");
  const [download] = await Promise.all([page.waitForEvent("download"), saveRun(frame)]);
  assert.match(await readFile(await download.path(), "utf8"), /^raftglass engine/m);
  await rendered(frame);
  assert.equal(await frame.getByText(/not downloaded\?/).count(), 0);
});

test("a file can be read for half a minute: Safari asks first", async (t) => {
  const { page } = await openCluster(t, {
    query: "?paused&seed=152",
    before: async (page) => {
      await page.clock.install();
      await page.addInitScript(() => {
        const { revokeObjectURL } = URL;
        window.revoked = 0;
        URL.revokeObjectURL = (url) => { window.revoked += 1; revokeObjectURL.call(URL, url); };
      });
    },
  });
  await Promise.all([page.waitForEvent("download"), saveRun(page)]);
  await page.clock.fastForward(30_000);
  assert.equal(await page.evaluate(() => window.revoked), 0);
  await page.clock.fastForward(60_000);
  assert.equal(await page.evaluate(() => window.revoked), 1);
});

test("a file that is held over the page is on its way until it leaves the window, whatever the browser tells of it", async (t) => {
  const { page } = await openCluster(t, { query: "?paused&seed=153" });
  const hint = page.getByText("Drop the file to open it");
  const data = await page.evaluateHandle(() => {
    const transfer = new DataTransfer();
    transfer.items.add(new File(["x"], "run.raft"));
    return transfer;
  });
  const event = (kind, selector) => page.dispatchEvent(selector, kind, { dataTransfer: data });
  await event("dragenter", "main");
  await hint.waitFor();
  // From one element to the next: Safari names neither in the event.
  await event("dragenter", ".head");
  await event("dragleave", "main");
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  assert.equal(await hint.count(), 1);
  await event("dragleave", ".head");
  await hint.waitFor({ state: "detached" });
});

test("a file that comes before the page can read it is opened as soon as it can", async (t) => {
  const drop = (page, servers) => page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "run.raft"));
    const dropped = new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true });
    document.body.dispatchEvent(dropped);
    return dropped.defaultPrevented;
  }, `raftglass servers=${servers} seed=2\nelect S2\n`);
  // First while the program is fetched, then while the part is that reads files.
  for (const [late, servers, said] of [[/_bg\.wasm$/, 3, /Your file opens next/], [/split_stage|later-/, 4, /Opening the file/]]) {
    let send;
    const sent = new Promise((resolve) => { send = resolve; });
    const first = late.test("x_bg.wasm");
    const { page } = await openPage(t, {
      query: "?seed=155", ready: first ? null : "running", respondInstead: async (file) => { if (late.test(file)) await sent; },
    });
    const cluster = new Cluster(page);
    if (!first) await cluster.drawn();
    assert.ok(await drop(page, servers), "the browser leaves the page for the file");
    await page.getByText(said).waitFor();
    send();
    await cluster.until((view) => view.servers.length === servers, "the file's servers");
  }
});

test("a dropped script is read however it was saved, and one that cannot be is told why", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?paused&seed=154" });
  const script = (servers) => `raftglass servers=${servers} seed=2\r\nelect S2\r\npropose S2 "set x 7"\r\n`;
  const saved = [
    Buffer.from(`\ufeff${script(3)}`, "utf16le"),
    script(4).replaceAll("\r\n", "\r"),
    `\ufeff${script(6).replaceAll("\r\n", "\u2028").replaceAll('"', "”")}`,
  ];
  for (const [number, file] of saved.entries()) {
    await dropFile(page, file);
    const view = await cluster.until(({ servers }) => servers.length === [3, 4, 6][number], `the servers of file ${number}`);
    assert.equal(cluster.server(view, "S2").role, "leader");
  }
  const { digest } = await cluster.drawn();
  for (const [file, sentence] of [
    ["", "This file is empty."],
    [Buffer.from("elect S1\n> \xc1\xec\xb5\xbc\n", "latin1"), /not in UTF-8, and line 2 cannot be decoded reliably/],
  ]) {
    await dropFile(page, file);
    await page.getByRole("alert").filter({ hasText: sentence }).waitFor();
    assert.equal((await cluster.drawn()).digest, digest, "the run that was open still is");
  }
});

test("what is said of a file is gone with the next one, and of several files it is said which one is opened", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?paused&seed=156" });
  const complaint = page.getByRole("alert").filter({ hasText: "This file is empty." });
  await dropFile(page, "");
  await complaint.waitFor();
  await page.evaluate(() => {
    const dataTransfer = new DataTransfer();
    for (const [name, servers] of [["one.raft", 3], ["other.raft", 4]]) {
      dataTransfer.items.add(new File([`raftglass servers=${servers} seed=2\nelect S2\n`], name));
    }
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  });
  await cluster.until(({ servers }) => servers.length === 3, "the servers of the first file");
  const several = page.getByRole("alert").filter({ hasText: "Only one file can be opened at a time. Opening one.raft." });
  await several.waitFor();
  assert.equal(await complaint.count(), 0);
  await dropFile(page, "raftglass servers=6 seed=2\nelect S2\n");
  await cluster.until(({ servers }) => servers.length === 6, "the servers of the next file");
  await several.waitFor({ state: "detached" });
});
