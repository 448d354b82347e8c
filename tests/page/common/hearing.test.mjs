// The page as it is heard and worked without a mouse: what is said aloud, what the accessibility tree says beside what is
// drawn, and the ways of the keyboard through logs and links.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { leaderOf } from "../harness/cluster.mjs";
import { STEP_MS, advance, advanceUntil, passing } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { PATIENCE, soon, until } from "../harness/soon.mjs";

/** How long something said is the last at least, in milliseconds (crates/view/src/stage/announcements.rs). */
const EVERY = 4_000;

/** Runs in the page: notes what each live region says, and when. */
function listen() {
  globalThis.heard = [];
  const last = new Map();
  const regions = "[aria-live]:not([aria-live=off]), [role=status], [role=alert], [role=log], output:not([aria-hidden])";
  const note = () => {
    for (const region of document.querySelectorAll(regions)) {
      const said = region.innerText.trim();
      if (said && last.get(region) !== said) {
        const kind = region.getAttribute("role") === "alert" ? "assertive" : "polite";
        globalThis.heard.push({ said, kind, at: performance.now() });
      }
      last.set(region, said);
    }
  };
  note();
  globalThis.heard = [];
  new MutationObserver(note).observe(document.body, { subtree: true, childList: true, characterData: true });
}

const heard = (page) => page.evaluate(() => globalThis.heard);

test("at ten times real time all that matters is said, and no faster than it can be heard", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?seed=301&speed=10" });
  await cluster.leader();
  await page.locator(".tl-strip").waitFor();
  await page.evaluate(listen);
  const begun = await page.evaluate(() => globalThis.frameClock.now());
  for (let crashes = 0; crashes < 4; crashes += 1) {
    await cluster.play();
    const { id, term } = await cluster.leader();
    await page.keyboard.press(id.slice(1));
    await page.keyboard.press("c");
    await cluster.until((view) => leaderOf(view)?.term > term, "another leader");
    await page.keyboard.press("c");
    await advance(page, 20 * STEP_MS);
  }
  const { term } = await cluster.leader();
  const telling = async () => (await heard(page)).filter(({ said }) => !/^(S\d|Send|Nothing)/.test(said) || said.includes("leader"));
  const wanted = [new RegExp(`leader of term ${term}\\.`), /Stopped: /, /Restarted: /, /Committed up to index \d+\./];
  const isAll = (said) => {
    const words = said.map((one) => one.said).join(" ");
    // Each of the elections is in one of the sentences.
    const elections = [...words.matchAll(/After (\d+) elections S\d|(S\d) is the leader/g)].reduce((sum, [, count]) => sum + Number(count ?? 1), 0);
    return elections >= 4 && wanted.every((sentence) => sentence.test(words));
  };
  const said = await until(telling, isAll, "everything to be said", PATIENCE, passing(page));
  const lasted = await page.evaluate(() => globalThis.frameClock.now()) - begun;
  assert.ok(said.length >= 2 && said.length <= Math.ceil(lasted / EVERY) + 1, `${said.length} in ${lasted} ms: ${JSON.stringify(said)}`);

  // Step by step each thing is said at once.
  await cluster.stop();
  const before = (await heard(page)).length;
  await cluster.act("S1", "Disconnect S1");
  await page.waitForFunction((before) => globalThis.heard.slice(before).some(({ said }) => /S1.*cut off|cut off.*S1|disconnect/i.test(said)), before);
});

test("a broken promise is said at once, before all else", async (t) => {
  const { page } = await openCluster(t, { query: "?seed=302&panels=details,script*;logs" });
  await page.locator(".tl-strip").waitFor();
  await page.locator(".views").getByRole("button", { name: "Script", exact: true }).click();
  await page.evaluate(listen);
  await page.getByRole("textbox", { name: "Script" }).fill(`raftglass noop=off election-timeout=60..60s commit-only-current-term=off
disk S1 holds term 3 log 1:a 2:b
disk S2 holds term 3
cut S1 S5
elect S1
wait until S1 commit 2`);
  await page.locator(".editor").getByRole("button", { name: "Run", exact: true }).click();
  await advanceUntil(page.getByRole("alert").filter({ hasText: "§5.4.2" }));
  const alerts = (await heard(page)).filter(({ kind }) => kind === "assertive");
  assert.ok(alerts.some(({ said }) => /stopped|commit/i.test(said)), JSON.stringify(await heard(page)));
  assert.deepEqual(await violations(page), []);
});

