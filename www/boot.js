// Loads the page: fetches the wasm and its JavaScript glue (trunk names both in this script's own attributes),
// shows how far it is, says what went wrong when it cannot, and covers the page when the program panics.
//
// It is no module: browsers run none that was opened as a file, or that comes without CORS headers into a frame without
// an origin, and then nobody could say so.
//
// State is on the root element: data-boot = loading | running | failed | panicked.
// A panic is reported with
//   window.dispatchEvent(new CustomEvent("raftglass-panic", { detail: { message, record } }))
// where `record` is the run's text, or empty when there is none. `raftglassIsOutdated()` tells the program whether the host has
// another version by now, `raftglassCannotAnswer(message)` tells the page around this one that nobody will answer it, and
// `raftglassEarly` has what that page has said before the program listens, and `raftglassFile` the file that has come.
// `raftglassPack(content)` returns the web app as one HTML file (www/single_file/pack.js), and `raftglassUrl(name)` the URL of
// one of the site's files, with its hash.

const ENGLISH = {
  progress: (kilobytes) => `${kilobytes} kB`,
  reason: (title, what) => `${title}. ${what}`,
  version: (version, engine) => `Raftglass ${version}` + (engine ? `, engine ${engine}` : ""),
  loading: "Loading…",
  fileNext: "Loading… Your file opens next.",
  late: "Still nothing? This page's scripts may be blocked or missing. Reload the page, or ask its host.",
  download: "Download this file, and open it in a current browser on a computer.",
  details: "Details",
  record: "The run, as text",
  reload: "Reload",
  openSingleFile: "Open raftglass.html",
  save: "Save this run",
  fileName: "raftglass-run.txt",
  noWasm: {
    title: "Raftglass cannot run in this browser",
    what: "It needs WebAssembly, which this browser lacks or has switched off.",
    todo: "Use a current Chrome, Edge, Firefox or Safari. In Lockdown Mode, exempt this site.",
  },
  oldBrowser: {
    title: "This browser is too old for Raftglass",
    what: "It lacks features that the page’s layout needs.",
    todo: "Update it to at least Chrome 117, Edge 117, Firefox 126 or Safari 16.4.",
  },
  missing: {
    title: "Raftglass could not be loaded",
    what: "A file of this page is missing.",
    todo: "Check your connection and reload. If you host the page, put all files of the build next to index.html.",
  },
  outdated: {
    title: "There is a newer version of Raftglass",
    what: "This page is an older version, and some of its files are no longer available.",
    todo: "Reload. If this message comes back, try again in a few minutes: the host still serves the old page.",
  },
  file: {
    title: "Open raftglass.html instead",
    what: "This page was opened as a file, but it needs a web server.",
    todo: "raftglass.html, in the same folder, runs without one. To host this page, put the folder on any web server.",
  },
  headless: {
    title: "Raftglass cannot be loaded in this frame",
    what: "The frame’s sandbox gives it no origin, and the host of Raftglass does not allow its files there.",
    todo: "Add allow-same-origin to the frame’s sandbox, or send “Access-Control-Allow-Origin: *” with all files of Raftglass.",
  },
  blocked: {
    title: "Raftglass is not allowed to run here",
    what: "The site that hosts this page forbids WebAssembly.",
    todo: "Its host must add 'wasm-unsafe-eval' to script-src in the Content-Security-Policy.",
  },
  restricted: { what: "Its host blocks a part of it, or this copy is incomplete." },
  damaged: {
    title: "Raftglass could not be started",
    what: "The program is damaged, or this browser is too old for it.",
    todo: "Reload. If that does not help, use a current Chrome, Edge, Firefox or Safari.",
  },
  panicked: {
    title: "Raftglass has stopped",
    what: "This is a bug in Raftglass, not in your cluster.",
    todo: "The servers' disks are saved. Save the run to report the bug, or reload to continue from the disks.",
    todoWithoutRun: "There is no run to save. Reload to continue from the servers' disks.",
  },
};

