// Extracts the commands and scripts of a Markdown page. docs/dev/tests.md describes the directives.

/** Languages of the code blocks that are run. */
const RUNNABLE = ["sh", "console", "raftglass", "powershell"];

const DIRECTIVES = ["exit", "file", "serves", "skip", "after"];

/**
 * Returns the examples of a page, in order: each runnable code block, and each block with a `file` directive.
 * @param {string} page
 * @returns {{ line: number, language: string, code: string, directives: Record<string, string> }[]}
 */
export function examples(page) {
  const found = [];
  const lines = page.split("\n");
  let directives = {};
  for (let index = 0; index < lines.length; index++) {
    const directive = /^\s*<!-- example: (\S+) ?(.*?) -->$/.exec(lines[index]);
    if (directive) {
      if (!DIRECTIVES.includes(directive[1])) throw new Error(`line ${index + 1}: unknown directive "${directive[1]}"`);
      directives[directive[1]] = directive[2];
    }
    const [, indent, fence, language] = /^(\s*)(`{3,})([\w-]*)/.exec(lines[index]) ?? [];
    if (!fence) continue;
    const end = lines.findIndex((line, at) => at > index && line.trim() === fence);
    if (end < 0) throw new Error(`line ${index + 1}: the code block does not end`);
    const code = lines.slice(index + 1, end).map((line) => `${line.slice(indent.length)}\n`).join("");
    const isMislabelled = ["bash", "shell", "zsh"].includes(language) || (language !== "console" && code.startsWith("$ "));
    if (isMislabelled) throw new Error(`line ${index + 1}: commands belong in an \`sh\` or \`console\` block`);
    if (RUNNABLE.includes(language) || "file" in directives) found.push({ line: index + 1, language, code, directives });
    [index, directives] = [end, {}];
  }
  return found;
}

/**
 * Splits a `console` block into its commands, each with the output that follows it.
 * @param {string} code
 */
export function transcript(code) {
  return code.split(/^\$ /m).slice(1).map((part) => {
    const [, command, output] = /^((?:.*\\\n)*.*)\n([^]*)$/.exec(part);
    return { command, output };
  });
}

/**
 * Returns whether `actual` is the `expected` output. In that, `…` stands for any text, and whitespace for any whitespace.
 * @param {string} expected
 * @param {string} actual
 */
export function matches(expected, actual) {
  const normalize = (text) => text.replace(/\s+/g, " ").trim();
  const [text, parts] = [normalize(actual), expected.split("…").map(normalize)];
  if (parts.length === 1) return text === parts[0];
  let position = 0;
  for (const part of parts.slice(0, -1)) {
    const at = text.indexOf(part, position);
    if (at < 0) return false;
    position = at + part.length;
  }
  return text.startsWith(parts[0]) && text.slice(position).endsWith(parts.at(-1));
}
