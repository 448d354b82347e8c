// The script of an element: its `src` file, or the script inside it.

import { fetchSync } from "./still.js";

const SCRIPT_TAG = "script[type='text/raft']";
/** Maximum size of a file. The web app checks the exact limit after decoding, which can halve the size. */
const MAX_FILE_BYTES = 2_000_002;
/** Matches text that was meant as a script, unlike a sentence for readers without JavaScript. */
const SCRIPT_FRAGMENT = /text\/raft|\braftglass +[a-z-]+=|^\s*(wait until |(elect|propose|crash|disk|expect) S\d)/m;
/** Matches a second command in a line, or anything but settings after `raftglass`. */
const JOINED_LINES = /^raftglass( +[\w-]+=\S+)+ +[>?!/]|(?<!\bfor) (raftglass \S+=|wait (until|for|\d)|(elect|propose|crash|restart|timeout|partition|expect) S\d)/;
/** Matches the entities and tags that Markdown leaves in a script. */
const MARKDOWN_OUTPUT = /&(quot|amp|lt|gt);|<\/?(p|blockquote|br|em|strong|code|li)\b/;

/**
 * The script tag that each element had when it was connected. Client-side navigation in MkDocs Material replaces the
 * tag with one that has no type.
 * @type {WeakMap<Element, Element>}
 */
const originalTags = new WeakMap();

/**
 * Returns whether a text is a script: it begins with a settings line, such as `raftglass servers=3`.
 * @param {string} text
 */
function isScript(text) {
  const lines = text.split("\n").filter((line) => line && !line.startsWith("//"));
  return /^raftglass( +[\w-]+=\S+)*$/.test(lines[0] ?? "") && (lines.length > 1 || lines[0].includes("="));
}

/** @param {Element | null | undefined} element */
function textOf(element) {
  return (element?.textContent ?? "").split("\n").map((line) => line.trim()).join("\n").trim();
}

/**
 * Returns whether a site generator has replaced the line breaks in a script tag with spaces.
 * @param {Element} tag
 */
function lostLineBreaks(tag) {
  const source = tag.textContent ?? "";
  // A single note or button may mention commands. Unlike joined lines, it has no leading space.
  if (/\n|^([>?!@]|button )/.test(source)) return false;
  return /^\s*\/\//.test(source) || JOINED_LINES.test(source.trim().replace(/".*?"/g, ""));
}

/**
 * Returns the next block if Markdown has left the element alone in a paragraph, and moved its content there.
 * @param {Element} host
 */
function nextBlock(host) {
  return host.matches("p > :only-child:empty") ? host.parentElement?.nextElementSibling : null;
}

/**
 * Returns the script inside an element, or an empty string.
 * @param {Element} host
 */
export function inlineScript(host) {
  const candidates = [...host.children, nextBlock(host)];
  const tag = candidates.find((candidate) => candidate?.matches(SCRIPT_TAG));
  if (tag) {
    if (lostLineBreaks(tag)) return "";
    originalTags.set(host, tag);
    return textOf(tag);
  }
  const untyped = candidates.find((candidate) => candidate?.matches("script:not([type], [src])"));
  if (untyped && textOf(untyped) === textOf(originalTags.get(host))) return textOf(untyped);
  return [host, untyped, host.querySelector("pre")].map(textOf).find(isScript) ?? "";
}

/**
 * Returns whether an element has a script that is empty, or that Markdown has altered.
 * @param {Element} host
 */
export function hasUnreadableScript(host) {
  const next = nextBlock(host);
  const moved = next?.matches("p") ? next.querySelector(":scope > script") : next?.matches("script") ? next : null;
  const isDamaged = host.querySelector(SCRIPT_TAG) || moved?.matches(SCRIPT_TAG) || SCRIPT_FRAGMENT.test(textOf(host) || textOf(moved));
  return Boolean(isDamaged) && !inlineScript(host);
}

/**
 * Returns whether a line of the script inside an element shows signs of Markdown.
 * @param {Element} host
 * @param {number} line The line's number, from 1.
 */
export function hasMarkdownOutput(host, line) {
  return MARKDOWN_OUTPUT.test(inlineScript(host).split("\n")[line - 1] ?? "");
}

/**
 * Returns the URLs at which a file may be. Site generators publish `week6.md` as `week6/`, one level below the files
 * beside it.
 * @param {string} src
 */
function locations(src) {
  const page = new URL(document.baseURI);
  const bases = /\/(index\.html)?$/.test(page.pathname) ? [page, new URL("..", page)] : [page];
  return [...new Set(bases.map((base) => new URL(src, base).href))];
}

/**
 * Returns whether a response is a web page, which some servers send in place of a missing file.
 * @param {Uint8Array} bytes
 */
function isHtml(bytes) {
  return /^\s*</.test(new TextDecoder().decode(bytes.subarray(0, 200)));
}

/**
 * Fetches a script file relative to the page. Rejects with the cause as a short message.
 * @param {string} src
 */
export async function fetchFile(src) {
  let cause;
  for (const url of locations(src)) {
    // An author who edits the file sees the change after a reload.
    const response = await fetch(url, { cache: "no-cache", signal: AbortSignal.timeout(30_000) });
    const isTooLarge = Number(response.headers.get("content-length")) > MAX_FILE_BYTES;
    const bytes = isTooLarge ? null : new Uint8Array(await response.arrayBuffer());
    if (!bytes || bytes.length > MAX_FILE_BYTES) throw new Error("> 1 MB");
    if (response.ok && !isHtml(bytes)) return bytes;
    cause ??= response.ok ? "text/html" : `HTTP ${response.status}`;
  }
  throw new Error(cause);
}

/**
 * Like `fetchFile`, for printing, which does not wait. Returns null on any failure.
 * @param {string} src
 */
export function fetchFileSync(src) {
  for (const url of locations(src)) {
    const bytes = fetchSync(url);
    if (bytes && !isHtml(bytes)) return bytes;
  }
  return null;
}

/**
 * Decodes a file for a link or a still picture. The iframe gets the bytes, so that the web app can report undecodable ones.
 * @param {Uint8Array} bytes
 */
export function decode(bytes) {
  return new TextDecoder(bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8").decode(bytes);
}
