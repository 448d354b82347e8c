// A host that sends only `Last-Modified`, and whose site a test replaces. Browsers reuse its 90-day-old files for 9 days.

import { readFileSync } from "node:fs";
import { basename, extname, join } from "node:path";
import { filesIn } from "../../../tools/site/manifest.mjs";
import { DIST, TYPES, serve } from "./server.mjs";

const DAY = 24 * 60 * 60 * 1000;
const DATES = { old: new Date(Date.now() - 90 * DAY).toUTCString(), new: new Date(Date.now() - DAY).toUTCString() };
/** The start of the hash in a file's name, also in builds up to 0.5.0. */
const HASH = /-(?=([A-Z2-7]{8}|[0-9a-f]{12,})(_bg)?\.\w+$).{4}/;

const load = (folder) => new Map(filesIn(folder).map((path) => [path, readFileSync(join(folder, path))]));
const SITE = load(DIST);
/** A real earlier build to start from. */
const EARLIER = process.env.RAFTGLASS_OLD_DIST && load(process.env.RAFTGLASS_OLD_DIST);

/** Returns the site as a build would name it after a change to the files that match `changed`. */
function rebuilt(changed) {
  const names = [...SITE.keys()].filter((path) => HASH.test(path) && changed.test(path)).map((path) => basename(path));
  const rename = (text) => names.reduce((text, name) => text.replaceAll(name, name.replace(HASH, "-2222")), text).replace('VERSION="', "$&2");
  return new Map([...SITE].map(([path, bytes]) => [rename(path), /^index\.html$|\.js(on)?$/.test(path) ? rename(String(bytes)) : bytes]));
}

/** Returns whether a response is from before the update (`old`) or after it (`new`). */
export const versionOf = (response) => Object.keys(DATES).find((version) => DATES[version] === response.headers()["last-modified"]);

/** Returns whether a URL names a file that the real earlier build has with the same contents. */
export const isUnchanged = (url) => Boolean(EARLIER) && [...EARLIER].some(([path, bytes]) => url.endsWith(`/${path}`) && SITE.get(path)?.equals(bytes));

/** Serves the site and the files that `ownFiles(version)` returns. Old files that match `evicted` stay out of the cache. */
export async function updatedHost(t, ownFiles, evicted) {
  let [version, site] = ["old", EARLIER || SITE];
  const respondInstead = (file, request) => {
    const path = file || "index.html";
    const body = ownFiles(version)[path] ?? site.get(path);
    if (body === undefined) return { status: 404 };
    // RFC 9110, 13.1.3: a file with an earlier date also counts as not modified.
    if (Date.parse(request.headers["if-modified-since"]) >= Date.parse(DATES[version])) return { status: 304 };
    const headers = { "content-type": TYPES[extname(path)] ?? "text/plain", "last-modified": DATES[version] };
    if (version === "old" && evicted?.test(path)) headers["cache-control"] = "no-store";
    return { headers, body };
  };
  const update = (changed = /./) => ([version, site] = ["new", EARLIER ? SITE : rebuilt(changed)]);
  const rollBack = () => ([version, site] = ["old", EARLIER || SITE]);
  /** Like `update`, but the files that match `pending` have not been uploaded yet, and have their `old` contents or none. */
  const upload = (pending, old) => {
    const before = [...site].filter(([path]) => old && pending.test(path));
    update();
    site = new Map([...[...site].filter(([path]) => !pending.test(path)), ...before]);
  };
  return { ...(await serve({ policy: { "frame-src": "'self'" }, respondInstead, test: t.name })), update, rollBack, upload };
}
