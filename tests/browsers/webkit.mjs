// Starts WebKitGTK, which needs a display: `./dev test in-webkit` provides one.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Builder } from "selenium-webdriver";
import { findFreePort } from "selenium-webdriver/net/portprober.js";
import { DriverService } from "selenium-webdriver/remote/index.js";

/** Without this, the browser's toolbar keeps its window wider than a phone. */
const NARROW_TOOLBAR = "button, entry { min-width: 0; padding-left: 0; padding-right: 0; }";

/** Returns a driver for a browser with an empty profile, which ends with the test. */
export async function startWebKit(t, pageLoadStrategy) {
  const settings = mkdtempSync(join(tmpdir(), "raftglass-webkit-"));
  for (const toolkit of ["gtk-3.0", "gtk-4.0"]) {
    mkdirSync(join(settings, toolkit));
    writeFileSync(join(settings, toolkit, "gtk.css"), NARROW_TOOLBAR);
  }
  const port = await findFreePort("127.0.0.1");
  const env = { ...process.env, XDG_CONFIG_HOME: settings, GDK_BACKEND: "x11", LC_ALL: "C.UTF-8", LANGUAGE: "en" };
  // A virtual display only emulates a GPU, on which a figure gets two frames per second.
  env.WEBKIT_DISABLE_COMPOSITING_MODE = "1";
  const service = new DriverService("WebKitWebDriver", { hostname: "127.0.0.1", port, args: [`--port=${port}`], env });
  const driver = new Builder().usingServer(await service.start()).withCapabilities({ browserName: "MiniBrowser", pageLoadStrategy }).build();
  t.after(async () => {
    await driver.quit().finally(() => service.kill());
    rmSync(settings, { recursive: true });
  });
  return driver;
}
