// The project's own programs, built natively: what the page does is held against them.

import { execFile, spawn } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));

/** Runs an example with these arguments and this input, and returns what it prints. */
export const example = (name, args = [], input = "") => run(["--example", name], args, input);

/** The same with the command `raftglass`, in the directory `cwd`. */
export const raftglass = (args, input = "", cwd = ROOT) => run(["--bin", "raftglass"], args, input, cwd);

/**
 * Builds a program as the native tests did, and returns its path. With an example in the build, cargo turns on the features of
 * the dev-dependencies: without one it would compile the library again, for minutes.
 */
async function built(kind, name) {
  const cargo = ["build", "--quiet", "--locked", "--profile", "test", "--message-format=json-render-diagnostics", "--example", "digest", kind, name];
  const { stdout } = await promisify(execFile)("cargo", cargo, { cwd: ROOT, maxBuffer: 1 << 26 });
  const messages = stdout.trim().split("\n").map((line) => JSON.parse(line));
  return messages.find(({ target, executable }) => executable && target.name === name).executable;
}

async function run([kind, name], args, input, cwd = ROOT) {
  const child = spawn(await built(kind, name), args, { cwd, env: { ...process.env, LC_ALL: "C" }, stdio: ["pipe", "pipe", "pipe"] });
  const printed = { stdout: [], stderr: [] };
  for (const stream of ["stdout", "stderr"]) child[stream].on("data", (chunk) => printed[stream].push(chunk));
  child.stdin.on("error", () => {});
  child.stdin.end(input);
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("close", (code) => {
      if (code === 0) resolve(Buffer.concat(printed.stdout).toString());
      else reject(new Error(`${name} failed:\n${Buffer.concat(printed.stderr)}`));
    });
  });
}
