#!/usr/bin/env node
// The command `raftglass` of this package. What it does and says is the program's, in Rust; here it gets its files, a
// terminal and a server.

import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { closeSync, fstatSync, openSync, readFileSync, readSync, statSync, writeFileSync } from "node:fs";
import { STATUS_CODES, createServer } from "node:http";
import { brotliDecompressSync } from "node:zlib";
import {
  fileOf, headersOf, initSync, longestFile, notServed, opened, outputLost, portsFor, runCommand, served, traceHeaders,
} from "./npm_cli.js";

const [[, module], ...pageFiles] = unpack();
initSync({ module });
const hasSite = pageFiles.length > 0;

const [, , ...words] = process.argv;
/** Standard input, if it is asked for: it cannot be read while the program waits for it. */
const input = words.some(namesStandardInput) ? await standardInput() : null;

/**
 * @param {string} word
 * @param {number} index Its position in `words`.
 */
function namesStandardInput(word, index) {
  return /^(--(solve|trace)=)?-$/.test(word) && !["-o", "--output"].includes(words[index - 1]);
}

async function standardInput() {
  const parts = [];
  let length = 0;
  for await (const part of process.stdin) {
    parts.push(part);
    length += part.length;
    if (length > longestFile()) break;
  }
  return Buffer.concat(parts);
}

/** @type {(string | null)[]} The identities of the files that were read. */
const inputs = [];

/**
 * Identifies a regular file, whatever its path. Returns null for anything else.
 * @param {string | number} file A path or a file descriptor.
 */
function identify(file) {
  try {
    const stats = typeof file === "number" ? fstatSync(file, { bigint: true }) : statSync(file, { bigint: true });
    return stats.isFile() ? `${stats.dev}:${stats.ino}` : null;
  } catch {
    return null;
  }
}

/** Returns the bytes of a file, but at most `longest + 1`, or an error code. */
function read(name, longest) {
  inputs.push(identify(name === "-" ? 0 : name));
  try {
    return name === "-" ? input.subarray(0, longest + 1) : beginning(name, longest);
  } catch (error) {
    return error.code ?? error.message;
  }
}

/**
 * Like `read`, for a file that may then be overwritten. A pipe or a device counts as empty, because reading it could block.
 * @param {string} name
 * @param {number} longest
 */
function readOutput(name, longest) {
  try {
    const stats = statSync(name);
    return stats.isFile() || stats.isDirectory() ? beginning(name, longest) : Buffer.alloc(0);
  } catch (error) {
    return error.code ?? error.message;
  }
}

/** A file, but no more of it than shows that it is too long: some have no end. */
function beginning(name, longest) {
  const file = openSync(name);
  try {
    const parts = [];
    for (let left = longest + 1, more = 1; more > 0 && left > 0; left -= more) {
      const part = Buffer.alloc(Math.min(left, 1 << 20));
      more = readSync(file, part);
      parts.push(part.subarray(0, more));
    }
    return Buffer.concat(parts);
  } finally {
    closeSync(file);
  }
}

const say = (line) => process.stdout.write(`${line}\n`);
const complain = (line) => process.stderr.write(`${line}\n`);
const progress = (text) => void (process.stderr.isTTY && process.stderr.write(`\r${text}\x1b[K`));
// Who reads no further, as `head` does, is told no more. What a full disk does not take is no result.
let isLost = false;
process.stdout.on("error", ({ code, message }) => {
  if (code === "EPIPE" || isLost) return;
  isLost = true;
  process.exitCode = 2;
  complain(outputLost(message));
});

/**
 * Returns the name and bytes of the CLI's module, and then of each file of the page. tools/site/api.mjs describes the archive.
 * @returns {[string, Buffer][]}
 */
function unpack() {
  const dictionary = readFileSync(new URL("./raftglass_bg.wasm", import.meta.url));
  const archive = brotliDecompressSync(readFileSync(new URL("./cli.br", import.meta.url)), { dictionary });
  let offset = archive.indexOf("\n") + 1;
  /** @type {[string, number][]} */
  const index = JSON.parse(archive.toString("utf8", 0, offset));
  return index.map(([name, length]) => [name, archive.subarray(offset, offset += length)]);
}

