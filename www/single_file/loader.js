// Runs the web app from the single file that pack.js makes, by answering `fetch` from the packed files. The app itself reads the
// page's content. The build turns this module into a classic script, which runs before www/boot.js.

import { pack } from "./pack.js";

/** The base URL of the packed files. */
const BASE = "raftglass:/";

/**
 * Returns the response for a packed file. Nothing is ever requested from the network.
 * @param {RequestInfo | URL} resource
 */
async function fetchPacked(resource) {
  const file = document.querySelector(`[data-file="${CSS.escape(String(resource).replace(BASE, ""))}"]`);
  if (!file) return new Response(null, { status: 404 });
  const text = file.textContent ?? "";
  if (file.getAttribute("type") !== "application/gzip") return new Response(text);
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < bytes.length; index++) bytes[index] = binary.charCodeAt(index);
  return new Response(new Response(bytes).body?.pipeThrough(new DecompressionStream("gzip")));
}

Object.assign(globalThis, { fetch: fetchPacked, raftglassPack: pack });

const { dataset } = document.documentElement;
// A browser's *Save page as* copies the state of the running page.
dataset.boot = "loading";
if (document.getElementById("page-content")?.textContent !== "{}") delete dataset.visit;
