// A worker that holds the lab's tests with the student's program: it loads what runs that, and the page's program, which makes the
// tests where there is no page. Its name says what to load, and after that what to do (src/page/common/browser/worker.rs).

import { load } from "./programs.js";

// @ts-expect-error The build defines the path of the interpreter, which has a hash.
const interpreter = new URL(QUICKJS, import.meta.url);
const [js, wasm] = self.name.split("\n");
const [programs, glue] = await Promise.all([load(interpreter.href), import(js)]);
Object.assign(globalThis, { raftglassPrograms: programs });
await glue.default({ module_or_path: wasm });