/** Writes a file; why it was not, if it was not. */
function write(name, bytes, ifInput) {
  const output = identify(name);
  if (output && inputs.includes(output)) return ifInput;
  try {
    writeFileSync(name, bytes);
  } catch (error) {
    return error.message;
  }
}

/** Each file's name and bytes in turn, if this package has the page. */
function listed() {
  return hasSite ? pageFiles.flat() : null;
}

/** The trace beside the page; null if it has grown no further than the page knows it. */
function more({ file, trace, grows }, url) {
  if (!grows) return trace;
  try {
    const { size } = statSync(file);
    const known = Number(new URL(url, "http://page").searchParams.get("known"));
    return size === known ? null : beginning(file, longestFile());
  } catch {
    return null;
  }
}

function answer(files, shown, { method, url, headers }, response) {
  const name = fileOf(url);
  if (shown && name === "trace" && ["GET", "HEAD"].includes(method)) {
    const bytes = more(shown, url);
    return void response.writeHead(bytes ? 200 : 204, traceHeaders()).end(bytes);
  }
  const status = ["GET", "HEAD"].includes(method) ? (files.has(name) ? 200 : 404) : 405;
  if (status === 404 && files.has(`${name}/index.html`)) {
    return void response.writeHead(302, { location: `/${name}/${new URL(url, "http://page").search}` }).end();
  }
  const [bytes, kind] = status === 200 ? [files.get(name), name] : [STATUS_CODES[status], ""];
  const fields = headersOf(kind);
  if (status === 200) {
    const tag = `"${createHash("sha256").update(bytes).digest("hex")}"`;
    fields.push("etag", tag);
    if (headers["if-none-match"]?.includes(tag)) return void response.writeHead(304, fields).end();
  }
  response.writeHead(status, [...fields, "content-length", bytes.length]).end(bytes);
}

/** Starts a browser, where there is one: the address has been said in any case. */
function browse(address) {
  const { BROWSER, DISPLAY, WAYLAND_DISPLAY } = process.env;
  const others = DISPLAY || WAYLAND_DISPLAY ? ["xdg-open"] : [];
  const [program, ...words] = BROWSER ? [BROWSER] : { darwin: ["open"], win32: ["cmd", "/c", "start"] }[process.platform] ?? others;
  if (program) spawn(program, [...words, address], { stdio: "ignore" }).on("error", () => {});
}

/**
 * Serves the page to this machine, at the first of its ports that is free, and beside it the trace that it shows, if there is
 * one; false if this package has no page.
 */
function serve(asked, shown) {
  if (!hasSite) return false;
  const files = new Map(pageFiles);
  const ports = [...portsFor(asked)];
  const server = createServer((request, response) => answer(files, shown, request, response));
  const listen = () => server.listen(ports[0], "127.0.0.1");
  server.on("listening", () => {
    const address = `http://127.0.0.1:${server.address().port}/${shown?.fragment ?? ""}`;
    say(shown ? opened(shown.file, address) : served(address));
    if (shown) browse(address);
  });
  server.on("error", (error) => {
    const port = ports.shift();
    if (ports.length > 0) return void listen();
    complain(notServed(port, error.code === "EADDRINUSE", error.message));
    process.exitCode = 2;
  });
  listen();
  return true;
}

// `trace` is a view of WebAssembly memory that is freed after this call, so it is copied.
const show = (file, trace, grows, fragment) => serve(undefined, { file, trace: Buffer.from(trace), grows, fragment });

const { CLICOLOR, CLICOLOR_FORCE, LANG, LC_ALL, LC_MESSAGES, NO_COLOR, TERM } = process.env;
// Windows and macOS often set none of the variables.
const systemLocale = () => (["win32", "darwin"].includes(process.platform) ? new Intl.DateTimeFormat().resolvedOptions().locale : "");
const locale = (LC_ALL || LC_MESSAGES || LANG || systemLocale()).split(".")[0].replace("_", "-");
const hasColour = !NO_COLOR && Boolean(CLICOLOR_FORCE || (process.stdout.isTTY && TERM !== "dumb" && CLICOLOR !== "0"));
process.exitCode = runCommand(words, locale, { read, readOutput, say, complain, progress, serve, show, write, site: listed, hasColour, hasSite });
