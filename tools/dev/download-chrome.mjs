// Downloads a part of Chrome for Testing, and prints the path of its executable.
//
// Usage: node tools/dev/download-chrome.mjs chrome|chromedriver|chrome-headless-shell VERSION FOLDER
//
// A major version, such as 156, selects its latest build.

import { BrowserPlatform, detectBrowserPlatform, install, resolveBuildId } from "@puppeteer/browsers";

/** Makes proxy-agent read the environment as curl does: a proxy speaks HTTP by default, and an exception covers its subdomains. */
function normalizeProxyVariables() {
  for (const [name, value] of Object.entries(process.env)) {
    if (!value) continue;
    if (/^(https?|all)_proxy$/i.test(name) && !value.includes("://")) process.env[name] = `http://${value}`;
    if (/^no_proxy$/i.test(name)) process.env[name] = value.replace(/(?<=^|[\s,])\w[^\s,]*/g, "$&,.$&");
  }
}

normalizeProxyVariables();
const [part, version, cacheDir] = process.argv.slice(2);
const browser = /** @type {import("@puppeteer/browsers").Browser} */ (part);
const baseUrl = process.env.RAFTGLASS_CHROME_MIRROR || undefined;
try {
  const buildId = await resolveBuildId(browser, detectBrowserPlatform() ?? BrowserPlatform.LINUX, version);
  const { executablePath } = await install({ browser, buildId, cacheDir, baseUrl, downloadProgressCallback: "default" });
  console.log(executablePath);
} catch (error) {
  console.error(error instanceof Error ? error.message.replace(/\s*\n\s*(- )?/g, " ") : error);
  process.exitCode = 1;
}
