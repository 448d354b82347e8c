// A worker that searches for runs that break: it loads the page's program, which searches where there is no page. Its name
// says what to load, and after that what to search (src/page/common/browser/worker.rs).

const [js, wasm] = self.name.split("\n");
const glue = await import(js);
await glue.default({ module_or_path: wasm });
