// Gives the page's style sheet a name with its hash, so that browsers may keep it: `node tools/site/sheets.mjs dist`.

import { createHash } from "node:crypto";
import * as fs from "node:fs/promises";
import { join } from "node:path";

const site = process.argv[2];
const sheet = join(site, "page.css");
const name = `page-${createHash("sha256").update(await fs.readFile(sheet)).digest("hex").slice(0, 16)}.css`;
await fs.rename(sheet, join(site, name));
const page = join(site, "index.html");
await fs.writeFile(page, (await fs.readFile(page, "utf8")).replaceAll("page.css", name));
