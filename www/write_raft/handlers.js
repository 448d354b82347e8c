// Finds the handler of an event in the source text of a student's program.

import { javascriptLanguage } from "@codemirror/lang-javascript";

const EVENTS = ["start", "timer", "request", "reply", "command"];

/**
 * Returns the range of the method that handles an event, or `undefined` unless it is certain: the program must call
 * `…[event.event](…)` as the skeleton does, and define each of the five methods once, in the same class or object.
 * @param {string} source
 * @param {string} event
 * @returns {{ from: number, to: number } | undefined}
 */
export function findHandler(source, event) {
  /** @type {(node: { from: number, to: number } | null) => string} */
  const text = (node) => (node ? source.slice(node.from, node.to) : "");
  /** @type {{ name: string, owner?: number, from: number, to: number }[]} */
  const methods = [];
  let dispatchesByName = false;
  javascriptLanguage.parser.parse(source).iterate({
    enter({ name: kind, node, from, to }) {
      if (kind === "CallExpression") dispatchesByName ||= /\[\w+\.event\]$/.test(text(node.firstChild));
      const name = node.getChild("ParamList") && text(node.getChild("PropertyDefinition"));
      if (name && EVENTS.includes(name)) methods.push({ name, owner: node.parent?.from, from, to });
    },
  });
  const isComplete = EVENTS.every((name) => methods.some((method) => method.name === name && method.owner === methods[0].owner));
  return dispatchesByName && isComplete && methods.length === EVENTS.length ? methods.find(({ name }) => name === event) : undefined;
}
