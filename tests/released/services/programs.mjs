// Builds the programs of a release twice: with the crate of that release, and with today's.

import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
const TARGET = resolve(ROOT, process.env.CARGO_TARGET_DIR ?? "target", "released-services");
const SERVICE = fileURLToPath(new URL("service.rs", import.meta.url));

const run = (program, args, options) =>
  execFileSync(program, args, { cwd: ROOT, maxBuffer: 1 << 30, stdio: ["pipe", "pipe", "inherit"], ...options });

/** Calls `use` with a folder that holds the files of a commit. It is outside the repository, and so outside its workspace. */
function withCheckout(commit, use) {
  const folder = mkdtempSync(join(tmpdir(), "raftglass-release-"));
  try {
    run("tar", ["-x", "-C", folder], { input: run("git", ["archive", commit]) });
    return use(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The crates that the programs use. */
const CRATES = ["raftglass", "rand_pcg", "xxhash_rust"];

/** Builds with cargo, and returns the options with which rustc finds those of `CRATES` that were built. */
function buildLibrary(args) {
  const messages = run("cargo", ["build", "--quiet", "--locked", "--message-format=json-render-diagnostics", ...args]);
  const artifacts = messages.toString().trim().split("\n").map((line) => JSON.parse(line));
  const libraries = artifacts.filter(({ target, filenames }) => filenames && CRATES.includes(target.name) && target.kind.includes("lib"));
  // Newer versions of cargo give each crate a folder of its own.
  const folders = new Set(artifacts.flatMap(({ filenames = [] }) => filenames.map(dirname)));
  const externs = libraries.map(({ target, filenames }) => {
    // Unlike the `.rlib` of the root package, this file is not a copy that another build may replace.
    const metadata = filenames.find((file) => file.endsWith(".rmeta"));
    return `--extern=${target.name}=${metadata.replace(/rmeta$/, "rlib")}`;
  });
  return [...externs, ...Array.from(folders, (folder) => `-Ldependency=${folder}`)];
}

let currentLibrary;

/** With an example in the build, cargo reuses the crates of the native tests. */
const today = () => (currentLibrary ??= buildLibrary(["--workspace", "--profile", "test", "--example", "kv_server"]));

function compile(source, library, name, flags = []) {
  mkdirSync(TARGET, { recursive: true });
  const program = join(TARGET, name);
  run("rustc", ["--edition=2024", "--cap-lints=allow", ...library, ...flags.map((flag) => `--cfg=${flag}`), source, "-o", program]);
  return program;
}

/** Returns `service.rs` as it was written for a release, built with that release (`old`) and with today's crate (`upgraded`). */
export function buildService(commit, flags) {
  const args = ["--lib", "--no-default-features", "--features=tcp", "--config=profile.dev.debug=false"];
  const library = withCheckout(commit, (folder) =>
    buildLibrary(["--manifest-path", join(folder, "Cargo.toml"), "--target-dir", join(TARGET, commit), ...args]),
  );
  return { old: compile(SERVICE, library, `old-${commit}`, flags), upgraded: compile(SERVICE, today(), `upgraded-${commit}`, flags) };
}

/** Returns the example `kv_server` of a release, built with today's crate. */
export function buildKvServer(commit) {
  return withCheckout(commit, (folder) => compile(join(folder, "examples/kv_server/main.rs"), today(), `kv-server-${commit}`));
}
