// Prints the introduction of docs/reference/speed.md.
//
// speed-doc.mjs RUSTC_VERSION

import os from "node:os";

const [rust] = process.argv.slice(2);
const [cpu] = os.cpus();
const machine = `${os.cpus().length} cores (${cpu.model.trim()}), ${os.type()}, ${rust.split(" (")[0]}, Node ${process.version}`;

console.log(`# Speed

\`./dev bench doc\` repeats these measurements and regenerates this page, up to the section on the web app.
Machine: ${machine}.`);
