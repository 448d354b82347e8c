// Links to a custom lesson, figure or challenge, and the runs of their readers, as release 0.11.0 wrote them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Cluster } from "../page/harness/cluster.mjs";
import { openPage } from "../page/harness/open.mjs";
import { card, press, shows } from "../page/harness/tasks.mjs";
import { text } from "./harness/outcome.mjs";
import { openStored } from "./harness/stored.mjs";

const { lesson, figure, challenge, textless } = JSON.parse(await text("task_links.json"));

const openLink = (t, link) => openPage(t, { query: `?speed=10${link}` });
const reopen = (t, { local, query, run }) => openStored(t, local, query, run);
const showsDigest = (page, digest) => new Cluster(page).until((view) => view.digest === digest, `the digest ${digest}`);

test("a link to a lesson opens its question, and gives the result code of the sender's file", async (t) => {
  const { page } = await openLink(t, lesson.link);
  await shows(page, "Two are down");
  await press(page, "No");
  await shows(page, "Result code");
  assert.equal(await card(page).getByLabel("Result code").inputValue(), lesson.code);
  await showsDigest(page, lesson.digest);
});

for (const [name, link] of [["answered", "the lesson"], ["adopted", "a run of the lesson"]]) {
  test(`the reader of a link to ${link} keeps their answer`, async (t) => {
    const { page } = await reopen(t, lesson[name]);
    await shows(page, "Three of five servers run.");
    await shows(page, "0 of 1 question");
    await showsDigest(page, lesson.digest);
  });
}

test("a link to a figure opens its first step", async (t) => {
  const { page } = await openLink(t, figure.link);
  await shows(page, "换届");
  await shows(page, "S1 leads.");
  await press(page, "Next");
  await shows(page, "S1 is down.");
  await showsDigest(page, figure.digest);
});

for (const [name, open] of [["a link", (t) => openLink(t, figure.stepLink)], ["a stored run", (t) => reopen(t, figure.left)]]) {
  test(`${name} at a figure's second step continues there`, async (t) => {
    const { page } = await open(t);
    await shows(page, "S1 is down.");
    await showsDigest(page, figure.digest);
    await press(page, /^(Next|Continue)$/);
    await shows(page, "S2 has taken over.");
  });
}

test("a link to a challenge has its goal, hint and solution", async (t) => {
  const { page } = await openLink(t, challenge.link);
  await shows(page, "S3 leads");
  await showsDigest(page, challenge.digest);
  await press(page, /hint/i);
  await shows(page, "Let its timer expire.");
  await card(page).getByRole("button", { name: "Watch the solution" }).waitFor();
});

test("a link to the run of a figure without texts keeps its `hide ring`", async (t) => {
  const { page } = await openLink(t, textless.link);
  await showsDigest(page, textless.digest);
  await page.locator(".page.without-ring").waitFor();
});
