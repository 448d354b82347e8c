// Draws a figure as a still picture, for printing. Browsers do not wait for asynchronous work in `beforeprint`, so
// everything here is synchronous. src/still.rs is the module's side of the interface.

/** @typedef {{ memory: WebAssembly.Memory, allocate(length: number): number, render(queryLength: number): number }} Exports */

/**
 * Compiled modules, by the URL of their web app.
 * @type {Map<string, WebAssembly.Module>}
 */
const modules = new Map();

/**
 * Downloads a file synchronously. Returns null on any failure.
 * @param {string | URL} url
 */
export function fetchSync(url) {
  try {
    const request = new XMLHttpRequest();
    request.open("GET", url, false);
    // A synchronous request returns only text. In this encoding, each character's low byte is a byte of the file.
    request.overrideMimeType("text/plain; charset=x-user-defined");
    request.send();
    const text = request.responseText;
    // A byte order mark overrides the encoding, and the file arrives decoded.
    const isDecoded = /[\x80-\uf77f\uf800-\uffff]/.test(text);
    if (request.status !== 200) return null;
    return isDecoded ? new TextEncoder().encode(text) : new Uint8Array(text.length).map((_, index) => text.charCodeAt(index));
  } catch {
    return null;
  }
}

/**
 * Runs a new instance of the module, and returns its reply: the URL of a file that it needs, the title and the SVG.
 * Each may be empty, and the whole reply is empty after a failure.
 * @param {WebAssembly.Module} module
 * @param {string} query
 * @param {Uint8Array} file
 */
function run(module, query, file = new Uint8Array()) {
  const { memory, allocate, render } = /** @type {Exports} */ (new WebAssembly.Instance(module).exports);
  const bytes = new TextEncoder().encode(query);
  const input = allocate(bytes.length + file.length);
  new Uint8Array(memory.buffer, input).set(bytes);
  new Uint8Array(memory.buffer, input).set(file, bytes.length);
  const output = render(bytes.length);
  const reply = new Uint8Array(memory.buffer, output);
  return new TextDecoder().decode(reply.subarray(0, reply.indexOf(0))).split("\n");
}

/**
 * Returns a figure's title and picture, or null on any failure. `svg` is null if the figure shows no cluster.
 * @param {string} query the figure's URL parameters
 * @param {string | URL} app the URL of the web app's index.html
 * @returns {{ title: string, svg: SVGElement | null } | null}
 */
export function renderStill(query, app) {
  try {
    const { href, origin } = new URL("still.wasm", app);
    const module = modules.get(href) ?? new WebAssembly.Module(fetchSync(href) ?? new Uint8Array());
    modules.set(href, module);
    let [needed, title, markup] = run(module, query);
    if (needed) {
      // Like the web app, accept only scripts from its own origin.
      const url = new URL(needed, app);
      const file = url.origin === origin && fetchSync(url);
      if (file) [needed, title, markup] = run(module, query, file);
    }
    if (needed || markup === undefined) return null;
    // The HTML parser accepts any character that a script may contain.
    return { title, svg: new DOMParser().parseFromString(markup, "text/html").querySelector("svg") };
  } catch {
    return null;
  }
}
