// npm's `prepare` script. It builds the package when npm packs it, or installs it elsewhere from a git URL or a folder. After a
// plain `npm install` in the clone, it installs the packages of tools/package.json instead. They are not devDependencies,
// because an installation from a git URL would download them before it finds that Rust is missing.

import { spawnSync } from "node:child_process";
import { openSync, realpathSync, writeSync } from "node:fs";

const STDOUT = 1;

/** npm shows what this prints only if it fails. Who waits at a terminal is told there. */
function terminal() {
  try {
    return openSync("/dev/tty", "w");
  } catch {
    return STDOUT;
  }
}

/**
 * Runs `./dev`, and returns its exit status.
 * @param {string[]} words
 * @param {number} output the file descriptor for its standard output
 */
function dev(words, output) {
  if (process.platform === "win32") {
    console.error("Raftglass cannot be built on Windows itself. Use WSL, or install the npm package of a release.");
    return 1;
  }
  const { status, error } = spawnSync("./dev", words, { stdio: ["ignore", output, "inherit"] });
  if (error) console.error(error.message);
  return status ?? 1;
}

/** Returns whether npm is installing the dependencies of this folder, rather than this folder as a package. */
function isInstallingDependencies() {
  const { npm_command: command = "", npm_config_local_prefix: project = ".", npm_config_global: global, npm_config_location: location } = process.env;
  const isGlobal = global === "true" || location === "global";
  return /^(install|ci$)/.test(command) && !isGlobal && realpathSync(project) === realpathSync(".");
}

// For a git URL, npm runs this twice: after it has installed the checkout's dependencies, and when it packs the checkout.
const { _PACOTE_NO_PREPARE_: isGitCheckout, npm_package_resolved: isPacked } = process.env;
if (isGitCheckout && !isPacked) process.exit(0);

if (isInstallingDependencies()) {
  process.exitCode = dev(["setup", "npm"], STDOUT);
} else {
  const output = terminal();
  writeSync(output, "\nBuilding Raftglass from source: about 15 minutes the first time.\n");
  process.exitCode = dev(["build"], output);
}
