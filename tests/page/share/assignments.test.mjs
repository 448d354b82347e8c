// A saved page as an assignment: students take it in two tabs and on restrictive hosts, and the teacher grades with it.

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { join } from "node:path";
import { test } from "node:test";
import { violations } from "../harness/axe.mjs";
import { dropFile } from "../harness/drop.mjs";
import { framesOnDemand } from "../harness/frames.mjs";
import { raftglass } from "../harness/native.mjs";
import { bootState, browser } from "../harness/open.mjs";
import { SINGLE_FILE, offlineProfile, savePage, temporaryFolder } from "../harness/single-file.mjs";
import { answer, card, command, press, reload, shows } from "../harness/tasks.mjs";
import { Cluster } from "../harness/cluster.mjs";

const LESSON = "// Week 1\nraftglass servers=3\nelect S1\n> First.\nwait 30ms\n? Who leads?\n+ One\n- Two\n> Last.\n";
const SIGNED = "?Expires=1&Signature=a%2Bb&Key-Pair-Id=K1&at=token&theme=dark";
const INLINE_ONLY = "default-src 'none'; img-src data:; style-src 'unsafe-inline'; script-src 'unsafe-inline'";

async function handOut(t, query) {
  const teacher = await (await offlineProfile(t))(SINGLE_FILE, query ?? "?seed=1");
  if (!query) await dropFile(teacher, LESSON, "week 1.raft");
  await shows(teacher, /./);
  await command(teacher, "Share");
  return savePage(t, teacher);
}

async function resultCode(page) {
  await shows(page, "Result code");
  await card(page).getByRole("button", { name: "Copy the code" }).waitFor();
  return card(page).getByLabel("Result code").inputValue();
}

async function take(page, choice) {
  await press(page, "Next");
  await press(page, choice);
  return resultCode(page);
}

/** Opens a file at phone size, from a host that signs the whole query. */
async function openHosted(t, file, policy) {
  const html = await readFile(file);
  const server = createServer(({ url }, response) => {
    if (url === `/${SIGNED}`) response.writeHead(200, { "content-type": "text/html", "content-security-policy": policy }).end(html);
    else response.writeHead(403).end();
  });
  await new Promise((resolve) => { server.listen(0, "127.0.0.1", resolve); });
  const context = await (await browser()).newContext({ viewport: { width: 390, height: 844 } });
  t.after(() => context.close().then(() => server.close()));
  await framesOnDemand(context);
  const page = await context.newPage();
  await page.goto(`http://127.0.0.1:${server.address().port}/${SIGNED}#top`);
  return page;
}

function paste(page, text) {
  return page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text", text);
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  }, text);
}

async function gradedRows(page) {
  await page.locator(".grades tbody").waitFor();
  return page.locator(".grades tbody tr").evaluateAll((rows) => rows.map((row) => [...row.querySelectorAll("td:not(.code)")].map((cell) => cell.textContent).join("|")));
}

test("the attempt that was last worked on resumes, whatever other tabs do", async (t) => {
  const [file, open] = [await handOut(t), await offlineProfile(t)];
  const [first, second] = [await open(file), await open(file)];
  const code = await take(first, "One");
  await reload(second);
  await shows(second, "First.");
  await Promise.all([first.close(), second.close()]);
  const again = await open(file);
  assert.equal(await resultCode(again), code);
  assert.equal(await again.getByRole("button", { name: /^(Leave|Close|Learn)$/ }).count(), 0);
  await press(again, "Start again");
  await shows(again, "First.");
  await again.getByText(`your previous attempt: ${code}`).waitFor();
  const otherCode = await take(again, "Two");
  assert.notEqual(otherCode, code);
  assert.equal(await resultCode(await open(file)), otherCode);

  const copy = join(await temporaryFolder(t), "copy.html");
  await writeFile(copy, await again.content());
  const fromCopy = await (await offlineProfile(t))(copy);
  assert.equal(await take(fromCopy, "One"), code);
});

