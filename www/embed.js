// The element <raft-glass>: a Raft cluster in a frame, for any page. It is all that a host page loads; what it can do is
// described in docs/reference/embedding-api.md, and its types in embed.d.ts.

import { availableHeight, columnHeight, scaleToFit, setHeight } from "./embedding/fit.js";
import { course, observePage, pageLanguage, pageTheme, scrollPage } from "./embedding/host-page.js";
import { positionKey, savedPosition, savePosition } from "./embedding/position.js";
import { isInSlide, isOnHiddenSlide, isOutOfReach, pressKey, recentreSlide, stepKey } from "./embedding/slides.js";
import { decode, fetchFile, fetchFileSync, hasMarkdownOutput, hasUnreadableScript, inlineScript } from "./embedding/source.js";
import { renderStill } from "./embedding/still.js";
import { styles } from "./embedding/styles.js";

const PAGE = new URL("index.html", import.meta.url);
/** Without an origin of its own neither side can tell the other's. */
const NO_ORIGIN = PAGE.origin === "null" || self.origin === "null";

const PRINT = matchMedia("print");

const SWITCHES = ["paused", "present", "rules", "write"];
const VALUES = ["servers", "seed", "speed", "panels", "theme", "lang", "script-url", "lesson", "challenge", "practice", "at", "autoplay", "hide", "persist"];
/** What takes effect while the run goes on. Any other attribute begins anew. */
const LIVE = ["speed", "paused", "panels", "theme", "lang"];
/** With one of these attributes, the element's content is only a fallback. */
const SOURCES = "[src], [script], [script-url], [lesson], [challenge], [practice], [rules], [write], [run]";
/** A line that makes a script a playable figure, which needs less height. */
const BUTTON_LINE = /^[ \t]*button\s/im;
/** Maximum length of a link with a script, which web servers accept. */
const MAX_LINK_LENGTH = 8_000;
const EVENTS = ["ready", "leader", "commit", "crash", "violation", "expectation", "answer", "result", "error", "resize"];

/** How long the frame may take to be there, in milliseconds, and to answer. */
const READY_WITHIN = 60_000;
const ANSWER_WITHIN = 10_000;
const RUN_WITHIN = 120_000;
/** The longest delay of `setTimeout`, in milliseconds. A longer one would expire at once. */
const MAX_TIMEOUT = 2 ** 31 - 1;

const LATE = "the frame was not ready in time";

const ENGLISH = {
  title: "A Raft cluster",
  question: "A question about Raft",
  start: "Start the cluster",
  silent: "Raftglass does not answer.",
  open: "Open in a new tab",
  missing: (file, cause) => `Raftglass cannot load “${file}” (${cause}). Publish the file with this page, and check its path.`,
  local: (file) => `A page that is opened as a file cannot load “${file}”. Open the page from a web server.`,
  unreadable: "Raftglass cannot read the script in this element. Save it as a file, and name that in the src attribute.",
};
const CHINESE = {
  title: "Raft 集群",
  question: "一道关于 Raft 的题目",
  start: "启动集群",
  silent: "Raftglass 没有回应。",
  open: "在新标签页中打开",
  missing: (file, cause) => `Raftglass 无法加载“${file}”（${cause}）。请将该文件随本页面一起发布，并检查其路径。`,
  local: (file) => `作为文件打开的页面无法加载“${file}”。请通过网页服务器打开本页面。`,
  unreadable: "Raftglass 无法读取此元素中的脚本。请将脚本保存为文件，并在 src 属性中指定该文件。",
};

function element(name, properties = {}, ...children) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
}

function shape(name, attributes, ...children) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  made.append(...children);
  return made;
}

/** Five servers in a ring, one of them their leader. */
function ring() {
  const places = [0, 1, 2, 3, 4].map((turn) => {
    const angle = (turn / 5) * 2 * Math.PI;
    return { cx: 60 + 42 * Math.sin(angle), cy: 62 - 42 * Math.cos(angle) };
  });
  const [leader, ...followers] = places;
  const lines = followers.map(({ cx, cy }) => shape("line", { x1: leader.cx, y1: leader.cy, x2: cx, y2: cy }));
  return shape("svg", { viewBox: "0 0 120 120", "aria-hidden": "true" },
    shape("g", { stroke: "#8d97bd", "stroke-width": 1.5, "stroke-dasharray": "2 4" }, ...lines),
    shape("g", { fill: "#6f7fd0" }, ...followers.map((place) => shape("circle", { ...place, r: 12 }))),
    shape("circle", { ...leader, r: 15, fill: "#e0993a" }));
}

