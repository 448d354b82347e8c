// npm runs this when somebody installs Raftglass from its repository (`npm install git+ADDRESS`): it builds what the package
// contains. What the build and the tests need from npm is in tools/package.json: npm would install it before it runs this, and
// who has no Rust would wait for it in vain.

import { spawnSync } from "node:child_process";
import { openSync, writeSync } from "node:fs";

const STDOUT = 1;

/** npm shows what this prints only if it fails. Who waits at a terminal is told there. */
function terminal() {
  try {
    return openSync("/dev/tty", "w");
  } catch {
    return STDOUT;
  }
}

function build() {
  if (process.platform === "win32") {
    console.error("Raftglass cannot be built on Windows itself. Use WSL, or install the npm package of a release.");
    return 1;
  }
  const told = terminal();
  writeSync(told, "\nnpm builds Raftglass from its source: about 10 minutes the first time.\n");
  const { status, error } = spawnSync("./dev", ["build"], { stdio: ["ignore", told, "inherit"] });
  if (error) console.error(error.message);
  return status ?? 1;
}

// npm asks twice: when it installs what the repository needs, which is nothing, and when it packs the result.
const { _PACOTE_NO_PREPARE_: isInstalled, npm_package_resolved: isPacked } = process.env;
if (!isInstalled || isPacked) process.exitCode = build();
