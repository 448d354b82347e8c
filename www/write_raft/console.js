// The rarely used methods of `console`. Runs in the interpreter, like node.js.

/** @import { createFormatter } from "./format.js" */

/**
 * A console's printing functions and state.
 * @typedef {ReturnType<typeof createFormatter> & { log: Function, error: Function, state: { indent: string, counts: Map<string, number> } }} Target
 */

/**
 * Returns the methods. Each gets its console, then the program's arguments.
 * @param {typeof globalThis} realm
 */
export function createConsoleExtras({ Error, Map, Set }) {
  /** @type {(value: unknown) => boolean} */
  const isObject = (value) => typeof value === "object" && value !== null;

  /**
   * Returns the columns of a table by their headings. A column has no item for an empty cell.
   * @type {(data: any, properties: string[] | undefined) => [heading: string, cells: unknown[]][]}
   */
  const columnsOf = (data, properties) => {
    if (data instanceof Map) return [["Key", [...data.keys()]], ["Values", [...data.values()]]];
    if (data instanceof Set) return [["Values", [...data]]];
    /** @type {Record<string, unknown[]>} */
    const columns = Object.create(null);
    /** @type {unknown[]} */
    const values = [];
    Object.values(data).forEach((item, row) => {
      if (!properties && !isObject(item)) values[row] = item;
      for (const key of properties ?? (isObject(item) ? Object.keys(item) : [])) {
        columns[key] ??= [];
        if (isObject(item) && Object.hasOwn(item, key)) columns[key][row] = item[key];
      }
    });
    return values.length > 0 ? [...Object.entries(columns), ["Values", values]] : Object.entries(columns);
  };

  /** @type {Record<string, (target: Target, ...values: any[]) => void>} */
  const methods = {
    assert({ error }, condition, ...values) {
      if (condition) return;
      if (typeof values[0] === "string") error(`Assertion failed: ${values[0]}`, ...values.slice(1));
      else error("Assertion failed", ...values);
    },
    count({ log, state: { counts } }, label = "default") {
      counts.set(`${label}`, (counts.get(`${label}`) ?? 0) + 1);
      log(`${label}: ${counts.get(`${label}`)}`);
    },
    countReset: ({ state }, label = "default") => state.counts.delete(`${label}`),
    dir: ({ log, inspect }, value, options) => log(inspect(value, options)),
    group({ log, state }, ...values) {
      if (values.length > 0) log(...values);
      state.indent += "  ";
    },
    groupEnd({ state }) {
      state.indent = state.indent.slice(2);
    },
    table({ log, inspect, widthOf }, data, properties) {
      if (!isObject(data)) return log(data);
      /** @param {any} value */
      const cell = (value) => {
        const depth = isObject(value) && !Array.isArray(value) && Object.keys(value).length > 2 ? -1 : 0;
        return inspect(value, { depth, maxArrayLength: 3, breakLength: Infinity });
      };
      const index = data instanceof Map || data instanceof Set
        ? ["(iteration index)", ...Object.keys([...data])]
        : ["(index)", ...Object.keys(data)];
      const columns = [index, ...columnsOf(data, properties).map(([heading, cells]) => [heading, ...cells.map(cell)])];
      const widths = columns.map((column) => Math.max(...column.map((text = "") => widthOf(text))));
      const rule = widths.map((width) => "─".repeat(width + 2));
      const [head, ...rows] = index.map((_, row) => {
        const cells = columns.map(({ [row]: text = "" }, column) => text + " ".repeat(widths[column] - widthOf(text)));
        return `│ ${cells.join(" │ ")} │`;
      });
      log([`┌${rule.join("┬")}┐`, head, `├${rule.join("┼")}┤`, ...rows, `└${rule.join("┴")}┘`].join("\n"));
    },
    trace: ({ error, format }, ...values) => error(Object.defineProperty(new Error(format(values)), "name", { value: "Trace" })),
  };
  return methods;
}
