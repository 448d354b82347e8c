// Reads and instruments the source text of a student's program. Line numbers never change.

/** Comments, strings, template literals, and regular expressions (a slash where an operand is expected). */
const NOT_CODE = /\/\/.*|\/\*[^]*?\*\/|(["'])(?:\\[^]|[^\\\n])*?\1|`(?:\\[^]|[^\\])*?`|\/(?<=(?:[(,=:[!&|?{;>]|return)\s*\/)(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\\n[])+\//g;
/** The call of a handler in the loop of the current skeleton, and in that of the earlier one. */
const HANDLER_CALL = /(?<=const answer = )server\[event\.event\]\(event\)(?=;)|(?<=JSON\.stringify\()server\[event\.event\]\(event\)(?=\))/g;
/** An async function up to the parenthesis of its parameters, or up to the arrow after its only parameter. */
const ASYNC_HEAD = /(?<![.\w$])async\b\s*(?:function\b\s*)?[\w$#]*\s*(?=\(|=>)/g;

/**
 * Replaces everything but code with dots (literals) or spaces (comments), so that patterns match only code.
 * @param {string} source
 */
function maskLiterals(source) {
  return source.replace(NOT_CODE, (text) => text.replace(/[^\n]/g, /^\/[/*]/.test(text) ? " " : "."));
}

/**
 * Returns the position after the character at `start` or, if that opens a bracket, after the one that closes it.
 * @param {string} code
 * @param {number} start
 */
function skipBrackets(code, start) {
  let [position, depth] = [start, 0];
  do {
    if ("([{".includes(code[position])) depth += 1;
    if (")]}".includes(code[position])) depth -= 1;
    position += 1;
  } while (depth > 0 && position < code.length);
  return position;
}

/**
 * Returns the position after the expression at `start`.
 * @param {string} code
 * @param {number} start
 */
function skipExpression(code, start) {
  // A line break between two operands ends a statement.
  const terminator = /[,;)\]}]|(?<=[\w$.)\]}])\s*\n\s*[\w$#]|\s*$/y;
  let position = start;
  for (terminator.lastIndex = position; position < code.length && !terminator.test(code); terminator.lastIndex = position) {
    position = skipBrackets(code, position);
  }
  return position;
}

/**
 * Returns whether a program has `import` or `export` statements.
 * @param {string} source
 */
export function hasModuleSyntax(source) {
  return /^\s*(import\b(?!\s*\()|export\b)/m.test(maskLiterals(source));
}

/**
 * Inserts calls to `__raftglass` (node.js), which show what a handler has returned, and whether an async function has failed:
 * `async f() { … }` becomes `f() { return __raftglass.watch((async () => { … })()) }`. This is not a parser, so the caller has to
 * check that the result compiles.
 * @param {string} source
 */
export function instrument(source) {
  const code = maskLiterals(source);
  /** @type {[position: number, removed: number, inserted: string][]} */
  const edits = [...code.matchAll(HANDLER_CALL)].map((call) => [call.index, call[0].length, "__raftglass.handle(server, event)"]);
  for (const head of code.matchAll(ASYNC_HEAD)) {
    const parameters = head.index + head[0].length;
    const afterParameters = code[parameters] === "(" ? skipBrackets(code, parameters) : parameters;
    const gap = /^\s*(=>\s*|(?=\{))/.exec(code.slice(afterParameters));
    if (!gap) continue;
    const body = afterParameters + gap[0].length;
    const end = code[body] === "{" ? skipBrackets(code, body) : skipExpression(code, body);
    // In the inner function, a `var` with the name of a parameter would lose its value.
    /** @type {string[]} */
    const names = code.slice(head.index, body).match(/[\w$]+/g) ?? [];
    if ([...code.slice(body, end).matchAll(/\bvar\s+([\w$]+)/g)].some(([, name]) => names.includes(name))) continue;
    // An inner function that ends at the same position has the same closing text, so their order does not matter.
    edits.push([head.index, "async".length, ""], [body, 0, "{ return __raftglass.watch((async () => "], [end, 0, ")()) }"]);
  }
  // From the end, so that positions stay valid. At the same position, removing comes before inserting.
  edits.sort((one, other) => other[0] - one[0] || other[1] - one[1]);
  return edits.reduce((text, [position, removed, inserted]) => text.slice(0, position) + inserted + text.slice(position + removed), source);
}

/**
 * Returns how many lines after a function's first one its only `return` of anything but an object literal is, or 0 if there are
 * none or several.
 * @param {string} source The function's source text.
 */
export function offsetOfWrongReturn(source) {
  const code = maskLiterals(source);
  const returns = [...code.matchAll(/\breturn\b(?![ \t]*[{;}\r\n])/g)];
  return returns.length === 1 ? code.slice(0, returns[0].index).split("\n").length - 1 : 0;
}
