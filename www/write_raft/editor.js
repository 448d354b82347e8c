// The element <code-editor>: CodeMirror in place of the <textarea> inside it, which still holds the text. The textarea is the
// editor until this script has loaded, and if it cannot be fetched.
//
// The editor is in a shadow root, where its styles need no <style> element, which the page's policy forbids.

import { closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyField, historyKeymap, indentWithTab, isolateHistory } from "@codemirror/commands";
import { javascriptLanguage } from "@codemirror/lang-javascript";
import { HighlightStyle, bracketMatching, indentOnInput, syntaxHighlighting } from "@codemirror/language";
import { lintGutter, setDiagnostics } from "@codemirror/lint";
import { highlightSelectionMatches, search, searchKeymap } from "@codemirror/search";
import { Compartment, EditorState } from "@codemirror/state";
import { EditorView, drawSelection, highlightActiveLine, highlightActiveLineGutter, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { handlerMark, markHandler } from "./handler-mark.js";

/** @import { Diagnostic } from "@codemirror/lint" */

/** The page's colours, which are dark where the page is. */
const THEME = EditorView.theme({
  "&": { height: "100%", color: "var(--ink)", backgroundColor: "var(--panel)", fontSize: "var(--text)" },
  "&.cm-focused": { outline: "2px solid var(--accent)", outlineOffset: "-2px" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "20px", overscrollBehavior: "contain" },
  ".cm-content": { caretColor: "var(--accent)", padding: "8px 0" },
  // The rest of a wrapped line is indented, so that it does not look like a line of its own.
  ".cm-line": { paddingLeft: "calc(6px + 6ch)", textIndent: "-6ch" },
  ".cm-cursor": { borderLeftColor: "var(--accent)", borderLeftWidth: "2px" },
  ".cm-gutters": { color: "var(--soft)", backgroundColor: "var(--sunken)", borderRight: "1px solid var(--line)" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "3ch", padding: "0 0 0 4px" },
  // The selection is drawn behind the lines, so an opaque color would hide it.
  ".cm-activeLine": { backgroundColor: "rgb(128 136 160 / 8%)" },
  ".cm-activeLineGutter": { backgroundColor: "transparent", color: "var(--ink)" },
  ".cm-selectionBackground, &.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground": { backgroundColor: "var(--accent-wash)" },
  ".cm-selectionMatch, .cm-searchMatch": { backgroundColor: "var(--warn-wash)", outline: "1px solid var(--warn)" },
  ".cm-matchingBracket, &.cm-focused .cm-matchingBracket": { backgroundColor: "transparent", outline: "1px solid var(--edge)" },
  ".cm-nonmatchingBracket, &.cm-focused .cm-nonmatchingBracket": { backgroundColor: "transparent", outline: "1px solid var(--bad)" },
  ".cm-panels": { color: "var(--ink)", backgroundColor: "var(--sunken)", borderColor: "var(--line)" },
  ".cm-textfield, .cm-button": { color: "var(--ink)", background: "var(--panel)", borderColor: "var(--edge)", borderRadius: "4px", fontSize: "var(--text)" },
  ".cm-tooltip": { color: "var(--ink)", backgroundColor: "var(--panel)", border: "1px solid var(--edge)", borderRadius: "4px" },
  ".cm-lintRange-error": { backgroundImage: "none", textDecoration: "underline wavy var(--bad)" },
  ".cm-diagnostic-error": { borderLeftColor: "var(--bad)", fontFamily: "var(--font)", whiteSpace: "pre-wrap" },
});
const COLOURS = HighlightStyle.define([
  { tag: [tags.keyword, tags.operatorKeyword], color: "var(--accent)" },
  { tag: [tags.string, tags.regexp, tags.special(tags.string)], color: "var(--good)" },
  { tag: [tags.number, tags.bool, tags.null], color: "var(--warn)" },
  { tag: tags.comment, color: "var(--soft)", fontStyle: "italic" },
  { tag: tags.function(tags.definition(tags.variableName)), fontWeight: "600" },
  { tag: tags.invalid, color: "var(--bad)" },
]);

/** The words of the editor's own controls; the attribute `words` says them in the page's language, one a line. */
const WORDS = ["Find", "Replace", "next", "previous", "all", "match case", "by word", "regexp", "replace", "replace all", "close"];
/** @param {string} words */
const phrases = (words) => Object.fromEntries(words.split("\n").map((word, place) => [WORDS[place], word]));

/** The sessionStorage key of the undo history, selection and scroll position. The program itself is saved elsewhere. */
const SESSION_KEY = "raftglass/editor";
const SESSION_DELAY_MS = 500;
const FIELDS = { history: historyField };

/**
 * Returns the smallest single change that turns one text into another, so that the cursor and the scroll position stay.
 * @param {string} before
 * @param {string} after
 */
function difference(before, after) {
  const shorter = Math.min(before.length, after.length);
  let [prefix, suffix] = [0, 0];
  while (prefix < shorter && before[prefix] === after[prefix]) prefix += 1;
  while (prefix + suffix < shorter && before.at(-1 - suffix) === after.at(-1 - suffix)) suffix += 1;
  return { from: prefix, to: before.length - suffix, insert: after.slice(prefix, after.length - suffix) };
}

class CodeEditor extends HTMLElement {
  static observedAttributes = ["line", "handler", "words", "label"];

  #language = new Compartment();
  #sessionTimer = 0;
  /** Position of the first visible line. */
  #top = 0;
  /** The text in which a handler was last highlighted. */
  #markedText = "";

  connectedCallback() {
    // The page inserts this element first, and its textarea afterwards.
    queueMicrotask(() => this.#create());
  }

  /** @param {string} name */
  attributeChangedCallback(name) {
    if (name === "line") this.#mark();
    else if (name === "handler") this.#markHandler();
    else this.view?.dispatch({ effects: this.#language.reconfigure(this.#translations()) });
  }

  #create() {
    this.field = this.querySelector("textarea");
    if (this.view || !this.field) return;
    const hadFocus = document.activeElement === this.field;
    const root = this.attachShadow({ mode: "open" });
    const view = new EditorView({ root, parent: root });
    this.view = view;
    this.#load(view, this.field.value);
    if (hadFocus) {
      view.dispatch({ selection: { anchor: this.field.selectionStart, head: this.field.selectionEnd } });
      view.focus();
    }
    this.field.addEventListener("change", () => this.#readField());
    view.scrollDOM.addEventListener("scroll", () => {
      if (this.offsetParent) this.#top = view.lineBlockAtHeight(view.scrollDOM.scrollTop).from;
    });
    addEventListener("pagehide", () => this.#saveSession());
    this.#mark();
    this.#markHandler();
  }

  /**
   * Shows the first text. If the tab had the same text before a reload, restores its undo history, selection and scroll position.
   * @param {EditorView} view
   * @param {string} doc
   */
  #load(view, doc) {
    const extensions = this.#extensions();
    try {
      const { state, top } = JSON.parse(sessionStorage.getItem(SESSION_KEY) ?? "{}");
      if (doc && state?.doc === doc) {
        view.setState(EditorState.fromJSON(state, { extensions }, FIELDS));
        view.dispatch({ effects: EditorView.scrollIntoView(top, { y: "start" }) });
        return;
      }
    } catch {
      // The storage is blocked, or its value is damaged.
    }
    view.setState(EditorState.create({ doc, extensions }));
  }

  #saveSession() {
    try {
      sessionStorage.setItem(SESSION_KEY, JSON.stringify({ state: this.view?.state.toJSON(FIELDS), top: this.#top }));
    } catch {
      // The storage is blocked or full, so a reload starts a new undo history.
    }
  }

  #translations() {
    return [
      EditorState.phrases.of(phrases(this.getAttribute("words") ?? "")),
      EditorView.contentAttributes.of({ "aria-label": this.getAttribute("label") ?? "", tabindex: "0" }),
    ];
  }

  #extensions() {
    return [
      lineNumbers(), highlightActiveLineGutter(), highlightSpecialChars(), history(), drawSelection(),
      EditorState.allowMultipleSelections.of(true), indentOnInput(), bracketMatching(), closeBrackets(), highlightActiveLine(),
      EditorView.lineWrapping, highlightSelectionMatches(), search({ top: true }), lintGutter(), javascriptLanguage, syntaxHighlighting(COLOURS), THEME,
      handlerMark, this.#language.of(this.#translations()),
      EditorView.updateListener.of((update) => update.docChanged && this.#writeField()),
      // Tab indents, so Escape leaves the editor.
      keymap.of([...closeBracketsKeymap, ...searchKeymap, ...historyKeymap, ...defaultKeymap, indentWithTab, { key: "Escape", run: () => this.#leave() }]),
    ];
  }

  /** Copies the text to the textarea, and notifies the page. */
  #writeField() {
    if (!this.view || !this.field) return;
    this.field.value = this.view.state.doc.toString();
    this.field.dispatchEvent(new Event("input", { bubbles: true }));
    clearTimeout(this.#sessionTimer);
    this.#sessionTimer = window.setTimeout(() => this.#saveSession(), SESSION_DELAY_MS);
  }

  /** Takes a text that the page has put into the textarea. Except for the first one, this can be undone. */
  #readField() {
    if (!this.view || !this.field) return;
    const [before, after] = [this.view.state.doc.toString(), this.field.value];
    if (before === after) return;
    if (!before && !this.#sessionTimer) this.#load(this.view, after);
    else this.view.dispatch({ changes: difference(before, after), annotations: isolateHistory.of("full") });
  }

  /** Moves the focus to the last visible element that the attribute `leads-to` selects. */
  #leave() {
    const targets = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(this.getAttribute("leads-to") ?? "body"));
    [...targets].filter((target) => target.offsetParent).at(-1)?.focus();
    return true;
  }

  /** Highlights a handler: the attribute `handler` is the name of its event, a space, and a note. */
  #markHandler() {
    if (!this.view) return;
    const [, event, note] = /^(\w+) (.*)$/.exec(this.getAttribute("handler") ?? "") ?? [];
    const text = this.view.state.doc.toString();
    // Undoing an edit brings the highlight back, which must not scroll away from the cursor.
    markHandler(this.view, event, note, !this.view.hasFocus || text !== this.#markedText);
    if (event) this.#markedText = text;
  }

  /** Shows what is wrong at a line: the attribute `line` is `12 what is wrong`. */
  #mark() {
    if (!this.view) return;
    const [, number, message] = /^(\d+) ([^]*)$/.exec(this.getAttribute("line") ?? "") ?? [];
    const { doc } = this.view.state;
    const line = number && doc.line(Math.min(Math.max(1, Number(number)), doc.lines));
    /** @type {Diagnostic[]} */
    const diagnostics = line ? [{ from: line.from + line.text.search(/\S|$/), to: line.to, severity: "error", message }] : [];
    this.view.dispatch(setDiagnostics(this.view.state, diagnostics));
    if (line) this.view.dispatch({ effects: EditorView.scrollIntoView(line.from, { y: "center" }) });
  }
}

customElements.define("code-editor", CodeEditor);
