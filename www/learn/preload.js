// Downloads and compiles the WebAssembly chunks of the article's figures, while the first frame is still being set up.
//
// tools/site/learn-article.mjs lists the chunks, and each frame looks them up in `raftglassChunks` (tools/site/split.mjs). This
// needs no HTTP cache. A chunk's URL contains its hash, so a frame never gets one of another version.

"use strict";

if (typeof WebAssembly === "object") {
  /** @type {RequestInit} Matches the preload hints. With CORS, WebKit would download a hinted chunk twice. */
  const options = { mode: "no-cors", credentials: "include", priority: "low" };

  /**
   * Returns null on failure. The frame then fetches the chunk itself, and reports any error.
   * @param {string} url
   */
  const compile = (url) => fetch(url, options)
    .then((response) => response.arrayBuffer())
    .then((bytes) => WebAssembly.compile(bytes))
    .catch(() => null);

  const names = document.currentScript?.dataset.chunks?.split(" ") ?? [];
  const urls = names.map((name) => new URL(`../../${name}`, document.baseURI).href);
  Object.assign(globalThis, { raftglassChunks: new Map(urls.map((url) => [url, compile(url)])) });
}