test("a page runs behind a signed link without blob: URLs, and otherwise gives its title and advice first", async (t) => {
  const file = await handOut(t);
  const page = await openHosted(t, file, `${INLINE_ONLY} 'wasm-unsafe-eval'`);
  const code = await take(page, "Two");
  assert.equal(await page.locator(".notice").count(), 0);
  assert.equal(await page.locator("html").getAttribute("data-theme"), "dark");
  await reload(page);
  assert.equal(await resultCode(page), code);
  assert.ok(page.url().endsWith(`/${SIGNED}#top`));

  for (const [policy, state] of [[INLINE_ONLY, "failed"], ["default-src 'self'", "loading"]]) {
    const blocked = await openHosted(t, file, policy);
    await bootState(blocked, state);
    const text = await blocked.locator("body").innerText();
    assert.match(text, /^Week 1\s+(If nothing appears, )?download this file/i);
    assert.doesNotMatch(text, /damaged|S1/);
  }
});

test("the page grades Excel's CSV as the CLI does, and the app opens the page as data", async (t) => {
  const [file, open] = [await handOut(t), await offlineProfile(t)];
  const page = await open(file);
  const code = await take(page, "One");
  const list = Buffer.from(`Name;Code\r\nZoë;${code}\r\n=1+1;${code.replace("-1-1-", "-1-2-")}\r\n<b>A</b>;\r\n`, "latin1");
  await dropFile(page, list, "codes.csv");
  const rows = await gradedRows(page);
  assert.deepEqual(rows.map((row) => row.replace(/^\|\|[^|]+/, "||remark")), ["1|1||Zoë", "||remark|=1+1", "||remark|<b>A</b>"]);
  assert.deepEqual(await violations(page, ".grades"), []);
  const download = await savePage(t, page, "Download as CSV");
  await writeFile(`${file}.csv`, list);
  await assert.rejects(raftglass(["result", file, `${file}.csv`, "-o", `${download}.cli`]));
  assert.deepEqual(await readFile(download), await readFile(`${download}.cli`));
  assert.match(await readFile(download, "latin1"), /Zoë;.*\n"'=1\+1";/);
  await page.keyboard.press("Escape");
  await dropFile(page, LESSON);
  await page.getByText("This page only opens its own task").waitFor();

  const app = await open(SINGLE_FILE, "?seed=1");
  await paste(app, `A\t${code}`);
  await app.getByText("This is a list of result codes.").waitFor();
  await dropFile(app, `${await readFile(file, "utf8")}<script>top.hasRun = true</script>`, "renamed.html");
  await shows(app, "First.");
  await paste(app, `A\t${code}\nB\tanswers=figure-8-2.2.2-2724`);
  assert.deepEqual(await gradedRows(app), ["1|1||A", "||this code belongs to the lesson figure-8|B"]);
  assert.equal(await app.evaluate(() => globalThis.hasRun), undefined);
});

test("pages with a built-in challenge or exam questions resume and grade", async (t) => {
  const open = await offlineProfile(t);
  const challenge = await handOut(t, "?challenge=elect-s3");
  const page = await open(challenge);
  await new Cluster(page).until(({ playing, timeUs }) => !playing && timeUs > 0, "the start of the challenge");
  await command(page, "timeout S3");
  await new Cluster(page).play();
  const app = await open(SINGLE_FILE, "?seed=1");
  await dropFile(app, await readFile(challenge, "utf8"), "page.html");
  await shows(app, "Make S3 the leader.");
  await paste(app, `A,${await resultCode(page)}`);
  assert.match((await gradedRows(app))[0], /^1\|1\|solved.*\|A$/);

  const questions = await handOut(t, "?practice=elected*2");
  const first = await open(questions);
  await answer(first);
  await press(first, "Next question");
  await shows(first, /^2 of 2/);
  await first.close();
  const second = await open(questions);
  await shows(second, /^2 of 2/);
  await answer(second);
  await card(second).locator(".lesson-go .main").click();
  await paste(second, `A\t${await resultCode(second)}`);
  assert.match((await gradedRows(second))[0], /^\d\|2\|elected.*\|A$/);
});

