// The layout check finds each kind of fault in a small page, and accepts what is intended.

import assert from "node:assert/strict";
import { test } from "node:test";
import { layoutFaults } from "../harness/layout.mjs";
import { browser } from "../harness/open.mjs";
import { takePage } from "../harness/pages.mjs";

const at = (left, top, more = "") => `style="position: absolute; left: ${left}px; top: ${top}px; ${more}"`;
const NARROW = "width: 20px; white-space: nowrap; overflow: hidden";
const LOW = 'style="height: 20px; overflow: auto"';
const picture = (shapes, name = "stage") => `<div class="${name}"><svg width="300" height="100">${shapes}<text x="40" y="55">label</text></svg></div>`;
const CIRCLE = 'cx="50" cy="50" r="20"';
const SQUARE = 'x="30" y="30" width="40" height="40"';

const CASES = {
  "two texts": [`<b ${at(0, 0)}>one</b><b ${at(4, 4)}>two</b>`, "“two” overlaps “one”"],
  "two controls": [`<input aria-label="one" ${at(0, 0)}><input aria-label="two" ${at(4, 4)}>`, "the input “two” overlaps the input “one”"],
  "a box on an answer": [`<b>answer</b><div class="prompt" ${at(0, 0, "width: 99px; height: 40px; background: red")}></div>`, "“answer” overlaps div.prompt"],
  "an ellipsis that is not listed": [`<h1 style="${NARROW}; text-overflow: ellipsis">Raftglass</h1>`, "“Raftglass” is cut off by h1"],
  "a box that scrolls and is not listed": [`<div ${LOW}><br><br>notice</div>`, "“notice” is cut off by div"],
  "a narrow field": ['<input style="width: 20px" value="set x 42">', "“set x 42” is cut off by its field"],
  "a narrow button": ['<button style="width: 20px; overflow: visible">Partition</button>', "“Partition” sticks out of button"],
  "a narrow timeline": ['<div class="tl-strip" style="width: 14px; height: 44px"></div>', "the timeline is only 14 px wide"],
  "a text above the page": [`<b ${at(0, -40)}>lost</b>`, "“lost” is outside the page"],
  "a text below a page that cannot scroll": [`<style>html { overflow: hidden }</style><b ${at(0, 900)}>lost</b>`, "“lost” is outside the page"],
  "a wide page": ['<div style="width: 900px; height: 9px"></div>', "the page scrolls sideways"],
  "a label on a server": [picture(`<g class="server"><circle class="disc" ${CIRCLE} /></g>`), "“label” overlaps a server"],
  "a label on a cell": [picture(`<g class="log-row"><g class="entry"><rect ${SQUARE} /></g></g>`), "“label” overlaps a cell"],
  "a badge on a label": [picture(`<g class="fault-badge"><circle ${CIRCLE} /></g>`), "“label” overlaps a badge"],
  "a line across a label": [picture('<path class="operand-line" d="M50 0V99" />', "logs log-window"), "“label” overlaps a line"],
  "a message on a label of the log view": [
    `<div class="stage">${picture(`<g class="flights"><rect class="outline" ${SQUARE} /></g>`, "board")}</div>`, "“label” overlaps a message",
  ],
  "a message over the ring": [picture(`<g class="flights"><rect class="outline" ${SQUARE} /></g>`)],
  "a text that the page scrolls to": [`<b ${at(0, 900)}>far</b>`],
  "a listed ellipsis": [`<p class="disk-fault" style="${NARROW}; text-overflow: ellipsis">slow disk</p>`],
  "a listed box that scrolls": [`<div class="stage-card" ${LOW}><br><br>action</div><b>below</b><br><b>it</b>`],
  "a text for screen readers": [`<b ${at(0, 0)}>one</b><b ${at(0, 0, "clip-path: inset(50%)")}>two</b>`],
};

for (const [name, [body, ...expected]] of Object.entries(CASES)) {
  test(`${name} is ${expected.length ? "a fault" : "accepted"}`, async (t) => {
    const { page, leave } = await takePage(await browser(), { viewport: { width: 400, height: 300 } });
    t.after(leave);
    await page.goto(`data:text/html,${encodeURIComponent(`<!doctype html><div id="app">${body}</div>`)}`);
    assert.deepEqual(await layoutFaults(page), expected);
  });
}
