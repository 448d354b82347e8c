// The JavaScript API: a program that uses all of it, and the names in its types.

import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { outcomesIn } from "../page/harness/outcomes.mjs";
import { account } from "./interface/program.mjs";
import { Cluster } from "./package.mjs";

const { assertHeld, outcome } = outcomesIn(new URL("interface/", import.meta.url));

test("a program that uses every function, option, field, kind of event and error", () => assertHeld("program", account(Cluster)));

test("each exported name and each field is still in the types", async () => {
  const names = await outcome("types");
  const found = {};
  for (const file of Object.keys(names)) {
    const types = await readFile(new URL(`../../www/${file}`, import.meta.url), "utf8");
    found[file] = names[file].filter((name) => new RegExp(`\\b${name}\\b`).test(types));
  }
  await assertHeld("types", found);
});