/**
 * Returns the script in a frame's URL if web servers would reject that URL for its length, and otherwise null.
 * @param {string} address
 */
function longScript(address) {
  const url = new URL(address);
  // The fragment is not sent to the server.
  url.hash = "";
  return url.href.length > MAX_LINK_LENGTH ? url.searchParams.get("script") : null;
}

class RaftGlass extends HTMLElement {
  static observedAttributes = [...SWITCHES, ...VALUES, "id", "src", "clicker", "course", "script", "run", "title", "height"];

  #box = element("figure", { className: "box" });
  #caption = element("figcaption");
  /** Inherits the colour of the page's text. */
  #probe = element("span", { className: "probe" });
  #poster = element("div", { className: "poster" });
  /** Holds the page's own picture, which replaces `#poster`. */
  #pagePoster = element("slot", { name: "poster" });
  #frame = null;
  /** The `address` for which the frame was created. Its `src` lacks a long script. */
  #frameAddress = "";
  /** Whether the frame answers calls. */
  #answers = false;
  /** Whether a run is open in it. */
  #open = false;
  /** What has kept it from opening one. */
  #trouble = null;
  /** Whether another run was asked for, which begins once all attributes are set. */
  #anew = false;
  /** Calls that are not answered yet, by their numbers. */
  #calls = new Map();
  #number = 0;
  #sight = null;
  #patience = 0;
  /** Removes the listeners that last while the element is connected. */
  #connection = null;
  /** The latest attempt to load the script, with the `bytes` of the `src` file once it has arrived. */
  #source = null;
  /** The height that the frame has requested, in pixels. */
  #requestedHeight = 0;
  /** The page's theme and language, as last sent to the frame. */
  #sentPage = "";
  #positionKey = null;
  #isInViewport = false;
  /** Whether the run has been on the screen. Until then, the frame draws nothing. */
  #wasSeen = false;
  #run = async (lines, { timeout = RUN_WITHIN } = {}) => {
    const within = Number(timeout);
    if (Number.isNaN(within)) throw new TypeError("<raft-glass> run: timeout has to be a number of milliseconds");
    return this.#call("run", { lines: String(lines) }, within);
  };

  constructor() {
    super();
    const shadow = this.attachShadow({ mode: "open" });
    shadow.adoptedStyleSheets = styles();
    this.#box.append(this.#poster, this.#caption, this.#probe);
    this.#pagePoster.addEventListener("slotchange", () => this.#showPagePoster());
    shadow.append(this.#pagePoster, this.#box);
  }

  connectedCallback() {
    this.#listen();
    // Remember the script before the page replaces its tag.
    inlineScript(this);
    // Pandoc inlines the file as if it were an image. That role would hide the figure from screen readers.
    if (this.matches("[src^='data:'][role=img]")) this.removeAttribute("role");
    this.#update();
    this.#invite();
    if (this.#frame) this.#waitForFrame();
    else if (this.#calls.size || this.getAttribute("loading") === "eager") this.#whole(() => this.#start());
    else if (this.getAttribute("loading") !== "click") this.#startInSight();
  }

  disconnectedCallback() {
    this.#connection?.abort();
    // Moved, it is back already, and the browser loads its frame again.
    this.#stop(this.isConnected && this.#frame !== null && this.#frameAddress === this.address);
    queueMicrotask(() => { if (!this.isConnected) this.#rejectAll({ message: "it was removed from its document" }); });
  }

  /** Moved as a whole, it goes on as it is. */
  connectedMoveCallback() {}

  attributeChangedCallback(name, before, value) {
    if (before === value || !this.isConnected) return;
    if (name === "height") this.#measure();
    else if (name === "title") this.#frame?.setAttribute("title", this.#title());
    else if (this.#source) this.#change(name);
  }

  /** Lets time pass. */
  play() { return this.#call("play"); }
  /** Lets time stand still. */
  pause() { return this.#call("pause"); }
  /** On to the next event. */
  step() { return this.#call("step"); }
  /** Shows the run as it was at so many milliseconds of virtual time, or goes on until then. */
  seek(at) { return this.#call("seek", { at }); }
  /** Does lines of the script language, here and now. */
  get run() { return this.#run; }
  /** The attribute of that name: React and others assign to a property where there is one. */
  set run(link) {
    if (typeof link === "string") this.setAttribute("run", link);
    else this.removeAttribute("run");
  }
  /** What there is to see. */
  state() { return this.#call("state"); }
  /** The run from its beginning, or that of another script. */
  reset(script) {
    if (this.#source?.failed) {
      this.#stop();
      // A script replaces the one that could not be read. Without one, the call tries that again.
      if (script !== undefined) {
        this.#source = {};
        this.#createFrame(this.#addressWith("script", ""));
      }
    }
    return this.#call("reset", script === undefined ? {} : { script: String(script) }, READY_WITHIN);
  }

  /** The address of the frame. */
  get address() {
    // The frame gets the file's content from `#context`. Its name identifies the lesson in result codes.
    const name = this.getAttribute("src")?.replace(/^data:.*/s, "lesson.raft").split(/[?#]/)[0].split("/").pop();
    return name === undefined ? this.#addressWith("script", this.#script()) : this.#addressWith("script-url", `./${name}`);
  }

  #addressWith(parameter, script) {
    const query = ["embed"];
    const add = (name, value) => query.push(`${name}=${encodeURIComponent(value)}`);
    for (const name of SWITCHES) if (this.hasAttribute(name)) query.push(name);
    for (const name of VALUES) if (this.hasAttribute(name)) add(name, this.getAttribute(name));
    // Any id is valid in HTML, so the frame gets an unsuitable one, and reports it, only if the run is to be saved.
    const isSaved = ["named", "session"].includes(this.getAttribute("persist"));
    if (this.id && (isSaved || /^[a-z0-9-]{1,40}$/.test(this.id))) add("id", this.id);
    if (script) add(parameter, script);
    const run = this.hasAttribute("run") ? `#run=${this.getAttribute("run")}` : "";
    return `${PAGE.origin === "null" ? PAGE.href : PAGE.origin + PAGE.pathname}?${query.join("&")}${run}`;
  }

  #script() {
    return this.getAttribute("script") ?? inlineScript(this);
  }

  /** What the frame needs before it opens its run: see src/page/common/browser/host_settings.rs. */
  #context(script) {
    const context = new URLSearchParams({ ...this.#page(), course: course(this) });
    if (isInSlide(this)) context.set("slide", "");
    const { bytes } = this.#source;
    if (bytes) {
      const link = `?${new URLSearchParams({ script: decode(bytes) })}`;
      context.set("file", Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
      context.set("link", link.length <= MAX_LINK_LENGTH ? link : "");
    }
    if (script) {
      context.set("script", script);
      context.set("link", "");
    }
    const isFirstRun = this.#positionKey === null;
    this.#positionKey = this.hasAttribute("persist") ? "" : positionKey(this, this.address);
    const position = isFirstRun && this.#positionKey && savedPosition(this.#positionKey);
    if (position) context.set("position", position);
    return `raftglass&${context}`;
  }

  #page() {
    return { theme: pageTheme(this.#probe), lang: pageLanguage(this) };
  }

  #listen() {
    this.#connection?.abort();
    this.#connection = new AbortController();
    const { signal } = this.#connection;
    addEventListener("message", this.#hear, { signal });
    addEventListener("keydown", this.#takeKey, { signal, capture: true });
    addEventListener("beforeprint", () => this.#prepareForPrint(), { signal });
    PRINT.addEventListener("change", () => PRINT.matches && this.#prepareForPrint(), { signal });
    observePage(this, this.#probe, () => this.#update(), signal);
    const viewport = new IntersectionObserver((entries) => {
      this.#isInViewport = entries.at(-1).isIntersecting;
      this.#update();
    });
    viewport.observe(this);
    signal.addEventListener("abort", () => viewport.disconnect());
  }

  /** Follows the page: its size, slide, theme and language. */
  #update() {
    if (PRINT.matches) return;
    this.#measure();
    const isHidden = isOnHiddenSlide(this);
    this.#box.classList.toggle("on-hidden-slide", isHidden);
    if (this.#frame && this.shadowRoot.activeElement === this.#frame && (isHidden || isOutOfReach(this))) window.focus();
    this.#wasSeen ||= this.#open && this.#isInViewport && !isHidden;
    const page = this.#page();
    if (this.#answers && this.#sentPage !== JSON.stringify(page)) {
      this.#sentPage = JSON.stringify(page);
      this.#post({ notification: "page", ...page });
    }
  }

  #takeKey = (event) => {
    const key = this.#open && !this.hasAttribute("write") && stepKey(this, event);
    if (!key) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    this.#post({ notification: "key", key });
  };

  /** Writes the caption, and draws a still picture in place of a frame that has drawn nothing. */
  #prepareForPrint() {
    if (this.#pagePoster.className) return;
    const url = new URL(this.id ? `#${this.id}` : "", location.href);
    const link = element("a", { href: url, textContent: url });
    const still = this.#source?.failed ? null : this.#still();
    this.#caption.replaceChildren(element("b", { textContent: this.title || still?.title || this.#title() }), link);
    this.#box.classList.toggle("unseen", !this.#wasSeen && !this.#trouble);
    if (still?.svg) {
      this.#poster.querySelector(".still")?.remove();
      this.#poster.prepend(element("div", { className: "still" }, still.svg));
    }
  }

  #still() {
    const src = this.getAttribute("src");
    const bytes = src === null ? null : this.#source?.bytes ?? fetchFileSync(src);
    if (src !== null && !bytes?.length || this.hasAttribute("run") || this.#isUnreadable()) return null;
    const query = new URL(this.#addressWith("script", bytes ? decode(bytes) : this.#script())).searchParams;
    query.set("lang", pageLanguage(this) || navigator.language);
    return renderStill(String(query), PAGE);
  }

  #isUnreadable() {
    return !this.matches(SOURCES) && hasUnreadableScript(this);
  }

  /** Returns whether `error` is a syntax error in an inline script, in a line that Markdown has changed. */
  #isCausedByMarkdown(error) {
    // Only a syntax error has a column. Once the frame answers calls, it may have got another script.
    return Boolean(error?.column) && !this.#answers && !this.matches(SOURCES) && hasMarkdownOutput(this, error.line);
  }

  #title() {
    return this.getAttribute("title") || this.#words()[this.hasAttribute("practice") ? "question" : "title"];
  }

  #words() {
    return (this.closest("[lang]")?.lang || navigator.language).startsWith("zh") ? CHINESE : ENGLISH;
  }

  #measure() {
    const box = this.#box;
    const wanted = this.getAttribute("height");
    const room = wanted === null ? availableHeight(box) : null;
    const isPlayable = (this.#source?.hasButtons ?? BUTTON_LINE.test(this.#script())) && !this.hasAttribute("panels");
    const height = wanted ?? room ?? (this.#requestedHeight || columnHeight(box.clientWidth, isPlayable));
    const before = box.style.height;
    setHeight(box, /^\d+$/.test(height) ? `${height}px` : height);
    if (box.style.height !== before) recentreSlide(this);
    const isInColumn = wanted === null && room === null;
    box.classList.toggle("in-column", isInColumn && !this.hasAttribute("panels"));
    // Panels and exercises scroll instead.
    const scales = !isInColumn && !this.matches("[panels], [write], [practice], [rules]");
    box.style.setProperty("--scale", scales ? scaleToFit(box.clientWidth, box.clientHeight, isPlayable) : 1);
  }

  /** Shows the page's picture until the frame has something to show, and for good if the figure cannot load. */
  #showPagePoster() {
    const [picture] = this.#pagePoster.assignedElements();
    const hasFailed = Boolean(this.#trouble) && !this.#answers;
    const state = hasFailed ? "instead" : this.#answers || this.matches("[loading=click]") ? "replaced" : "waiting";
    this.#pagePoster.className = picture ? `filled ${state}` : "";
    picture?.toggleAttribute("data-failed", hasFailed);
  }

  /** The picture that stands here until there is a frame. */
  #invite() {
    this.#poster.hidden = false;
    this.#poster.replaceChildren(ring());
    if (this.getAttribute("loading") !== "click") return;
    const button = element("button", { type: "button", textContent: this.#words().start });
    button.addEventListener("click", () => {
      this.#start();
      this.#frame?.focus({ preventScroll: true });
    });
    this.#poster.append(button);
  }

  /** Does something when all that stands in the element has been read, and whoever has made it has set its attributes. */
  #whole(act) {
    if (document.readyState !== "loading") queueMicrotask(act);
    else document.addEventListener("DOMContentLoaded", () => { if (this.isConnected) act(); }, { once: true });
  }

  #startInSight() {
    this.#sight ??= new IntersectionObserver((entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) this.#whole(() => this.#start());
    }, { rootMargin: "300px" });
    this.#sight.observe(this);
  }

  #start() {
    if (this.#source || !this.isConnected) return;
    this.#sight?.disconnect();
    const source = (this.#source = {});
    const src = this.getAttribute("src");
    if (this.#isUnreadable()) return this.#fail(this.#words().unreadable);
    if (src === null) return this.#createFrame();
    fetchFile(src).then((bytes) => {
      if (!decode(bytes).trim()) throw new Error("0 bytes");
      source.bytes = bytes;
      source.hasButtons = BUTTON_LINE.test(decode(bytes));
      if (source.hasButtons) this.#update();
      if (this.#source === source) this.#createFrame();
    }).catch(({ message }) => {
      const { missing, local } = this.#words();
      if (this.#source === source) this.#fail(location.protocol === "file:" ? local(src) : missing(src, message));
    });
  }

  /** Shows why there is no script. */
  #fail(message) {
    const alert = element("p", { textContent: message });
    alert.setAttribute("role", "alert");
    this.#poster.replaceChildren(alert);
    this.#poster.hidden = false;
    this.#source.failed = true;
    this.#box.classList.add("failed");
    this.#lose({ message });
    this.#dispatch("error", { message });
  }

  #createFrame(address = this.address) {
    const script = longScript(address);
    const src = script ? this.#addressWith("script", "") : address;
    this.#frameAddress = address;
    this.#frame = element("iframe", { name: this.#context(script), title: this.#title(), allow: "clipboard-write; fullscreen", src });
    // From here on the frame says itself how far it is.
    this.#frame.addEventListener("load", () => { this.#poster.hidden = true; });
    this.#box.prepend(this.#frame);
    this.#waitForFrame();
  }

  #waitForFrame() {
    this.#patience = setTimeout(() => this.#despair(), READY_WITHIN);
  }

  /**
   * Ends the run, and takes its frame away unless that begins again by itself. What was asked and is not answered is for the next
   * run, but for lines: they were for that one.
   */
  #stop(beginsAgain = false) {
    this.#sight?.disconnect();
    clearTimeout(this.#patience);
    if (!beginsAgain) {
      this.#frame?.remove();
      if (this.#source?.failed) this.#invite();
      this.#frame = this.#source = null;
    }
    this.#box.classList.remove("failed");
    this.#trouble = null;
    this.#answers = this.#open = this.#anew = this.#wasSeen = false;
    this.#showPagePoster();
    for (const [number, call] of this.#calls) {
      if (call.method === "set") this.#settle(number);
      else if (call.sent && call.method === "run") this.#settle(number, null, { message: "its run has ended, and another one has started" });
      else this.#await(number);
    }
  }

  /** The frame has not become ready. */
  #despair() {
    const { silent, open } = this.#words();
    this.#poster.replaceChildren(ring(), element("p", { textContent: silent }));
    if (!longScript(this.address)) this.#poster.append(element("a", { href: this.address, target: "_blank", textContent: open }));
    this.#poster.hidden = false;
    this.#lose({ message: LATE });
    this.#dispatch("error", { message: silent });
  }

  /** Nobody is there who would answer. */
  #lose(why) {
    this.#answers = false;
    this.#trouble = why;
    this.#rejectAll(why);
  }

  #rejectAll(why) {
    for (const number of [...this.#calls.keys()]) this.#settle(number, null, why);
  }

  /** An attribute has another value. */
  #change(name) {
    const isSwitch = SWITCHES.includes(name);
    if (LIVE.includes(name) && (isSwitch || this.hasAttribute(name)) && !this.#trouble) {
      const value = isSwitch ? String(this.hasAttribute(name)) : this.getAttribute(name);
      this.#call("set", { name, value }).catch(({ message }) => this.#dispatch("error", { message }));
    } else if (!this.#anew) {
      this.#anew = true;
      queueMicrotask(() => {
        if (!this.#anew) return;
        this.#stop();
        this.#start();
      });
    }
  }

  #call(method, fields = {}, timeout = ANSWER_WITHIN) {
    return new Promise((resolve, reject) => {
      this.#number += 1;
      this.#calls.set(this.#number, { method, fields, timeout, resolve, reject, timer: 0, sent: false });
      this.#await(this.#number);
      if (this.isConnected) this.#whole(() => this.#start());
      queueMicrotask(() => this.#sendAll());
    });
  }

  /** A call waits for somebody who answers, but not for ever. */
  #await(number) {
    const call = this.#calls.get(number);
    clearTimeout(call.timer);
    call.sent = false;
    const late = () => this.#settle(number, null, { message: this.isConnected ? LATE : "it is not in a document" });
    call.timer = setTimeout(late, READY_WITHIN);
  }

  /** Sends what waits to the frame, unless that makes room for another one. */
  #sendAll() {
    if (this.#anew) return;
    if (this.#answers) for (const [number, { sent }] of this.#calls) if (!sent) this.#send(number);
    if (!this.#answers && this.#trouble) this.#rejectAll(this.#trouble);
  }

  #send(number) {
    const call = this.#calls.get(number);
    const { method, fields, timeout } = call;
    call.sent = true;
    clearTimeout(call.timer);
    if (timeout <= MAX_TIMEOUT) {
      call.timer = setTimeout(() => {
        this.#settle(number, null, { message: `there was no reply within ${timeout} ms` });
        // Nobody waits for it, and it would keep the next ones waiting.
        this.#number += 1;
        this.#post({ call: this.#number, method: "cancel", which: number });
      }, timeout);
    }
    try {
      this.#post({ call: number, method, ...fields });
    } catch (error) {
      this.#settle(number, null, error);
    }
  }

  #post(message) {
    this.#frame.contentWindow.postMessage({ raftglass: 1, ...message }, NO_ORIGIN ? "*" : PAGE.origin);
  }

  #settle(number, result, error) {
    const call = this.#calls.get(number);
    if (!call) return;
    this.#calls.delete(number);
    clearTimeout(call.timer);
    if (!error) return void call.resolve(result);
    const { message, line, column } = error;
    call.reject(Object.assign(new Error(`<raft-glass> ${call.method}: ${message}`), { line, column }));
  }

  #dispatch(name, detail) {
    this.#showPagePoster();
    this.dispatchEvent(new CustomEvent(`raft-${name}`, { detail, bubbles: true }));
  }

  /** Takes only what this element's own frame sends, and only what has the right shape. */
  #hear = ({ source, origin, data }) => {
    if (!source || source !== this.#frame?.contentWindow) return;
    if (origin !== PAGE.origin && !NO_ORIGIN) return;
    if (typeof data !== "object" || data?.raftglass !== 1) return;
    const { call, result, error, event, detail, answers, notification, value } = data;
    if (typeof call === "number") {
      if (!this.#calls.get(call)?.sent) return;
      if (error === undefined) this.#settle(call, result, null);
      else if (typeof error?.message === "string") this.#settle(call, null, error);
    } else if (event === "error" && this.#isCausedByMarkdown(detail)) {
      clearTimeout(this.#patience);
      this.#frame.remove();
      this.#frame = null;
      this.#fail(this.#words().unreadable);
    } else if (EVENTS.includes(event) && typeof detail === "object" && detail) {
      this.#react(event, detail, answers);
      this.#dispatch(event, detail);
    } else if (notification === "position") {
      if (this.#positionKey) savePosition(this.#positionKey, String(value));
    } else if (notification === "key" || notification === "unused-key") {
      pressKey(this, value, notification === "unused-key");
    } else if (notification === "scroll") {
      scrollPage(this, value === "up" ? -1 : 1);
    }
  };

  #react(event, detail, answers) {
    if (event === "resize" && detail.height > 0 && detail.height < 10_000) {
      this.#requestedHeight = Math.round(detail.height);
      this.#update();
    } else if (event === "ready" || event === "error" && (answers !== undefined || !this.#open)) {
      // Without a run the frame says what is wrong, and whether it answers calls all the same.
      clearTimeout(this.#patience);
      this.#poster.hidden = true;
      this.#open = event === "ready";
      if (!this.#open && answers !== true) {
        this.#lose({ ...detail, message: String(detail.message) });
        this.#answers = answers === "next";
        return;
      }
      this.#trouble = this.#open ? null : detail;
      this.#answers = true;
      this.#sentPage = "";
      this.#update();
      this.#sendAll();
    }
  }
}

if (!customElements.get("raft-glass")) customElements.define("raft-glass", RaftGlass);
