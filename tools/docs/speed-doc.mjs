// Prints the introduction of docs/reference/speed.md or, with arguments, the heading of a section with its command and machine.
//
// speed-doc.mjs [RUSTC_VERSION PART TITLE]

import os from "node:os";

const [rust, part, title] = process.argv.slice(2);
const [cpu] = os.cpus();

if (part) {
  const machine = `${os.cpus().length} cores (${cpu.model.trim()}), ${os.type()}, ${rust.split(" (")[0]}, Node ${process.version}`;
  console.log(`\n## ${title}\n\nCommand: \`./dev bench ${part}\`. Machine: ${machine}.\n`);
} else {
  console.log(`# Speed

Each section names the command that prints its tables, and the machine on which they were measured. \`./dev bench doc\`
repeats the measurements and regenerates this page, except for the section on the web app.`);
}
