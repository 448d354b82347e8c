// The editor's highlight of the handler that took the wrong step.

import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, WidgetType } from "@codemirror/view";
import { findHandler } from "./handlers.js";

/** @type {import("@codemirror/state").StateEffectType<import("@codemirror/view").DecorationSet>} */
const setMark = StateEffect.define();
const LINE = Decoration.line({ class: "cm-wrongHandler" });

class Note extends WidgetType {
  /** @param {string} text */
  constructor(text) {
    super();
    this.text = text;
  }

  toDOM() {
    return Object.assign(document.createElement("div"), { className: "cm-wrongNote", textContent: this.text });
  }
}

/** The extension that {@link markHandler} needs. */
export const handlerMark = [
  StateField.define({
    create: () => Decoration.none,
    update: (mark, { effects, changes }) => effects.find((effect) => effect.is(setMark))?.value ?? mark.map(changes),
    provide: (field) => EditorView.decorations.from(field),
  }),
  EditorView.theme({
    ".cm-wrongHandler, .cm-wrongNote": { boxShadow: "inset 3px 0 var(--bad)" },
    // An opaque colour would hide the selection.
    ".cm-line.cm-wrongHandler": { backgroundColor: "rgb(255 60 90 / 4%)" },
    ".cm-wrongNote": { padding: "4px 12px", color: "var(--bad)", backgroundColor: "var(--bad-wash)", fontFamily: "var(--font)", fontWeight: "600" },
  }),
];

/**
 * Highlights the handler of `event` with a note above it. Removes the highlight if the handler is unknown.
 * @param {EditorView} view
 * @param {string | undefined} event
 * @param {string} note
 * @param {boolean} scrolls Whether to scroll to the handler.
 */
export function markHandler(view, event, note, scrolls) {
  const { doc } = view.state;
  const handler = event && findHandler(doc.toString(), event);
  if (!handler) return view.dispatch({ effects: setMark.of(Decoration.none) });
  const [first, last] = [doc.lineAt(handler.from), doc.lineAt(handler.to)];
  const ranges = [Decoration.widget({ widget: new Note(note), block: true, side: -1 }).range(first.from)];
  for (let line = first.number; line <= last.number; line += 1) ranges.push(LINE.range(doc.line(line).from));
  view.dispatch({ effects: setMark.of(Decoration.set(ranges, true)) });
  if (scrolls) view.dispatch({ effects: EditorView.scrollIntoView(handler.from, { y: "start", yMargin: 72 }) });
}
