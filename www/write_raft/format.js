// Formats printed values as Node's `util.format` and `util.inspect` do. Runs in the interpreter, like node.js.
//
// The package node-inspect-extracted does not load in QuickJS, and compiling it would add over 10 ms to each cluster.

/**
 * The options of `util.inspect` that are supported, and the state of one call.
 * @typedef {object} Inspection
 * @property {number | null} depth
 * @property {boolean} showHidden
 * @property {number | null} maxArrayLength
 * @property {number} breakLength
 * @property {object[]} ancestors The objects that contain the current value, outermost first.
 * @property {object[]} circular The objects that contain themselves.
 * @property {number} lastLevel The nesting level of the object that was expanded last.
 */

/**
 * Returns `format`, `inspect`, and `widthOf` for the number of columns that a text takes.
 * @param {typeof globalThis} realm
 */
export function createFormatter({ Boolean, Error, Map, Number, RegExp, Set }) {
  const WIDE = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60]/g;
  const IDENTIFIER = /^[a-zA-Z_]\w*$/;
  // oxlint-disable-next-line no-control-regex
  const SPECIAL = /[\0-\x1f'\\\x7f-\x9f]/;
  /** @type {Record<string, string>} */
  const ESCAPES = { "\b": "\\b", "\t": "\\t", "\n": "\\n", "\f": "\\f", "\r": "\\r", "\\": "\\\\" };

  /** @param {string} text */
  const widthOf = (text) => text.length + (text.match(WIDE)?.length ?? 0);
  /** @type {(count: number, noun: string) => string} */
  const plural = (count, noun) => `${count} ${noun}${count === 1 ? "" : "s"}`;

  /** @param {string} text */
  function quote(text) {
    if (!SPECIAL.test(text)) return `'${text}'`;
    const mark = ["'", '"', "`"].find((mark) => !text.includes(mark) && !(mark === "`" && text.includes("${"))) ?? "'";
    const escaped = text.replace(new RegExp(SPECIAL, "g"), (letter) => {
      if (letter === "'") return mark === "'" ? "\\'" : letter;
      return ESCAPES[letter] ?? `\\x${letter.charCodeAt(0).toString(16).toUpperCase().padStart(2, "0")}`;
    });
    return mark + escaped + mark;
  }

  /** @param {unknown} value */
  function primitive(value) {
    if (typeof value === "bigint") return `${value}n`;
    return Object.is(value, -0) ? "-0" : String(value);
  }

  /** @type {(value: any, run: Inspection) => string} */
  function show(value, run) {
    if (typeof value === "string") {
      const indent = 2 * run.ancestors.length;
      if (value.length <= 16 || value.length <= run.breakLength - indent - 4) return quote(value);
      return value.split(/(?<=\n)/).map(quote).join(` +\n${" ".repeat(indent + 2)}`);
    }
    if (value === null || (typeof value !== "object" && typeof value !== "function")) return primitive(value);
    if (!run.ancestors.includes(value)) return showObject(value, run);
    if (!run.circular.includes(value)) run.circular.push(value);
    return `[Circular *${run.circular.indexOf(value) + 1}]`;
  }

  /**
   * Returns the text that stands for a function, error, regular expression or boxed primitive; otherwise an empty string.
   * @type {(value: any, name: string, run: Inspection) => string}
   */
  function summarize(value, name, run) {
    if (typeof value === "function") {
      if (!/^class\b/.test(Function.prototype.toString.call(value))) return `[${name}${value.name ? `: ${value.name}` : " (anonymous)"}]`;
      const parent = Object.getPrototypeOf(value).name;
      return `[class ${value.name || "(anonymous)"}${parent ? ` extends ${parent}` : ""}]`;
    }
    if (value instanceof Error) {
      const head = `${value.name === "Error" && name.endsWith("Error") ? name : value.name}${value.message ? `: ${value.message}` : ""}`;
      const frames = `${value.stack}`.split("\n").filter((frame) => frame.includes("my_raft.js"));
      return (frames.length > 0 ? [head, ...frames].join("\n") : `[${head}]`).replaceAll("\n", `\n${"  ".repeat(run.ancestors.length)}`);
    }
    if (value instanceof RegExp) return `${value}`;
    return value instanceof Number || value instanceof Boolean ? `[${name}: ${value}]` : "";
  }

  /** @type {(value: any, run: Inspection) => string} */
  function showObject(value, run) {
    let prototype = value;
    while (prototype && !(prototype !== value && Object.hasOwn(prototype, "constructor") && prototype.constructor?.name)) {
      prototype = Object.getPrototypeOf(prototype);
    }
    const name = prototype?.constructor.name ?? "[Object: null prototype]";
    /** @type {boolean} */
    const isList = Array.isArray(value) || (ArrayBuffer.isView(value) && "length" in value);
    const isPlain = name === (isList ? "Array" : "Object");
    const isCollection = !isPlain && (value instanceof Set || value instanceof Map);
    const summary = isPlain ? "" : summarize(value, name, run);
    const keys = extraKeys(value, isList, run);
    if (summary && keys.length === 0) return summary;

    const size = isList ? value.length : isCollection ? value.size : 0;
    const tag = value[Symbol.toStringTag];
    const label = name + (isList || isCollection ? `(${size})` : "") + (typeof tag === "string" && tag !== name ? ` [${tag}]` : "");
    const prefix = summary || (isPlain && !tag ? "" : label);
    // Scripts cannot look into these without changing them.
    const isOpaque = tag !== undefined && /^(Weak(Set|Map)|Promise|(Set|Map) Iterator)$/.test(tag);
    const [open, close] = isList ? "[]" : "{}";
    if (size === 0 && keys.length === 0 && !isOpaque) return (prefix && `${prefix} `) + open + close;
    const level = run.ancestors.length;
    if (level > (run.depth ?? Infinity)) return prototype ? `[${name}]` : name;

    run.ancestors.push(value);
    run.lastLevel = level;
    const items = isOpaque ? ["<items unknown>"] : isList ? listItems(value, run) : isCollection ? collectionItems(value, run) : [];
    for (const key of keys) items.push(property(value, key, run));
    run.ancestors.pop();

    const reference = run.circular.indexOf(value) + 1;
    const start = (reference ? `<ref *${reference}> ` : "") + (prefix && `${prefix} `) + open;
    const rows = isList && items.length > 6 ? inColumns(items, value, run) : items;
    // As in Node, an object is on one line only if it fits and its last item has at most two more levels.
    if (rows.length === items.length && run.lastLevel - level < 3) {
      const line = items.join(", ");
      const width = line.length + 2 + 2 * level + start.length - (summary || reference ? 1 : 0) + 10;
      if (width <= run.breakLength && !line.includes("\n") && !start.includes("\n")) return `${start} ${line} ${close}`;
    }
    const newline = `\n${"  ".repeat(level)}`;
    return `${start}${newline}  ${rows.join(`,${newline}  `)}${newline}${close}`;
  }

  /**
   * Returns the keys of the properties to show, without the indexes of a list.
   * @type {(value: any, isList: boolean, run: Inspection) => (string | symbol)[]}
   */
  function extraKeys(value, isList, { showHidden }) {
    /** @type {(string | symbol)[]} */
    const keys = showHidden ? Object.getOwnPropertyNames(value) : Object.keys(value);
    if (isList) {
      // Indexes come first.
      let indexes = keys.length;
      while (indexes > 0 && !/^(0|[1-9]\d*)$/.test(String(keys[indexes - 1]))) indexes -= 1;
      keys.splice(0, indexes);
    }
    for (const symbol of Object.getOwnPropertySymbols(value)) {
      if (showHidden || Object.prototype.propertyIsEnumerable.call(value, symbol)) keys.push(symbol);
    }
    return keys;
  }

  /** @type {(value: object, key: string | symbol, run: Inspection) => string} */
  function property(value, key, run) {
    const { get, set, enumerable, value: item } = Object.getOwnPropertyDescriptor(value, key) ?? {};
    const label = typeof key === "symbol" || !enumerable ? `[${String(key)}]` : IDENTIFIER.test(key) ? key : quote(key);
    return `${label}: ${get ? (set ? "[Getter/Setter]" : "[Getter]") : set ? "[Setter]" : show(item, run)}`;
  }

  /** @type {(list: unknown[], run: Inspection) => string[]} */
  function listItems(list, run) {
    const items = [];
    let index = 0;
    while (index < list.length && items.length < (run.maxArrayLength ?? Infinity)) {
      if (index in list) {
        items.push(show(list[index], run));
        index += 1;
      } else {
        const next = Number(Object.keys(list).find((key) => Number(key) > index) ?? list.length);
        items.push(`<${plural(next - index, "empty item")}>`);
        index = next;
      }
    }
    return index < list.length ? [...items, `... ${plural(list.length - index, "more item")}`] : items;
  }

  /** @type {(collection: Set<unknown> | Map<unknown, unknown>, run: Inspection) => string[]} */
  function collectionItems(collection, run) {
    const entries = [...collection.entries()].slice(0, run.maxArrayLength ?? Infinity);
    const items = entries.map(([key, item]) => (collection instanceof Map ? `${show(key, run)} => ` : "") + show(item, run));
    return items.length < collection.size ? [...items, `... ${plural(collection.size - items.length, "more item")}`] : items;
  }

  /**
   * Combines the short items of a long list into rows with aligned columns, by Node's rules.
   * @type {(items: string[], list: unknown[], run: Inspection) => string[]}
   */
  function inColumns(items, list, run) {
    const cells = items.length > (run.maxArrayLength ?? Infinity) ? items.slice(0, -1) : items;
    const widths = cells.map((cell) => widthOf(cell) + 2);
    const [total, widest] = [widths.reduce((sum, width) => sum + width), widths.reduce((most, width) => Math.max(most, width))];
    const room = run.breakLength - 2 * run.ancestors.length;
    if (3 * widest >= room || (total / widest <= 5 && widest > 8)) return items;
    const biased = Math.max(widest - 3 - Math.sqrt(widest - total / items.length), 1);
    const count = Math.min(Math.round(Math.sqrt(2.5 * biased * cells.length) / biased), Math.floor(room / widest), 12);
    if (count <= 1) return items;
    const columns = Array(count).fill(0);
    widths.forEach((width, index) => { columns[index % count] = Math.max(columns[index % count], width); });
    const isNumeric = items.every((_, index) => typeof list[index] === "number" || typeof list[index] === "bigint");
    const rows = [];
    for (let first = 0; first < cells.length; first += count) {
      const row = cells.slice(first, first + count).map((cell, column, { length }) => {
        const [padding, comma] = [" ".repeat(columns[column] - widths[first + column]), column < length - 1 ? ", " : ""];
        return isNumeric ? padding + cell + comma : cell + comma + (comma && padding);
      });
      rows.push(row.join(""));
    }
    return [...rows, ...items.slice(cells.length)];
  }

  /** @type {(value: unknown, options?: Partial<Inspection>) => string} */
  const inspect = (value, options) => {
    return show(value, { depth: 2, showHidden: false, maxArrayLength: 100, breakLength: 80, ...options, ancestors: [], circular: [], lastLevel: 0 });
  };

  /** @type {Record<string, (value: any) => string>} */
  const PLACEHOLDERS = {
    s(value) {
      if (typeof value !== "object" || value === null) return primitive(value);
      const hasOwnText = typeof value.toString === "function" && !`${value.toString}`.includes("[native code]");
      return hasOwnText ? String(value) : inspect(value, { depth: 0 });
    },
    d: (value) => primitive(typeof value === "bigint" ? value : typeof value === "symbol" ? NaN : Number(value)),
    i: (value) => primitive(typeof value === "bigint" ? value : parseInt(String(value))),
    f: (value) => primitive(parseFloat(String(value))),
    j(value) {
      try {
        return `${JSON.stringify(value)}`;
      } catch (error) {
        if (`${error}`.includes("circular")) return "[Circular]";
        throw error;
      }
    },
    o: (value) => inspect(value, { showHidden: true, depth: 4 }),
    O: (value) => inspect(value),
    c: () => "",
  };

  /** @param {unknown[]} values The arguments of `console.log`. */
  function format(values) {
    const rest = [...values];
    const first = rest[0];
    if (typeof first === "string" && rest.length > 1 && first.includes("%")) {
      rest[0] = first.replace(/%([sdifjoOc%])/g, (placeholder, letter) => {
        if (letter === "%") return letter;
        return rest.length > 1 ? PLACEHOLDERS[letter](rest.splice(1, 1)[0]) : placeholder;
      });
    }
    return rest.map((value) => (typeof value === "string" ? value : inspect(value))).join(" ");
  }

  return { format, inspect, widthOf };
}
