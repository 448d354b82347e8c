// Keeps the page for when there is no network. tools/site/finish.mjs prepends constants from the site's manifest: the required
// FILES, the optional ones of the COURSE, those that are cached ON_USE, a VERSION of all of them, the pattern of HASHED names,
// and the files that are NAMED in this version's index.html.
//
// With a network everything comes from the host, as without this: nobody sees an old page. What has a hash in its name
// can never be another file and is taken from here: also when the host has a newer version by now and this one is still open.

const NAME = "raftglass";
const SITE = self.registration.scope;
const CACHE = `${NAME} ${VERSION} ${SITE}`;
/** How long the host may take to answer before what is kept does, in milliseconds. */
const PATIENCE = 5_000;

/** The page itself is kept under the folder's address: some hosts redirect the file's to it. */
const address = (file) => new URL(file.replace(/^index\.html$/, ""), SITE).href;
const KEPT = new Set([...FILES, ...COURSE].map(address));
/** The editor and interpreter of *Write Raft*, and the files of the search, are cached on first use. */
const isKeptWhenUsed = (file) => ON_USE.map(address).includes(file);
/** The cache entry with the client IDs in `own`. Browsers stop an idle worker, which discards its variables. */
const OWN_ENTRY = address("offline-clients.json");
/** Pages that were opened from here: what belongs to them comes from here, too. */
const own = restoreOwn().catch(() => new Set());

/**
 * Returns the cached response for a URL. A cache that cannot be read counts as empty.
 * @param {string} url
 */
function readCache(url) {
  return caches.match(url, { cacheName: CACHE }).catch(() => undefined);
}

/**
 * Caches a response if there is room. The page must get its file either way.
 * @param {string} url
 * @param {Response} response
 */
function writeCache(url, response) {
  return caches.open(CACHE).then((cache) => cache.put(url, response)).catch(() => {});
}

/** Returns the stored client IDs, without those of closed pages. */
async function restoreOwn() {
  const stored = (await (await readCache(OWN_ENTRY))?.json()) ?? [];
  const open = await clients.matchAll();
  return new Set(open.map(({ id }) => id).filter((id) => stored.includes(id)));
}

async function fetched(file) {
  // After a rollback, the host would answer that the newer copy of a file without a hash is not modified.
  const response = await fetch(address(file), { cache: HASHED.test(file) ? "no-cache" : "reload" });
  // Some hosts answer with a page of theirs for what they do not have.
  const page = /html/.test(response.headers.get("content-type"));
  if (!response.ok || page !== (file === "index.html")) {
    // A host that does not serve scripts, as IIS by default, still gets an offline copy of the page.
    if (file.endsWith(".raft") && response.status < 500) return null;
    throw new Error(`${file}: HTTP ${response.status}`);
  }
  // Read at once, for the browser has few connections; and made anew it does not say that it was redirected.
  return new Response(await response.blob(), { headers: response.headers });
}

/**
 * Throws unless the files are one whole version. During an upload or behind a CDN, a host has parts of two.
 * @param {string[]} files
 * @param {(Response | null)[]} responses
 */
async function checkComplete(files, responses) {
  const page = (await responses[files.indexOf("index.html")]?.clone().text()) ?? "";
  const unnamed = NAMED.find((file) => !page.includes(file));
  if (unnamed) throw new Error(`index.html does not name ${unnamed}`);
  const scripts = files.filter((file) => file.endsWith(".raft"));
  const missing = files.filter((_, place) => !responses[place]);
  if (missing.length === 0) return;
  const earlier = await Promise.all(scripts.map((file) => caches.match(address(file))));
  if (missing.length < scripts.length || earlier.some(Boolean)) throw new Error(`${missing[0]} is missing`);
}

/** All of it or nothing: half a page would not run. The browser tries again at a later visit. */
async function keep() {
  const files = [...FILES, ...COURSE];
  const responses = await Promise.all(files.map(fetched));
  await checkComplete(files, responses);
  const cache = await caches.open(CACHE);
  await Promise.all(files.map((file, place) => responses[place] && cache.put(address(file), responses[place])));
}

/** What an older version has kept of this site; other sites of the same origin keep their own. */
async function forgetOlder() {
  const older = (name) => name.startsWith(`${NAME} `) && name.endsWith(` ${SITE}`) && name !== CACHE;
  await Promise.all((await caches.keys()).filter(older).map((name) => caches.delete(name)));
}

/** The address under which a file is kept, whatever the page's own asks for; null for any other. */
function kept({ url, method }) {
  const { origin, pathname } = new URL(url);
  const file = (origin + pathname).replace(/\/index\.html$/, "/");
  return method === "GET" && (KEPT.has(file) || isKeptWhenUsed(file)) ? file : null;
}

/** What the host answers, or what is kept if that is nothing, an error of the host's, or takes too long. */
async function answer({ request, clientId, resultingClientId }, file) {
  const found = await readCache(file);
  if (!found) {
    const response = await fetch(request);
    if (response.ok && isKeptWhenUsed(file) && !/html/.test(response.headers.get("content-type"))) await writeCache(file, response.clone());
    return response;
  }
  const ownIds = await own;
  // A page from the offline copy may still ask whether the host has another version.
  if ((HASHED.test(file) && !file.endsWith(".raft")) || (ownIds.has(clientId) && request.cache !== "reload")) return found;
  const late = new Promise((resolve) => { setTimeout(resolve, PATIENCE); });
  const response = await Promise.race([fetch(request).catch(() => {}), late]);
  if (response && response.status < 500) return response;
  if (request.mode === "navigate") await writeCache(OWN_ENTRY, new Response(JSON.stringify([...ownIds.add(resultingClientId)])));
  return found;
}

addEventListener("install", (event) => event.waitUntil(keep()));
// The page of a first visit has what is kept, too.
addEventListener("activate", (event) => event.waitUntil(forgetOlder().then(() => clients.claim())));
addEventListener("fetch", (event) => {
  const file = kept(event.request);
  if (file) event.respondWith(answer(event, file));
});
