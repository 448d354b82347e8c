// At each step of each lesson, the table shows what the text names, and its labels do not touch.

import assert from "node:assert/strict";
import { test } from "node:test";
import { builtInNames } from "../harness/built-in.mjs";
import { fontsAreThere, withTestFonts } from "../harness/fonts.mjs";
import { browserFrames } from "../harness/frames.mjs";
import { openCluster } from "../harness/open.mjs";
import { Student } from "../harness/student.mjs";

const SIZES = [{ width: 390, height: 664 }, { width: 1440, height: 900 }];
const SMALL_PHONE = { width: 360, height: 560 };

/** Runs in the page. Every entry must be in view with its term, and with its command if the text names that. */
function inspectTable() {
  const scroller = document.querySelector(".log-scroller");
  if (!scroller?.checkVisibility()) return { faults: [] };
  const faults = [];
  const box = (element) => element.getBoundingClientRect();
  const labels = [...document.querySelectorAll(scroller.closest(".board") ? ".backdrop .middle" : ".log-indexes > text")];
  for (const [index, label] of labels.entries()) {
    if (index > 0 && box(label).left - box(labels[index - 1]).right < 3) faults.push(`the index ${label.textContent} touches another`);
  }
  const numbers = labels.map((label) => label.textContent.match(/\d+/)[0]);
  for (const { dataset } of scroller.querySelectorAll(".log-row .entry")) {
    if (!numbers.includes(dataset.index)) faults.push(`the index ${dataset.index} has no label`);
  }
  if (scroller.scrollWidth > scroller.clientWidth + 1) faults.push("some entries are out of view");
  const text = document.querySelector(".lesson-says").innerText;
  const words = text.split(/[^\w'’]+/);
  for (const row of scroller.querySelectorAll(".log-row")) {
    let shownTerm;
    const kinds = new Set();
    for (const entry of row.querySelectorAll(".entry")) {
      const [, term, command] = entry.querySelector("title").textContent.match(/term (\d+)\W+([^(,]*[^(, ])/);
      const label = entry.querySelector(".entry-command")?.textContent;
      // A term is written once for consecutive entries, unless it is all that they show.
      shownTerm = entry.querySelector(".entry-term")?.textContent.match(/\d+/)[0] ?? (label && shownTerm);
      kinds.add(Boolean(label));
      if (shownTerm !== term) faults.push(`${entry.id} does not show its term`);
      const isNamed = command === "a" ? /entry a\b/i.test(text) : command.length > 1 || words.includes(command);
      const isWhole = command.length === 1 ? label === command : /^(\w[=+?]\d*|no-op|skip\w*)$/.test(label ?? "");
      if (isNamed && !isWhole) faults.push(`${entry.id} shows “${label}” for “${command}”`);
    }
    if (kinds.size > 1) faults.push(`${row.dataset.log} mixes terms and commands`);
  }
  const second = scroller.querySelector('.entry[data-index="2"]');
  return { faults, column: second?.transform.baseVal[0].matrix.e };
}

for (const lesson of builtInNames("lessons")) {
  test(lesson, async (t) => {
    const { page } = await openCluster(t, { query: `?lesson=${lesson}&speed=10`, respondInstead: withTestFonts });
    await fontsAreThere(page);
    const sizes = lesson === "figure-7" ? [SMALL_PHONE, ...SIZES] : SIZES;
    const faults = new Set();
    const columns = new Map();
    let steps = 0;
    const onCard = async () => {
      steps += 1;
      for (const size of sizes) {
        await page.setViewportSize(size);
        await browserFrames(page, 3);
        const found = await page.evaluate(inspectTable);
        const before = columns.get(size) ?? found.column;
        if (found.column && found.column !== before) found.faults.push(`the columns move from ${before} to ${found.column}`);
        columns.set(size, before);
        for (const fault of found.faults) faults.add(`${size.width}: ${fault}`);
      }
    };
    await new Student(page, { onCard }).finishTask();
    assert.ok(steps > 2);
    assert.deepEqual([...faults], []);
  });
}
