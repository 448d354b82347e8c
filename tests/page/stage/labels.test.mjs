// Random moments with faults: no label covers anything, and none is left out. RAFTGLASS_MOMENTS sets their number.

import assert from "node:assert/strict";
import { test } from "node:test";
import { fontsAreThere, withTestFonts } from "../harness/fonts.mjs";
import { advance } from "../harness/frames.mjs";
import { layoutFaults } from "../harness/layout.mjs";
import { after } from "../harness/scenes.mjs";
import { openStage } from "../harness/stage.mjs";

const MOMENTS = Number(process.env.RAFTGLASS_MOMENTS ?? 12);
const FAULTS = ["pause S#", "disconnect S#", "freeze S#", "disk S# slow 30..60ms", "disk S# fill", "crash S#"];

function randomNumbers(seed) {
  let state = seed;
  return (count) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return (state >>> 16) % count;
  };
}

/** Counts the clients in the picture and in its description for screen readers, and finds the parts of a reason. */
function shown() {
  const all = (selector) => [...document.querySelectorAll(`main ${selector}`)];
  const more = (texts) => Number(texts.map((text) => /^(?:\+|另有 ?)(\d+)/.exec(text.textContent)?.[1]).find(Boolean) ?? 0);
  const described = all(".stage .unseen li");
  return {
    waiting: described.filter((line) => /^(c\d|Client|客户端).*(waiting|等待)/.test(line.textContent)).length + more(described),
    drawn: all(".sender.waiting").length + more(all(".more-clients text")),
    cards: all(".sender").length,
    tokens: all(".client-token").length,
    hasMarks: all(".operands .operand").length > 0,
    hasWords: all(".reason-words b").some((title) => title.checkVisibility() && title.innerText.length > 4),
  };
}

for (const servers of [3, 5, 9]) {
  for (const [width, height] of [[1440, 900], [800, 580], [390, 844], [390, 664]]) {
    for (const lang of ["en", "zh-Hans"]) {
      test(`${servers} servers at ${width}×${height} in ${lang}`, async (t) => {
        const random = randomNumbers(servers * width + lang.length);
        const faults = Array.from({ length: (servers - 1) / 2 }, (_, number) => FAULTS[random(FAULTS.length)].replace("#", 2 * number + 2));
        const commands = Array.from({ length: random(12) }, (_, number) => `propose S1 "set x ${number * 13}"`);
        const script = [`raftglass servers=${servers} seed=${random(1000)}`, "elect S1", ...commands, "wait 100ms", ...faults, 'propose S1 "incr x"'].join("\n");
        const { page } = await openStage(t, `${after(script)}&lang=${lang}&speed=1/10`, { viewport: { width, height } }, { respondInstead: withTestFonts });
        await fontsAreThere(page);
        await page.locator(".transport .play").click();
        const [found, seen] = [[], { clients: 0, reasons: 0 }];
        for (let moment = 0; moment < MOMENTS; moment += 1) {
          // Send, Read, Crash, Restart, and Partition or Heal. Some moments have no action.
          const button = moment === 0 ? 0 : [0, 0, 0, 1, 2, 3, 4][random(10)];
          await page.evaluate((number) => document.querySelectorAll(".action-bar button")[number]?.click(), button);
          await advance(page, moment === 0 ? 50 : 100 + random(900), 50);
          found.push(...(await layoutFaults(page)).map((fault) => `${moment}: ${fault}`));
          const now = await page.evaluate(shown);
          assert.deepEqual([now.drawn, now.tokens], [now.waiting, now.cards], `clients at moment ${moment}`);
          assert.ok(now.hasWords || !now.hasMarks, `a reason has no words at moment ${moment}`);
          seen.clients += now.waiting > 0;
          seen.reasons += now.hasWords;
        }
        assert.deepEqual(found, []);
        assert.ok(seen.clients > 0 && seen.reasons > 0, JSON.stringify(seen));
      });
    }
  }
}
