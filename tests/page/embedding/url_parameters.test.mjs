// The effect of each URL parameter.

import { describe, test } from "node:test";
import { openCluster } from "../harness/open.mjs";
import { outcomesIn } from "../harness/outcomes.mjs";
import { PATIENCE, still } from "../../released/harness/visit.mjs";

const { assertHeld, text } = outcomesIn(new URL("interface/", import.meta.url));

/** How the page looks. Runs in the page. */
function looks() {
  const KNOWN = ["details", "events", "clients", "network", "script", "promises", "logs", "diagram"];
  const there = (selector) => [...document.querySelectorAll(selector)].some((element) => element.checkVisibility({ visibilityProperty: true }));
  const parts = { head: ".head", narration: ".narration", timeline: ".strip", controls: ".transport", command: ".command", presenter: ".presenter" };
  const width = document.querySelector(".side")?.getBoundingClientRect().width;
  return {
    speed: Number(document.querySelector("[data-speed]")?.dataset.speed),
    language: document.documentElement.lang,
    colours: getComputedStyle(document.documentElement).colorScheme,
    panels: [".side", ".bottom"].map((dock) => [...document.querySelectorAll(`${dock} [data-panel]`)].map(({ dataset }) => dataset.panel).filter((panel) => KNOWN.includes(panel)).join(" ")),
    inFront: [...document.querySelectorAll(".dock")].map(({ className }) => className.match(/shows-\w+/)?.[0] ?? "nothing"),
    ...(location.search.includes(":") ? { sideWidth: Math.round(width) } : {}),
    parts: Object.keys(parts).filter((name) => there(parts[name])),
    notices: document.querySelectorAll(".notices [role=alert], .notices li").length,
  };
}

/** The names of the runs that the browser keeps; one that is drawn at random is like any other. Runs in the page. */
function kept() {
  const names = (area) => Object.keys(area).map((key) => key.match(/^raftglass\/1\/([^/]+)\//)?.[1]).filter(Boolean);
  const told = (area) => [...new Set(names(area).map((name) => name.replace(/^run-\w{16}$/, "a new one")))];
  return { local: told(localStorage), session: told(sessionStorage) };
}

const queries = JSON.parse(await text("address/cases.json"));
const lesson = { headers: { "content-type": "text/plain" }, body: await text("address/lesson.raft") };

describe("the address", { concurrency: 2 }, () => {
  for (const [name, query] of Object.entries(queries)) {
    test(name, async (t) => {
      const respondInstead = (file) => file === "lesson.raft" && lesson;
      const { page, cluster } = await openCluster(t, { query, respondInstead, context: { colorScheme: "light" } });
      const plays = /autoplay$|paused=0/.test(query);
      const playing = plays && (await cluster.until((view) => view.playing, "a page that plays", PATIENCE));
      const shown = plays ? { playing: true, servers: playing.servers.length } : await still(cluster);
      await assertHeld(`address/${name}`, { shown, ...(await page.evaluate(looks)), kept: await page.evaluate(kept) });
    });
  }
});
