// A worker that holds the lab's tests with the student's program: it loads what runs that, and the page's program, which makes the
// tests where there is no page. Its name says what to load, and after that what to do (src/page/common/browser/worker.rs).

import { load } from "./programs.js";

const [js, wasm] = self.name.split("\n");
const [programs, glue] = await Promise.all([load(new URL("quickjs.wasm", import.meta.url).href), import(js)]);
Object.assign(globalThis, { raftglassPrograms: programs });
await glue.default({ module_or_path: wasm });