const CHINESE = {
  progress: (kilobytes) => `${kilobytes} kB`,
  reason: (title, what) => `${title}。${what}`,
  version: (version, engine) => `Raftglass ${version}` + (engine ? `，引擎 ${engine}` : ""),
  loading: "正在加载…",
  fileNext: "正在加载…随后打开你的文件。",
  late: "仍然没有反应？本页面的脚本可能被阻止或缺失。请重新加载页面，或询问托管者。",
  download: "请下载此文件，然后在电脑上用新版浏览器打开。",
  details: "详情",
  record: "运行的文本",
  reload: "重新加载",
  openSingleFile: "打开 raftglass.html",
  save: "保存这次运行",
  fileName: "raftglass-run.txt",
  noWasm: {
    title: "Raftglass 无法在此浏览器中运行",
    what: "它需要 WebAssembly，而此浏览器没有或已关闭该功能。",
    todo: "请使用新版 Chrome、Edge、Firefox 或 Safari。在锁定模式下，请将本站列为例外。",
  },
  oldBrowser: {
    title: "此浏览器版本过旧，无法运行 Raftglass",
    what: "它缺少页面布局所需的功能。",
    todo: "请至少更新到 Chrome 117、Edge 117、Firefox 126 或 Safari 16.4。",
  },
  missing: {
    title: "无法加载 Raftglass",
    what: "本页面缺少一个文件。",
    todo: "请检查网络连接后重新加载。如果由你托管本页面，请确认构建的所有文件都与 index.html 放在一起。",
  },
  outdated: {
    title: "Raftglass 有了更新的版本",
    what: "本页面是旧版本，它的一些文件已不再提供。",
    todo: "请重新加载。如果再次出现此提示，请过几分钟再试：主机仍在提供旧页面。",
  },
  file: {
    title: "请改为打开 raftglass.html",
    what: "本页面是作为文件打开的，但它需要网页服务器。",
    todo: "同一文件夹中的 raftglass.html 无需服务器即可运行。若要托管本页面，请把该文件夹放到任意网页服务器上。",
  },
  headless: {
    title: "Raftglass 无法载入此框架",
    what: "此框架的沙盒使它没有来源，而托管 Raftglass 的主机不允许在其中使用它的文件。",
    todo: "请在框架的 sandbox 中加入 allow-same-origin，或为 Raftglass 的所有文件发送“Access-Control-Allow-Origin: *”。",
  },
  blocked: {
    title: "Raftglass 在这里不被允许运行",
    what: "托管本页面的网站禁止 WebAssembly。",
    todo: "托管者须在其 Content-Security-Policy 的 script-src 中加入 'wasm-unsafe-eval'。",
  },
  restricted: { what: "托管方阻止了它的一部分，或者这个副本不完整。" },
  damaged: {
    title: "Raftglass 无法启动",
    what: "程序已损坏，或此浏览器太旧。",
    todo: "请重新加载。如果仍然不行，请使用新版 Chrome、Edge、Firefox 或 Safari。",
  },
  panicked: {
    title: "Raftglass 已停止",
    what: "这是 Raftglass 的错误，不是你的集群的错误。",
    todo: "服务器的磁盘保持原样。请保存这次运行以便报告；重新加载即可从磁盘继续。",
    todoWithoutRun: "服务器的磁盘保持原样；没有可保存的运行。重新加载即可从磁盘继续。",
  },
};

const root = document.documentElement;

/** www/visit.js has chosen the language. */
const TEXT = root.lang === "en" ? ENGLISH : CHINESE;

const still = document.getElementById("still");
if (root.dataset.visit !== "first") still?.remove();
const panel = document.getElementById("boot");

/** Why the page could not start: a key of TEXT, and what the browser said. */
class Failure extends Error {
  constructor(kind, cause) {
    super(kind, { cause });
    this.kind = kind;
  }
}

function element(name, properties = {}, ...children) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
}

function button(text, action) {
  const made = element("button", { type: "button", textContent: text });
  made.addEventListener("click", action);
  return made;
}

function folded(summary, text) {
  return element("details", {}, element("summary", { textContent: summary }), element("pre", { textContent: text }));
}

/** Tells the page in whose frame this one stands why its calls are not answered, or only those before the next (docs/reference/embedding-api.md). */
function cannotAnswer(message, answers = false) {
  if (parent !== window) parent.postMessage({ raftglass: 1, event: "error", answers, detail: { message } }, "*");
  globalThis.raftglassEarly?.splice(0);
}

/** Covers the page with what happened and what to do. */
function cover(state, { title, what, todo }, ...rest) {
  cannotAnswer(TEXT.reason(title, what));
  still?.remove();
  root.dataset.boot = state;
  document.getElementById("app").inert = true;
  const heading = element("h1", { id: "boot-heading", className: "boot-title", textContent: title, tabIndex: -1 });
  const { version, engine } = root.dataset;
  panel.replaceChildren(
    element("div", { className: "boot-card" },
      heading,
      element("p", { textContent: what }),
      element("p", { textContent: todo }),
      ...rest,
      element("p", { className: "boot-version", textContent: TEXT.version(version, engine) })),
  );
  panel.setAttribute("role", "alertdialog");
  panel.setAttribute("aria-modal", "true");
  panel.setAttribute("aria-labelledby", heading.id);
  panel.hidden = false;
  // A figure must not take the focus from the page around it.
  if (parent === window || document.hasFocus()) heading.focus({ preventScroll: true });
}

