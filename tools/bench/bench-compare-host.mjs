// A static host with Brotli and ETags, which records the response bodies that it sends.

import { createHash } from "node:crypto";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdir, readFile, readdir, rename, stat, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { brotliCompressSync } from "node:zlib";
import { TYPES } from "../../tests/page/harness/server.mjs";

const CACHE = join(process.env.CARGO_TARGET_DIR ?? fileURLToPath(new URL("../../target", import.meta.url)), "bench-brotli");
/** Folders of a built site that neither the web app nor the article loads. */
const UNUSED = /^(api|examples|learn(?!\/raft\/))\//;

/** @typedef {Awaited<ReturnType<typeof startHost>>} Host */

/**
 * Compresses a file, or reads the result of an earlier run.
 * @param {Buffer} bytes
 * @param {string} hash
 */
async function compressed(bytes, hash) {
  const path = join(CACHE, hash);
  if (!existsSync(path)) {
    await mkdir(CACHE, { recursive: true });
    await writeFile(`${path}.${process.pid}`, brotliCompressSync(bytes));
    await rename(`${path}.${process.pid}`, path);
  }
  return readFile(path);
}

/**
 * Serves a built site on a free port. The browser has to revalidate each file whenever it uses it.
 * @param {string} folder
 * @param {Record<string, string>} pages the bodies of additional pages that load the element, by file name
 */
export async function startHost(folder, pages, { brotli = true } = {}) {
  if (!existsSync(join(folder, "embed.js"))) throw new Error(`${folder} is not a built site: it has no embed.js`);
  /** @type {Map<string, { body: Buffer, etag: string }>} */
  const files = new Map();
  /** @type {(name: string, bytes: Buffer) => Promise<void>} */
  const add = async (name, bytes) => {
    const hash = createHash("sha256").update(bytes).digest("hex");
    files.set(name, { body: brotli ? await compressed(bytes, hash) : bytes, etag: `"${hash}"` });
  };
  for (const name of await readdir(folder, { recursive: true })) {
    const path = join(folder, name);
    if (!UNUSED.test(name) && (await stat(path)).isFile()) await add(name, await readFile(path));
  }
  for (const [name, body] of Object.entries(pages)) {
    await add(name, Buffer.from(`<!doctype html><link rel="icon" href="data:,"><script type="module" src="embed.js"></script>${body}`));
  }

  /** @type {{ name: string, bytes: number }[]} */
  const sent = [];
  const server = createServer(({ url = "/", headers }, response) => {
    const name = url.split("?")[0].slice(1) || "index.html";
    const file = files.get(name);
    if (!file) return void response.writeHead(404).end();
    response.setHeader("etag", file.etag).setHeader("cache-control", "no-cache");
    if (headers["if-none-match"] === file.etag) return void response.writeHead(304).end();
    sent.push({ name, bytes: file.body.length });
    if (brotli) response.setHeader("content-encoding", "br");
    response.setHeader("content-type", /** @type {Record<string, string>} */ (TYPES)[extname(name)] ?? "text/plain").end(file.body);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return { url: `http://127.0.0.1:${port}/`, sent, close: () => server.close().closeAllConnections() };
}
