// `raftglass.html` from a file: URL, and a lesson that a teacher hands out with it.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { basename } from "node:path";
import { test } from "node:test";
import { Cluster, allCommitted } from "../harness/cluster.mjs";
import { dropFile } from "../harness/drop.mjs";
import { STEP_MS, advance } from "../harness/frames.mjs";
import { raftglass } from "../harness/native.mjs";
import { openShare } from "../harness/share.mjs";
import { SINGLE_FILE, offlineProfile, savePage } from "../harness/single-file.mjs";
import { soon } from "../harness/soon.mjs";
import { card, press, reload, shows } from "../harness/tasks.mjs";

const MARKUP = `</script><script>document.title = 'ran'</script><!-- {archive} $& 日志`;
const LESSON = `// A follower crashes ${MARKUP}
raftglass servers=3 noop=off election-timeout=60..60s heartbeat=60s
elect S1
wait 30ms
> ${MARKUP}
? Will S1 commit a command?
answer "No" when S1 commit 0
answer "Yes" when S1 commit 1
propose S1 "set x 5"
wait 40ms
> A majority is enough.
`;

test("the file takes URL parameters, and a reload restarts its servers from their disks", async (t) => {
  const page = await (await offlineProfile(t))(SINGLE_FILE, "?servers=3&seed=5&speed=10");
  const cluster = new Cluster(page);
  await cluster.commit("set x 5");
  await reload(page);
  const view = await cluster.until((view) => allCommitted(view, 3), "the command and the no-ops of two leaders");
  assert.equal(view.servers.length, 3);
});

test("a dropped lesson is handed out, stays text, resumes in a later visit, and gives a valid result code", async (t) => {
  const teacher = await (await offlineProfile(t))(SINGLE_FILE, "?seed=1");
  await dropFile(teacher, LESSON);
  await shows(teacher, MARKUP);
  await openShare(teacher);
  await teacher.getByText("Others cannot open this").waitFor();
  const file = await savePage(t, teacher);
  assert.equal(basename(file), "run.html");
  assert.ok(!(await readFile(file, "utf8")).includes("<script>document.title"));

  const open = await offlineProfile(t);
  const first = await open(file);
  await shows(first, MARKUP);
  assert.equal(await first.title(), `A follower crashes ${MARKUP}`);
  assert.equal(await first.getByRole("button", { name: "Share" }).count(), 1);
  await press(first, "Next");
  await shows(first, "Will S1 commit a command?");
  await first.close();

  const second = await open(file);
  await press(second, "Yes");
  await shows(second, "1 of 1");
  const code = await card(second).getByLabel("Result code").inputValue();
  assert.match(code, /^answers=run-2-/);
  assert.match(await raftglass(["result", file, code]), /ok: 1 of 1/);
});

test("the introduction ends without a link to the article, which the file lacks", async (t) => {
  const page = await (await offlineProfile(t))(SINGLE_FILE);
  const introduction = page.getByRole("region", { name: "Introduction" });
  const last = introduction.getByRole("button").last();
  await soon(() => last.innerText(), "Try it yourself", async () => {
    await advance(page, 6 * STEP_MS);
    if ((await last.innerText()) !== "Try it yourself") await last.click();
  });
  await introduction.getByRole("button", { name: "Start lesson 1" }).waitFor();
  assert.equal(await introduction.getByRole("link").count(), 0);
});
