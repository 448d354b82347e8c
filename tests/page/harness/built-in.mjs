// The built-in scripts. Unlike a teacher's own scripts beside them, each has a translation: see `assert_files` in the native tests.

import { readdirSync } from "node:fs";

/** Returns the names of the built-in "lessons" or "challenges". */
export function builtInNames(folder) {
  const files = readdirSync(new URL(`../../../www/${folder}/zh`, import.meta.url));
  return files.flatMap((file) => /^([^.].*)\.raft$/.exec(file)?.[1] ?? []);
}
