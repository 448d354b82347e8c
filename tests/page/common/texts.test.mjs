// `./dev texts` lists every text, with its translations.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { LANGUAGES, texts } from "../../../tools/docs/texts.mjs";

test("every sentence is in the table, in each language", () => {
  const rows = texts();
  const listed = new Set(rows.map((row) => row.texts[0]));
  for (const { file } of LANGUAGES) {
    const pairs = [...readFileSync(new URL(`../../../${file}`, import.meta.url), "utf8").matchAll(/^msgid "([^"\\]+)"$/gm)];
    const missing = pairs.map(([, english]) => english).filter((english) => !listed.has(english));
    assert.ok(pairs.length > 1_000);
    assert.deepEqual(missing, []);
  }
  const translated = rows.filter(({ file }) => /^(crates\/text|www\/(boot|embed))/.test(file));
  assert.deepEqual(translated.filter((row) => row.texts.filter(Boolean).length <= LANGUAGES.length), []);
});

test("notes and errors that are in English only are in the table, with where they stand", () => {
  const rows = texts();
  for (const file of ["tests/fixtures/scripts/figure_8.raft", "www/api/cluster.js", "crates/node/src/node/tcp/failure.rs"]) {
    const row = rows.find((each) => each.file === file);
    const line = readFileSync(new URL(`../../../${file}`, import.meta.url), "utf8").split("\n")[row.line - 1];
    assert.ok(line.includes(row.texts[0]), `${file}:${row.line}`);
  }
});
