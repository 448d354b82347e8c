// The command field after a line was entered: its text, and the status line below it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { advanceUntil, passing } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { soon } from "../harness/soon.mjs";
import { SIZES } from "../harness/layout.mjs";

test("after a script line, Send a command sends the example instead of repeating the line", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?servers=5&seed=11&at=600&speed=1" });
  const field = page.locator("#command");
  const isCrashed = async () => (await page.locator('[data-server="S4"]').getAttribute("data-role")) === "stopped";
  await cluster.leader();
  await cluster.send("crash S9");
  await advanceUntil(page.getByText("There is no S9").first());
  assert.equal(await field.inputValue(), "crash S9");
  await cluster.send("crash S4");
  await soon(isCrashed, true, passing(page));
  assert.equal(await field.inputValue(), "");
  await cluster.button("Restart S4").click();
  await soon(isCrashed, false, passing(page));
  await cluster.button("Send a command").click();
  await cluster.answered(/^set .*committed/);
  assert.equal(await isCrashed(), false);
  // A client's command can be repeated, and a typo corrected.
  for (const [line, answer] of Object.entries({ "incr y": /^incr y: 1/, "crsh S4": /crsh/ })) {
    await cluster.send(line);
    await cluster.answered(answer);
    assert.equal(await field.inputValue(), line);
  }
});

test("a phone hides the status line while a client's card shows the same, but not from screen readers", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?servers=5&seed=11&at=600&speed=0.1", context: { viewport: SIZES[0] } });
  const isShown = () => page.locator("output[for=command]").evaluate((line) => line.clientWidth > 1);
  await cluster.leader();
  await cluster.send("set x 5");
  await advanceUntil(page.locator(".sender.done"));
  assert.equal(await isShown(), false);
  assert.match(await page.getByRole("status").filter({ hasText: "set x 5" }).first().innerText(), /^set x 5/);
  await page.setViewportSize({ width: 1440, height: 900 });
  assert.equal(await isShown(), true);
  await page.setViewportSize(SIZES[0]);
  await advanceUntil(page.locator(".sender"), { state: "detached" });
  await soon(isShown, true);
  await cluster.send("set x 6");
  await advanceUntil(page.locator(".sender"));
  await cluster.send("set x");
  await page.locator(".answer.failed").waitFor();
  assert.equal(await isShown(), true);
});