test("a pasted lesson's page has a name, and shows the grades of a wide list without scrolling", async (t) => {
  const open = await offlineProfile(t);
  const teacher = await open(SINGLE_FILE, "?seed=1");
  await dropFile(teacher, LESSON, "lesson.raft");
  await shows(teacher, "First.");
  await command(teacher, "Share");
  const page = await open(await savePage(t, teacher));
  const code = await take(page, "One");
  assert.match(code, /^answers=week-1-1-/);
  await dropFile(page, "PK", "list.csv.zip");
  await page.getByText("Unzip it").waitFor();

  const rows = [code, "answers=figure-8-2.2.2-2724"].map((response) => `${"student@example.edu,".repeat(9)}${response},${code}\n`);
  await dropFile(page, `${"Mail,".repeat(9)}Response 1,Right answer 1\n${rows.join("")}`, "list.csv");
  await page.getByRole("checkbox", { name: "Response 1" }).check();
  assert.deepEqual((await gradedRows(page)).map((row) => row.split("|")[0]), ["1", ""]);
  assert.match((await page.locator(".grades-note").allInnerTexts()).join(" "), /^Header: “Mail, .* Graded columns: 10 “Response 1”\.$/);
  for (const width of [1280, 390]) {
    await page.setViewportSize({ width, height: 800 });
    const box = await page.locator(".grades-table").boundingBox();
    const remark = await page.getByRole("cell", { name: "this code belongs" }).boundingBox();
    assert.ok(remark.x + remark.width <= box.x + box.width, `at ${width} px`);
  }
  await page.getByRole("checkbox", { name: "11 “Right answer 1”" }).check();
  await page.getByText("Graded: 2 of 2.").waitFor();
});

test("a list with codes in several columns is graded only after the teacher has chosen, for each list", async (t) => {
  const page = await (await offlineProfile(t))(SINGLE_FILE, "?lesson=figure-8");
  await shows(page, /./);
  const [full, two] = ["answers=figure-8-2.2.2-2724", "answers=figure-8-2.2.1-7299"];
  const list = `Name,Code,Feedback\nA,${two},\nB,The page did not load,The right code is ${full}\n`;
  const columns = page.getByRole("group", { name: "Students' columns" });
  const points = async () => (await gradedRows(page)).map((row) => row.split("|")[0]);
  const assertAsks = async (reason) => {
    await columns.getByText(reason).waitFor();
    await page.getByText("Choose the columns that the students wrote.").waitFor();
    assert.equal(await columns.locator(":checked").count(), 0);
    assert.equal(await page.locator(".grades table").or(page.getByText("Download as CSV")).count(), 0);
  };

  await dropFile(page, list, "list.csv");
  await assertAsks("2 “Code”, 3 “Feedback”");
  assert.deepEqual(await violations(page, ".grades"), []);
  for (const key of ["Tab", "Tab", "Space"]) await page.keyboard.press(key);
  assert.deepEqual(await points(), ["2", ""]);
  assert.match(await readFile(await savePage(t, page, "Download as CSV"), "utf8"), /^B,.*,,,no code$/m);
  await columns.getByLabel("Code").uncheck();
  await assertAsks("Several columns");

  // The dialog is still open, and must not keep the previous list's column.
  await columns.getByLabel("Code").check();
  await dropFile(page, `Name,Grade,Response 1\nG,-,${full}\n`, "single.csv");
  await assertAsks("only one intact code");
  await dropFile(page, `Name,Code,Group\nE,${two},A\nF,${full},B\n`, "plain.csv");
  assert.deepEqual([await points(), await columns.count()], [["2", "3"], 0]);
});

test("a code of another key is graded only on request", async (t) => {
  const open = await offlineProfile(t);
  const code = await take(await open(await handOut(t)), "Two");
  const teacher = await open(SINGLE_FILE, "?seed=1");
  await dropFile(teacher, LESSON.replace("- Two", "+ Two"), "lesson.raft");
  await shows(teacher, "First.");
  await paste(teacher, `A\t${code}`);
  assert.match((await gradedRows(teacher))[0], /^\|\|.*another answer key\|A$/);
  await teacher.getByRole("checkbox", { name: "Grade with the current key" }).check();
  await teacher.getByText("Graded: 1 of 1.").waitFor();
  assert.match((await gradedRows(teacher))[0], /^1\|1\|graded with the current key/);
});
