// Runs the web app from the single file that pack.js makes: answers `fetch` from the packed files, and opens the page's content.
// It runs before www/boot.js, and is a classic script because modules run only after the page is parsed.

"use strict";

{
  /** The base URL of the packed files. */
  const BASE = "raftglass:/";
  /** The URL parameters that ask for something else than the page's content. */
  const OTHER_CONTENT = ["lesson", "challenge", "practice", "rules", "write", "learn", "script", "script-url", "servers", "seed"];

  const root = document.documentElement;
  /** Whether the page is an inline frame's text or a blob, as in the preview of a file store. Its URL takes no parameters. */
  const hasFixedUrl = ["about:", "blob:"].includes(location.protocol);
  /** @type {import("./pack.js").Content & { id?: string }} */
  const content = JSON.parse(document.getElementById("page-content")?.textContent ?? "{}");
  /** The path of a custom script. Its folder keeps it apart from the built-in lessons. */
  const scriptPath = `custom/${content.name}.raft`;

  /** @param {string} name */
  const elementOf = (name) => document.querySelector(`[data-file="${CSS.escape(name)}"]`);

  /**
   * Returns the response for a packed file. Nothing is ever requested from the network.
   * @param {RequestInfo | URL} resource
   */
  async function fetchPacked(resource) {
    const name = String(resource).replace(BASE, "");
    if (name === scriptPath) return new Response(content.script);
    const file = elementOf(name);
    if (!file) return new Response(null, { status: 404 });
    const text = file.textContent ?? "";
    if (file.getAttribute("type") !== "application/gzip") return new Response(text);
    const binary = atob(text);
    const bytes = new Uint8Array(binary.length);
    for (let index = 0; index < bytes.length; index++) bytes[index] = binary.charCodeAt(index);
    return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip")));
  }

  /** @param {string} source */
  const moduleUrl = (source) => URL.createObjectURL(new Blob([source], { type: "text/javascript" }));

  /**
   * Packs this page again with other content.
   * @param {import("./pack.js").Content} other
   */
  async function pack(other) {
    const packer = await import(moduleUrl(await (await fetchPacked("single_file/pack.js")).text()));
    return packer.pack(other);
  }

  /**
   * Opens a lesson or challenge by its URL parameter, where the student has left it.
   *
   * A history entry's state names the run that a reload resumes (src/page/app/navigation.rs). That name is also stored under
   * the page's ID, so that opening the file again works like a reload.
   * @param {string} parameter
   * @param {boolean} isRequested whether the URL asks for nothing else
   */
  function openTask(parameter, isRequested) {
    const key = `raftglass/page/${content.id}`;
    const [[name, value]] = new URLSearchParams(parameter);
    const isInUrl = () => new URLSearchParams(root.dataset.query ?? location.search).get(name) === value;
    const replaceState = history.replaceState.bind(history);
    if (isRequested) {
      const query = location.search ? `${location.search}&${parameter}` : `?${parameter}`;
      if (hasFixedUrl || !succeeds(() => replaceState(null, "", query))) root.dataset.query = query;
      delete root.dataset.visit;
    }
    if (isInUrl() && history.state === null) succeeds(() => replaceState(localStorage.getItem(key), ""));
    history.replaceState = (state, ...rest) => {
      replaceState(state, ...rest);
      if (typeof state === "string" && isInUrl()) succeeds(() => localStorage.setItem(key, state));
    };
  }

  /**
   * Opens a run like a file that was dropped while the page was loading.
   * @param {string} text
   */
  function openRun(text) {
    delete root.dataset.visit;
    addEventListener("DOMContentLoaded", () => Object.assign(globalThis, { raftglassFile: new File([text], "run.txt") }));
  }

  /**
   * Returns `false` if the browser denies an action. The web app itself reports blocked or full storage.
   * @param {() => void} action
   */
  function succeeds(action) {
    try {
      action();
      return true;
    } catch {
      return false;
    }
  }

  function openContent() {
    const parameters = new URLSearchParams(location.search);
    // After a reload, the state names the run to which the user has gone on.
    const isNew = history.state === null || hasFixedUrl;
    const isRequested = isNew && !location.hash && !OTHER_CONTENT.some((name) => parameters.has(name));
    const task = content.script === undefined ? content.query : `script-url=${encodeURIComponent(scriptPath)}`;
    if (task) openTask(task, isRequested);
    else if (content.run && isRequested) openRun(content.run);
  }

  Object.assign(globalThis, { fetch: fetchPacked, raftglassPack: pack });
  // www/boot.js imports the program's JavaScript from the URL in this attribute.
  const { dataset } = /** @type {HTMLElement} */ (document.currentScript);
  const glue = elementOf(dataset.js ?? "")?.textContent ?? "";
  dataset.js = moduleUrl(glue.replaceAll("import.meta.url", JSON.stringify(BASE)));
  openContent();
}
