// The manual's table of budgets.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { BUDGETS } from "../../tools/site/budgets.mjs";

test("the manual states the budgets that are checked", () => {
  const [, section] = readFileSync("docs/reference/speed.md", "utf8").split("## Budgets");
  const stated = section.match(/(?<=\| )\d[\d.,]*/g).map((number) => Number(number.replace(",", "")));
  assert.deepEqual(stated, Object.values(BUDGETS));
});
