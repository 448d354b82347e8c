// The built site as a folder: its manifest, names and links, and the browsers that it supports.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { NAME_HASH, filesIn, hashOf, readManifest } from "../../../tools/site/manifest.mjs";
import { openPage } from "../harness/open.mjs";
import { DIST } from "../harness/server.mjs";

const MANIFEST = readManifest(DIST);
const source = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");

test("the manifest lists every file with its hash", () => {
  const files = filesIn(DIST).filter((path) => path !== "manifest.txt");
  assert.deepEqual(MANIFEST.map(({ path, hash }) => [path, hash]), files.map((path) => [path, hashOf(readFileSync(join(DIST, path)))]));
});

test("only files with a public URL lack a hash in their name", () => {
  const paths = MANIFEST.filter(({ role }) => !["article", "hosted", "lesson", "licence", "print"].includes(role)).map(({ path }) => path);
  const unhashed = paths.filter((path) => !NAME_HASH.test(path) && !/^(icon-[0-9a-f]+\.svg$|hook\/)/.test(path));
  assert.deepEqual(unhashed, ["embed.d.ts", "embed.js", "index.html", "recover.js", "service-worker.js"]);
});

test("no page or example refers to a missing file", () => {
  const files = MANIFEST.map(({ path }) => path).filter((path) => /^index\.html$|\/.*\.html$|^examples\/\w+\.js$/.test(path));
  const links = files.flatMap((path) => {
    const matches = readFileSync(join(DIST, path), "utf8").matchAll(/(?:<\w[^<>]* (?:href|src)=|^import [^"]*)"([^"]+)"/gm);
    return [...matches].map(([, link]) => ({ path, link, url: new URL(link, pathToFileURL(join(DIST, path))) }));
  });
  assert.ok(links.length > 500, `only ${links.length} links`);
  assert.deepEqual(links.filter(({ url }) => url.protocol === "file:" && !existsSync(url)).map(({ path, link }) => `${path}: ${link}`), []);
});

test("a browser without :has() gets a message, with the same versions as the manual and the minifier", async (t) => {
  const versions = Object.entries(JSON.parse(source("tools/site/browsers.json"))).map((browser) => browser.join(" "));
  const named = (text) => text.match(/(Chrom\w+|Edge|Firefox|Safari) \d+(\.\d+)?/g);
  assert.deepEqual(named(source("docs/reference/platforms.md")), versions);
  const before = (page) => page.addInitScript(() => (CSS.supports = (feature) => !feature.includes(":has")));
  for (const query of ["", "?lang=zh"]) {
    const { page } = await openPage(t, { query, before, ready: "failed" });
    assert.deepEqual(named(await page.getByRole("alertdialog").innerText()), versions);
  }
});
