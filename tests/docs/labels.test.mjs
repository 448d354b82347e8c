// The manual writes the labels of controls in italics. Each one must be a text of the product.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { texts } from "../../tools/docs/texts.mjs";

const ROOT = new URL("../../", import.meta.url);
const PAGES = ["README.md", "CHANGELOG.md", "CONTRIBUTING.md", ...readdirSync(new URL("docs", ROOT), { recursive: true }).map((file) => `docs/${file}`)]
  .filter((file) => file.endsWith(".md"));

/** Returns the phrases in italics outside code. */
function labels(markdown) {
  const prose = markdown.replace(/(`+)[^]*?\1/g, "code").replaceAll("**", "");
  return [...prose.matchAll(/\*([^\s*][^*]*)\*/g)].map(([, label]) => label.replace(/\s+/g, " "));
}

test("labels are found across lines, but not in code, bold text or lists", () => {
  assert.deepEqual(labels("* Press *New\n  run*, not `*a*` or **this**.\n* ***Heal* it.**\n```\n*b*\n```"), ["New run", "Heal"]);
});

test("each label in the manual is a text of the product", () => {
  // A placeholder stands for a number or a server, as in "Ask 1000 runs".
  const normalize = (text) => text.replace(/\{\w+\}|\bS?\d+\b/g, "{}").replaceAll("’", "'").replace(/…$/, "");
  const known = new Set(texts().map(({ texts: [english] }) => normalize(english)));
  const named = PAGES.flatMap((page) => labels(readFileSync(new URL(page, ROOT), "utf8")).map((label) => ({ page, label })));
  assert.ok(named.length > 50, `${named.length} labels`);
  assert.deepEqual(named.filter(({ label }) => !known.has(normalize(label))).map(({ page, label }) => `${page}: ${label}`), []);
});
