// Every text that Raftglass shows, in one table: `node tools/docs/texts.mjs`. A row has the English, each other language, and the
// file and line of the English, with tabs between. Texts that stand in one language only have no translation.

import { readFileSync, readdirSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const TEXT = "crates/text";

/** @typedef {{ texts: (string | undefined)[], file: string, line: number }} Row */
/** @typedef {{ [name: string]: string | Function | Texts }} Texts */

/** @param {string} file */
const read = (file) => readFileSync(join(ROOT, file), "utf8");
/** @param {string} source @param {number} index */
const lineAt = (source, index) => source.slice(0, index).split("\n").length;

/** The languages beside English, as `language.rs` lists them. */
export const LANGUAGES = [...read(`${TEXT}/src/i18n/language.rs`).matchAll(/^ +(\w+) "([\w-]+)" ".+" \w+,$/gm)]
  .map(([, name, tag]) => ({ name, file: `${TEXT}/locales/${tag}.po` }));

/** The files of a folder and of those in it, with such an ending. @param {string} folder @param {string} ending */
function files(folder, ending) {
  return readdirSync(join(ROOT, folder), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name.endsWith(ending))
    .map((entry) => relative(ROOT, join(entry.parentPath, entry.name)))
    .sort();
}

const RUST_STRING = String.raw`"((?:[^"\\]|\\[\s\S])*)"`;
/** @param {string} literal */
const value = (literal) => literal.replace(/\\\n\s*/g, "").replace(/\\(["\\])/g, "$1");

/** Returns the translations of a PO file by their English. @param {string} file */
function translations(file) {
  /** @param {string} lines */
  const joined = (lines) => lines.trim().split(/\s*\n\s*/).map((line) => JSON.parse(line)).join("");
  const entries = read(file).matchAll(/^msgid ((?:".*"\s*)+)msgstr ((?:".*"\s*)+)/gm);
  return new Map([...entries].map(([, english, other]) => [joined(english), joined(other)]));
}

/** The sentences of the text crate with their translations. @returns {Row[]} */
function catalogues() {
  const translated = LANGUAGES.map(({ file }) => translations(file));
  const own = files(`${TEXT}/src`, ".rs").filter((file) => !file.endsWith("tests.rs"));
  return own.flatMap((file) => {
    const source = read(file).replace(/^ *\/\/.*/gm, "");
    return [...source.matchAll(new RegExp(String.raw`\b(?:label|t)!\(\s*${RUST_STRING}`, "g"))].map((found) => {
      const english = value(found[1]);
      return { texts: [english, ...translated.map((pairs) => pairs.get(english))], file, line: lineAt(source, found.index) };
    });
  });
}

/** The texts of an object and of those in it; of a function, how it makes its text. @param {Texts} texts @returns {string[]} */
function leaves(texts) {
  return Object.values(texts).flatMap((text) => (typeof text === "object" ? leaves(text) : [String(text)]));
}

/** The texts of a script of the page, which has an object of them for each language: `const ENGLISH = {…};`. @param {string} file */
function objects(file) {
  const source = read(file);
  const [english, ...others] = ["English", ...LANGUAGES.map(({ name }) => name)].map((name) => {
    const [, object] = source.match(new RegExp(`^const ${name.toUpperCase()} = (\\{[\\s\\S]*?^\\});`, "m")) ?? [];
    if (!object) throw new Error(`${file} has no texts in ${name}`);
    return leaves(Function(`return ${object}`)());
  });
  let from = 0;
  return english.map((text, at) => {
    from = source.indexOf(text, from);
    return { texts: [text, ...others.map((other) => other[at])], file, line: lineAt(source, from) };
  });
}

/** What programmers are told, in English only: the string literals with three words in a row. @param {string} file */
function messages(file) {
  return read(file).split("\n").flatMap((line, at) => (/^\s*(\/\/|\*|\/\*)/.test(line) ? [] : [...line.matchAll(/(["`])((?:(?!\1)[^\\]|\\.)*)\1/g)]
    .filter(([, , text]) => /[a-z]+ [a-z]+ [a-z]+/.test(text))
    .map(([, , text]) => ({ texts: [text], file, line: at + 1 }))));
}

/** The notes, questions and answers of the example scripts, and what they say to those who read the script. */
function notes() {
  const examples = read("src/page/panels/script/examples.rs").matchAll(/script!\("(\w+)"\)/g);
  return [...examples].map(([, name]) => `tests/fixtures/scripts/${name}.raft`).flatMap((file) => read(file).split("\n").flatMap((line, at) => {
    const note = line.match(/^(?:\/\/|[>?+-]) (.+)/);
    return note ? [{ texts: [note[1]], file, line: at + 1 }] : [];
  }));
}

/** All of them. */
export function texts() {
  return [
    ...catalogues(),
    ...["www/boot.js", "www/embed.js"].flatMap(objects),
    ...[...files("www/api", ".js"), ...files("examples/kv_server", ".rs"), ...files("crates/node/src/node/tcp", ".rs")].flatMap(messages),
    ...notes(),
  ];
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  /** @param {(string | undefined)[]} cells */
  const row = (cells) => cells.map((cell = "") => cell.replace(/[\t\n]/g, (space) => (space === "\t" ? "\\t" : "\\n"))).join("\t");
  const rows = texts().map(({ texts: [english, ...others], file, line }) => [english, ...LANGUAGES.map((_, at) => others[at]), `${file}:${line}`]);
  // Whoever reads no further, as `head` does, is told no more.
  process.stdout.on("error", () => {});
  process.stdout.write([["English", ...LANGUAGES.map(({ name }) => name), "where"], ...rows].map((cells) => `${row(cells)}\n`).join(""));
}
