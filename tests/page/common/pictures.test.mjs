// The pictures in README.md and docs/ show today's page: what is read on them is what the page says. `./dev pictures`
// takes them again.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { FILM } from "../../../tools/docs/film.mjs";
import { MOVING, PICTURES, draw, takeAll, written } from "../../../tools/docs/pictures.mjs";

const ROOT = new URL("../../../", import.meta.url);

test("the pictures say what the page says", { skip: process.env.RAFTGLASS_SCREENSHOTS === "off" }, async () => {
  const before = written();
  await takeAll((name, { words }) => assert.deepEqual(words, before[name], `docs/pictures/${name} is out of date: run ./dev pictures`));
});

test("the moving pictures are those that the program draws", async () => {
  for (const [name, picture] of Object.entries(MOVING)) {
    const kept = readFileSync(new URL(`docs/pictures/${name}`, ROOT), "utf8");
    assert.ok((await draw(picture)) === kept, `docs/pictures/${name} is out of date: run ./dev pictures`);
  }
});

test("each picture in the documentation is one that is taken", () => {
  const pages = ["README.md", ...readdirSync(new URL("docs/", ROOT), { recursive: true }).filter((file) => file.endsWith(".md")).map((file) => `docs/${file}`)];
  const shown = pages.flatMap((page) => [...readFileSync(new URL(page, ROOT), "utf8").matchAll(/!\[[^\]]*\]\((?:[^)]*pictures\/|(?:\.\.\/)*)([^)]+)\)/g)].map(([, name]) => name));
  // tests/native/scripts/article.rs draws this one, which the article shares.
  const timers = "www/learn/raft/figures/three-timers.svg";
  assert.deepEqual([...new Set(shown)].sort(), [...Object.keys(PICTURES), ...Object.keys(MOVING), FILM, timers].sort());
});
