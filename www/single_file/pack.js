// Packs the web app into one HTML file. The build uses this for `raftglass.html`, and the web app for *Save as a web page*.
//
// Each of the site's files becomes an element with its name in `data-file`. Those that page.html names are inline text, and
// the others are compressed and in Base64. The result contains this module too, so it can pack itself again.

/**
 * The lesson, challenge or run that a page opens. An empty object is the plain web app.
 * @typedef {object} Content
 * @property {string} [query] the URL parameter of a built-in task, such as `lesson=figure-8`
 * @property {string} [script] the text of a custom lesson or challenge
 * @property {string} [name] the script's name, which is part of a result code
 * @property {string} [title] the task's title, which the page shows even where it cannot run
 * @property {string} [run] the text of a run file
 */

/**
 * The list that tools/site/finish.mjs writes.
 * @typedef {object} PackingList
 * @property {string} page page.html, with the names of this build's files
 * @property {string[]} notices the licences, which stay readable
 * @property {string[]} compressed all other files that the page does not name
 */

/** @typedef {(name: string) => Promise<Blob>} Read */

const LIST = "single_file/list.json";
/** The places in the page that are filled: an empty element for a file, or a placeholder. */
const SLOT = /(?<=data-file="([^"]+)">)(?=<\/)|\{(?:content|archive|title)\}/g;
/** Text that would end an inline element early, or keep it from ending. This module is inline too, and must not match. */
const MARKUP = /<\/(script|style)|<!-{2}/i;
/** A byte order mark overrides a wrong `charset` from a web server. */
const BYTE_ORDER_MARK = "\uFEFF";
/** How many bytes are passed to a function as arguments at once. */
const BYTES_PER_CALL = 0x4000;

/**
 * Returns the text of the HTML file.
 * @param {Content} content
 * @param {Read} read
 */
export async function pack(content, read = download) {
  /** @type {PackingList} */
  const { page, notices, compressed } = JSON.parse(await (await read(LIST)).text());
  const names = [...page.matchAll(SLOT)].map(([, name]) => name).filter(Boolean);
  const inline = new Map(await Promise.all(names.map(async (name) => /** @type {const} */ ([name, await readInline(name, read)]))));
  const archive = await Promise.all([
    ...[LIST, ...compressed].map(async (name) => element("application/gzip", name, await compress(await read(name)))),
    ...notices.map(async (name) => element("text/plain", name, await readInline(name, read))),
  ]);
  const title = (content.title ?? "Raftglass").replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  /** @type {Record<string, string>} */
  const placeholders = { "{content}": serialize(content), "{archive}": archive.join("\n"), "{title}": title };
  // One pass, so that no inserted text is searched for slots.
  return BYTE_ORDER_MARK + page.replace(SLOT, (slot, name) => inline.get(name) ?? placeholders[slot]);
}

/**
 * Fetches a file from the page's folder. In a packed page, loader.js answers instead of the network.
 * @type {Read}
 */
async function download(name) {
  const { raftglassUrl } = /** @type {typeof globalThis & { raftglassUrl(name: string): string }} */ (globalThis);
  const response = await fetch(raftglassUrl(name), { cache: "no-cache" }).catch(() => null);
  // Some hosts answer with a page of their own for a missing file.
  if (!response?.ok || response.headers.get("content-type")?.includes("html")) throw new Error(name);
  return response.blob();
}

/**
 * @param {string} name
 * @param {Read} read
 */
async function readInline(name, read) {
  const text = await (await read(name)).text();
  if (MARKUP.test(text)) throw new Error(`${name} contains markup`);
  return text;
}

/**
 * Returns a file compressed with gzip, in Base64.
 * @param {Blob} file
 */
async function compress(file) {
  const bytes = new Uint8Array(await new Response(file.stream().pipeThrough(new CompressionStream("gzip"))).arrayBuffer());
  let binary = "";
  for (let start = 0; start < bytes.length; start += BYTES_PER_CALL) {
    binary += String.fromCharCode(...bytes.subarray(start, start + BYTES_PER_CALL));
  }
  return btoa(binary);
}

/**
 * @param {string} type
 * @param {string} name
 * @param {string} text
 */
function element(type, name, text) {
  return `<script type="${type}" data-file="${name}">${text}</script>`;
}

/**
 * Returns the content as JSON without any `<`, so that a script cannot become markup. A random ID keeps the progress in
 * each saved page apart, because some browsers give all local files one storage.
 * @param {Content} content
 */
function serialize(content) {
  const id = content.query || content.script ? crypto.getRandomValues(new BigUint64Array(1))[0].toString(36) : undefined;
  return JSON.stringify({ ...content, id }).replaceAll("<", "\\u003c");
}