function reload() {
  location.reload();
}

function showFailure(error) {
  const kind = error instanceof Failure ? error.kind : "damaged";
  const said = String(error.cause ?? error);
  const openSingleFile = () => location.assign(`raftglass.html${location.search}${location.hash}`);
  const action = kind === "file" ? button(TEXT.openSingleFile, openSingleFile) : button(TEXT.reload, reload);
  const actions = element("p", { className: "boot-actions" }, action);
  // The reader of a saved page is a student, who needs the advice first and cannot change the host.
  const forStudent = { title: document.title, what: TEXT.download, todo: TEXT[kind].what };
  cover("failed", "singleFile" in root.dataset ? forStudent : TEXT[kind], actions, folded(TEXT.details, said));
}

function saveRun(record) {
  const url = URL.createObjectURL(new Blob([record], { type: "text/plain" }));
  element("a", { href: url, download: TEXT.fileName }).click();
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}

function showPanic(message, record) {
  // The first report is the cause; what follows from a program that has stopped is noise.
  if (root.dataset.boot === "panicked") return;
  const actions = element("p", { className: "boot-actions" }, button(TEXT.reload, reload));
  const details = folded(TEXT.details, message);
  if (record) {
    actions.append(button(TEXT.save, () => saveRun(record)));
    cover("panicked", TEXT.panicked, actions, details, folded(TEXT.record, record));
  } else {
    cover("panicked", { ...TEXT.panicked, todo: TEXT.panicked.todoWithoutRun }, actions, details);
  }
}

/** A trap (an overflowing stack, say) stops the program without a word to the panic hook. */
function watchForTraps() {
  const report = (error) => {
    if (root.dataset.boot === "running" && error instanceof WebAssembly.RuntimeError) showPanic(String(error), "");
  };
  addEventListener("error", (event) => report(event.error));
  addEventListener("unhandledrejection", (event) => report(event.reason));
}

/** The response with its bytes counted on the way, and the type that streaming compilation asks for. */
function counted(response) {
  const shown = document.getElementById("boot-progress");
  let bytes = 0;
  const counter = new TransformStream({
    transform(chunk, controller) {
      bytes += chunk.byteLength;
      shown.textContent = TEXT.progress(Math.round(bytes / 1000));
      wait();
      controller.enqueue(chunk);
    },
  });
  return new Response(response.body.pipeThrough(counter), { headers: { "content-type": "application/wasm" } });
}

async function fetchProgram(url) {
  const response = await fetch(url).catch((cause) => { throw new Failure("missing", cause); });
  if (!response.ok) throw new Failure("missing", `${url}: HTTP ${response.status}`);
  // Some hosts answer with a page of theirs for what they do not have.
  if (/html/.test(response.headers.get("content-type"))) throw new Failure("missing", `${url}: text/html`);
  return counted(response);
}

async function importGlue(url) {
  return import(url).catch((cause) => { throw new Failure("missing", cause); });
}

async function start(glue, response) {
  let forbidden = false;
  const notice = (event) => { forbidden ||= event.blockedURI === "wasm-eval"; };
  addEventListener("securitypolicyviolation", notice);
  try {
    await glue.default({ module_or_path: response });
  } catch (cause) {
    // The event may come after the exception, so what the exception says counts too.
    if (forbidden || /content security policy|csp/i.test(String(cause))) throw new Failure("blocked", cause);
    // A connection that breaks off while streaming is a TypeError; a wrong byte is a CompileError.
    throw new Failure(cause instanceof TypeError ? "missing" : "damaged", cause);
  } finally {
    removeEventListener("securitypolicyviolation", notice);
  }
}

/** The page is there: it may have to fetch its language first. */
async function drawn() {
  const app = document.getElementById("app");
  if (app.firstChild) return;
  await new Promise((resolve) => { new MutationObserver(resolve).observe(app, { childList: true }); });
}

/** Waits until what is on the page is painted. A page that is not seen has no frames. */
function painted() {
  const frame = () => new Promise(requestAnimationFrame);
  return Promise.race([frame().then(frame), new Promise((resolve) => { setTimeout(resolve, 100); })]);
}