test("the accessibility tree says what the picture says", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?seed=5&paused" });
  await cluster.stepUntil(({ messages }) => messages.length >= 5);
  const stage = page.locator("section.stage");
  const view = await cluster.view();
  const tree = await stage.ariaSnapshot();
  for (const server of view.servers) {
    const name = `${server.id}: ${server.role}, term ${server.term}, commit index ${server.commitIndex}`;
    const vote = await page.locator(".log-name", { has: cluster.button(`Disk of ${server.id}`) }).locator(".disk-vote").innerText();
    const dots = await page.locator(".server", { has: page.locator(`[data-server="${server.id}"]`) }).locator(".vote-dot.got").count();
    const beside = { follower: vote === "–" ? [] : [`vote: ${vote}`], candidate: [dots ? `${dots}/3 votes` : "saving vote"] }[server.role] ?? [];
    assert.ok(tree.includes(`button "${[name, ...beside].join(", ")}"`), `${name} and ${beside} are not in\n${tree}`);
  }
  const flying = [...tree.matchAll(/- listitem:?\s*\n\s*- '?button "([^"]*)"/g)].map(([, name]) => name);
  assert.equal(flying.length, view.messages.length, tree);
  for (const { from, to } of view.messages) {
    assert.ok(flying.some((name) => name.includes(from) && name.includes(to)), `${from} to ${to} is not among ${flying}`);
  }
  assert.equal([...tree.matchAll(/button "Link /g)].length, 10, tree);

  // A partition is a line in the picture, and words in the tree.
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Question or command" }).fill("partition S1 S2 | S3 S4 S5");
  await page.keyboard.press("Enter");
  await page.locator(".boundary").first().waitFor({ state: "attached" });
  await page.keyboard.press("Escape");
  const parted = await stage.ariaSnapshot();
  assert.match(parted, /The network is partitioned: S1 S2 \| S3 S4 S5\. S3, S4 and S5 are a majority of 5/);
  assert.match(parted, /Link S1 – S3\. S1 → S3: (cut|its end)/);

  // The logs: each entry with its index, term, command and how safe it is.
  const rows = await page.locator(".log-scroller").ariaSnapshot();
  const leader = leaderOf(view);
  assert.match(rows, new RegExp(`group "${leader.id}: 1 entry, commitIndex ${leader.commitIndex}, newest no-op"`));
  assert.match(rows, /option "[^"]*1[^"]*term 1[^"]*no-op[^"]*"/);
});

test("logs and links are walked with the keyboard alone", async (t) => {
  const { page, cluster } = await openCluster(t, { query: "?seed=7&speed=1" });
  for (const command of ["set a 1", "set b 2", "set c 3"]) await cluster.commit(command);
  await cluster.stop();
  const active = () => page.evaluate(() => document.getElementById(document.activeElement.getAttribute("aria-activedescendant"))?.querySelector("title").textContent);
  const logs = page.getByRole("listbox", { name: /^Entries of all logs/ });
  await logs.focus();
  await page.keyboard.press("ArrowRight");
  await soon(active, /set c 3/);
  await page.keyboard.press("ArrowLeft");
  await soon(active, /set b 2/);
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Home");
  await soon(active, /no-op/);
  assert.equal(await page.locator('.log-row[data-log="S2"] [aria-selected=true]').getAttribute("data-index"), "1");
  // What is looked at so is marked on all logs, as under a pointer.
  assert.equal(await page.locator(".log-row .holds").count(), 4);
  assert.deepEqual(await violations(page, ".logs"), []);
  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  await page.getByRole("region", { name: "Selection" }).getByRole("heading", { name: "Entry 4" }).waitFor();
  await page.keyboard.press("Escape");
  // Elsewhere nothing is looked at any more.
  await page.keyboard.press("Tab");
  await page.waitForFunction(() => !document.querySelector(".log-row .holds"));

  // Links: one stop of the tab key, arrows between them.
  const focused = () => page.evaluate(() => document.activeElement.getAttribute("aria-label"));
  await page.locator(".log-name button").first().focus();
  const stops = [];
  for (let presses = 0; presses < 12; presses += 1) {
    await page.keyboard.press("Shift+Tab");
    stops.push(await focused());
  }
  assert.equal(stops.filter((name) => name?.startsWith("Link ")).length, 1, stops.join("\n"));
  assert.equal(stops.filter((name) => /^S\d: /.test(name ?? "")).length, 5, stops.join("\n"));
  await page.getByRole("button", { name: /^Link S1 – S2/ }).focus();
  await page.keyboard.press("ArrowRight");
  await soon(focused, /^Link (?!S1 – S2)/);
  await page.keyboard.press("End");
  await soon(focused, /^Link S4 – S5/);
  await page.keyboard.press("Enter");
  await page.getByRole("region", { name: "Selection" }).getByRole("heading", { name: /S4.*S5/ }).waitFor();
  assert.equal(await page.locator('[data-link="S4-S5"] .link-hit').getAttribute("aria-pressed"), "true");
  assert.deepEqual(await violations(page, ".stage"), []);
});
