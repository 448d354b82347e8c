// Firefox, or WebKit if RAFTGLASS_BROWSER is `webkit`, driven by WebDriver,
// with as much of a page of Playwright's as the harness of the page's tests asks for.

import { Builder, Key } from "selenium-webdriver";
import firefox from "selenium-webdriver/firefox.js";
import { PATIENCE } from "../page/harness/soon.mjs";
import { startWebKit } from "./webkit.mjs";

async function startFirefox(t, pageLoadStrategy) {
  const options = new firefox.Options().addArguments("-headless").setPreference("intl.accept_languages", "en-US");
  options.setPageLoadStrategy(pageLoadStrategy);
  if (process.env.FIREFOX) options.setBinary(process.env.FIREFOX);
  const service = new firefox.ServiceBuilder(process.env.GECKODRIVER || "geckodriver");
  const driver = await new Builder().forBrowser("firefox").setFirefoxOptions(options).setFirefoxService(service).build();
  t.after(() => driver.quit());
  return driver;
}

/** Starts the browser for the duration of a test, and returns `{ driver, page }`. */
export async function openBrowser(t, pageLoadStrategy = "normal") {
  const start = process.env.RAFTGLASS_BROWSER === "webkit" ? startWebKit : startFirefox;
  const driver = await start(t, pageLoadStrategy);
  await driver.manage().window().setRect({ width: 1300, height: 900 });
  /** WebKit's driver may return from a navigation before the new page has run its scripts. */
  const load = async (navigate) => {
    await page.evaluate(() => { window.isOldPage = true; });
    await navigate();
    await page.until(() => !window.isOldPage && document.readyState === "complete");
  };
  const page = {
    goto: (url) => load(() => driver.get(url)),
    reload: () => load(() => driver.navigate().refresh()),
    evaluate: (read, ...given) => driver.executeScript(read, ...given),
    /** Presses keys where the focus is, or the one of that name. */
    press: (keys) => driver.actions().sendKeys(Key[keys.toUpperCase()] ?? keys).perform(),
    click: async (selector) => (await driver.findElement({ css: selector })).click(),
    /** Waits until `holds` is so in the page, and returns what it gives. */
    until: (holds, ...given) => driver.wait(() => driver.executeScript(holds, ...given), PATIENCE, `${holds} ${given}`),
    /** Resizes the window so that its viewport has this size, as far as the browser allows. */
    async resize(width, height) {
      const outer = await driver.manage().window().getRect();
      const inner = await page.evaluate(() => ({ width: innerWidth, height: innerHeight }));
      await driver.manage().window().setRect({ width: width + outer.width - inner.width, height: height + outer.height - inner.height });
    },
  };
  return { driver, page };
}

/** Runs in the page: notes what it complains about from now on, in its document, for scripts have globals of their own. */
export function listen() {
  const { dataset } = document.documentElement;
  dataset.troubles = "";
  const note = (what) => { dataset.troubles += `${what}\n`; };
  window.addEventListener("error", (event) => note(event.message));
  window.addEventListener("unhandledrejection", (event) => note(event.reason));
  document.addEventListener("securitypolicyviolation", (event) => note(`${event.violatedDirective} ${event.blockedURI}`));
}

/** Runs in the page: what it has complained about since. */
export function troubles() {
  return document.documentElement.dataset.troubles;
}