/** How long the servers take to their places, in milliseconds. */
const SETTLES = 350;

/** The running cluster takes the place of the still picture: each server comes from where it stood there. */
async function replaceStill() {
  if (!still?.isConnected) return;
  // The ring is arranged once its stage is measured.
  await painted();
  const discs = (side) => [...side.querySelectorAll(".ring .disc")].map((disc) => disc.getBoundingClientRect());
  const places = discs(still).filter(({ width }) => width > 0);
  still.remove();
  const ring = document.querySelector("#app .ring");
  if (!ring || matchMedia("(prefers-reduced-motion: reduce)").matches) return;
  const [stage, now] = [ring.getBoundingClientRect(), discs(ring.parentElement)];
  ring.querySelectorAll(".server").forEach((server, place) => {
    const [from, to] = [places[place], now[place]];
    if (!from || !to) return;
    const transformOrigin = `${to.x - stage.x}px ${to.y - stage.y}px`;
    const before = { transformOrigin, transform: `translate(${from.x - to.x}px, ${from.y - to.y}px) scale(${from.width / to.width})` };
    server.animate([before, { transformOrigin }], { duration: SETTLES, easing: "ease-out" });
  });
  ring.querySelector(".links")?.animate([{ opacity: 0 }, {}], SETTLES);
}

/** Whether the page's style sheet has been applied. */
function isStyled() {
  return getComputedStyle(panel).position === "fixed";
}

/** The link of that style sheet. The single file has none. */
const sheetLink = document.querySelector("link[rel=stylesheet][href^='./page']");

/**
 * Waits until the style sheet has loaded or failed. WebKit runs deferred scripts before that (https://webkit.org/b/209261).
 * @returns {Promise<unknown>}
 */
function sheetSettled() {
  return new Promise((resolve) => {
    sheetLink?.addEventListener("load", resolve);
    // The link's `error` event may have fired before this script ran, but the window's `load` follows it.
    addEventListener("load", resolve);
    if (document.readyState === "complete") resolve();
  });
}

/** How long after its start the page is kept for when there is no network, in milliseconds: a short visit does not download all of it. */
const KEEP_AFTER = 15_000;

/** Not in another page's frame: without a network that page is not there either. */
function keep(worker) {
  if (!worker || parent !== window) return;
  setTimeout(() => {
    // Where it is not allowed, the page needs its network.
    try {
      navigator.serviceWorker?.register(worker, { updateViaCache: "none" }).catch(() => {});
    } catch {}
  }, KEEP_AFTER);
}

/** How long nothing may arrive, and how long an answer may take that only helps to say what is wrong, in milliseconds. */
const PATIENCE = 30_000;
const ANSWER_WITHIN = 10_000;

let patience = 0;
let despair = () => {};

/** Waits for what comes next, but not for ever. */
function wait() {
  clearTimeout(patience);
  patience = setTimeout(() => despair(new Failure("missing", `nothing arrived for ${PATIENCE / 1000} s`)), PATIENCE);
}

function ask(url, options) {
  return fetch(url, { cache: "no-store", signal: AbortSignal.timeout(ANSWER_WITHIN), ...options });
}

/** Whether the host has another version of the page by now. Files of this one may be gone then. */
async function isOutdated() {
  try {
    // The browser keeps this answer. After a rollback, a reload would be told that its newer copy is not modified.
    const response = await ask(location.href, { cache: "reload" });
    const page = response.ok ? await response.text() : "";
    return page.includes("data-wasm=") && ![made.css, made.js, made.wasm, ...hashedFiles].every((file) => page.includes(file));
  } catch {
    return false;
  }
}

/** Why files are missing, as far as that can be found out. */
async function reason() {
  if ("singleFile" in root.dataset) return "restricted";
  if (location.protocol === "file:") return "file";
  // Where only the header for it is missing, a file comes to those who do not look into it.
  const comes = (mode) => ask(made.js, { mode }).then(() => true, () => false);
  if (self.origin === "null" && !(await comes("cors")) && (await comes("no-cors"))) return "headless";
  return (await isOutdated()) ? "outdated" : "missing";
}

/** The newest CSS features that the styles need. They decide the versions in tools/site/browsers.json. */
const REQUIRED_CSS = ["selector(:has(a))", "(grid-template-columns: subgrid)", "(height: 1lh)", "(zoom: 2)"];

