// Use, reload, use, clear, use, reload: the page and the article's saved figure.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Cluster } from "../page/harness/cluster.mjs";
import { serve } from "../page/harness/server.mjs";
import { soon } from "../page/harness/soon.mjs";
import { openBrowser } from "./driver.mjs";

test("a cleared storage", async (t) => {
  const server = await serve({ policy: { "frame-src": "'self'" } });
  t.after(() => server.close());
  const { page } = await openBrowser(t);
  const clear = () => page.evaluate(() => localStorage.clear());

  await t.test("the page continues unsaved, and then starts cleanly", async () => {
    const cluster = new Cluster(page);
    const shows = (text) => soon(() => page.evaluate(() => document.body.textContent), new RegExp(text));
    const write = async (value) => {
      await cluster.leader();
      await page.until(() => document.querySelector(".tl-strip") !== null);
      await page.evaluate(() => { document.getElementById("command").value = ""; });
      await page.click("#command");
      await page.press(`set x ${value}`);
      await page.press("enter");
      await shows(`x = ${value}`);
    };
    await page.goto(`${server.url}?servers=3&seed=5&speed=1`);
    await write(1);
    await page.reload();
    await shows("x = 1");
    await write(2);
    await clear();
    await shows("were erased");
    await write(3);
    await page.reload();
    await cluster.leader();
    assert.doesNotMatch(await page.evaluate(() => document.body.textContent), /x = \d|were erased/);
  });

  await t.test("the article's figure starts its script, and stores a word again", async () => {
    const shows = (text) => page.until((text) => {
      const figure = document.getElementById("your-word");
      figure.scrollIntoView();
      return figure.shadowRoot?.querySelector("iframe")?.contentDocument?.body?.textContent.includes(text);
    }, text);
    const store = async (word) => {
      await page.evaluate((word) => {
        document.getElementById("typed").value = word;
        document.getElementById("word").requestSubmit();
      }, word);
      await page.until(() => document.querySelector("#word output").value.startsWith("Your word is stored"));
      await shows(word);
    };
    await page.goto(`${server.url}learn/raft/index.html`);
    await store("plum");
    await page.reload();
    await shows("plum");
    await store("pear");
    await clear();
    await shows("were erased");
    await store("lime");
    await page.reload();
    await shows("lime");
    await clear();
    await page.reload();
    await shows("hello");
    // A circle leaves out the spaces, or the key, if the font is wide.
    const values = () => page.evaluate(() => {
      const frame = document.getElementById("your-word").shadowRoot.querySelector("iframe").contentDocument;
      return [...frame.querySelectorAll(".stored")].map((value) => value.textContent.replace(/^x ?= ?/, ""));
    });
    await soon(values, ["hello", "hello", "hello"]);
  });
});