/** In the article, the chunks arrive before the program (www/learn/preload.js), so their style sheets would be a round of its own. */
function preloadChunkStyles() {
  try {
    if (!parent.raftglassChunks) return;
  } catch {
    // The parent page has another origin.
    return;
  }
  // Without `./`, src/page/common/dom/style_sheet.rs would mistake this link for its own.
  for (const sheet of ["later.css", "lessons.css"]) {
    document.head.append(element("link", { rel: "preload", as: "style", href: `./${raftglassUrl(sheet)}` }));
  }
}

async function load({ css, js, wasm }) {
  if (typeof WebAssembly !== "object") throw new Failure("noWasm", "WebAssembly is not defined");
  const unsupported = REQUIRED_CSS.filter((feature) => !CSS.supports(feature));
  if (unsupported.length > 0) throw new Failure("oldBrowser", unsupported.join("\n"));
  if (!("languages" in root.dataset)) throw new Failure("missing", raftglassUrl("visit.js"));
  if (!isStyled()) await sheetSettled();
  // Compiling would delay the still picture. The files are on their way meanwhile: index.html preloads them.
  if (still?.isConnected) await painted();
  if (!isStyled()) throw new Failure("missing", css);
  preloadChunkStyles();
  const [glue, response] = await Promise.all([
    globalThis.raftglassProgram ?? importGlue(new URL(js, document.baseURI).href),
    fetchProgram(new URL(wasm, document.baseURI).href),
  ]);
  watchForTraps();
  await start(glue, response);
}

async function boot() {
  const [late, others] = panel.querySelectorAll(".boot-late");
  panel.querySelector("[role=status]").textContent = TEXT.loading;
  late.textContent = "singleFile" in root.dataset ? TEXT.download : TEXT.late;
  others?.remove();
  const hanging = new Promise((_, reject) => { despair = reject; });
  wait();
  await Promise.race([load(made), hanging]);
  clearTimeout(patience);
  await drawn();
  await replaceStill();
  if (root.dataset.boot !== "loading") return;
  root.dataset.boot = "running";
  panel.hidden = true;
  keep(made.offline);
}

async function fail(error) {
  clearTimeout(patience);
  // A pending style sheet would keep the message from being painted, in WebKit sometimes even without its link.
  if (!isStyled()) {
    sheetLink?.remove();
    window.stop();
  }
  if (error.kind === "missing") error.kind = await reason();
  if (root.dataset.boot === "panicked") return;
  // A page that was kept too long is fetched anew. Where that has not helped, it is told.
  if (error.kind === "outdated" && performance.getEntriesByType("navigation")[0]?.type !== "reload") reload();
  else showFailure(error);
}

globalThis.raftglassCannotAnswer = cannotAnswer;
globalThis.raftglassEarly = [];
addEventListener("message", (event) => globalThis.raftglassEarly?.length < 1_000 && globalThis.raftglassEarly.push(event));

/**
 * Keeps the file that is dropped on the page, or the trace that is pasted, until the program takes them in itself
 * (src/page/share/dropped_and_pasted.rs) and deletes `raftglassFile`. Without this, the browser would leave the page for
 * the file.
 */
function keepFile(event) {
  if (!("raftglassFile" in globalThis)) return;
  let file;
  if (event.type === "paste") {
    const text = event.clipboardData?.getData("text") ?? "";
    if (!text.includes('"rpc":')) return;
    file = new File([text], "trace");
  } else {
    if (!event.dataTransfer?.types.includes("Files")) return;
    [file] = event.dataTransfer.files;
  }
  event.preventDefault();
  if (event.type === "dragover" || !file) return;
  globalThis.raftglassFile = file;
  if (root.dataset.boot === "loading") panel.querySelector("[role=status]").textContent = TEXT.fileNext;
}

globalThis.raftglassFile = null;
for (const type of ["dragover", "drop", "paste"]) addEventListener(type, keepFile);

/** What this page is made of, as the build has named it. */
const made = document.querySelector("script[data-wasm]").dataset;
const hashedFiles = made.files?.split(" ") ?? [];
globalThis.raftglassUrl = (name) => hashedFiles.find((file) => file.replace(/-\w+(?=\.\w+$)/, "") === name) ?? name;
globalThis.raftglassIsOutdated = isOutdated;
// The single file has its own. The query lets a failed import be retried.
globalThis.raftglassPack ??= async (content) => (await import(new URL(`${raftglassUrl("single_file/pack.js")}?${Date.now()}`, document.baseURI))).pack(content);
addEventListener("raftglass-panic", ({ detail }) => showPanic(String(detail?.message ?? ""), String(detail?.record ?? "")));
boot().catch(fail);
