// Course pages in several folders of one site, which also hosts the web app.

import { passing } from "./frames.mjs";
import { openAt } from "./host.mjs";
import { SUB_PATH, serve } from "./server.mjs";
import { soon } from "./soon.mjs";

const HEAD = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
  <script type="module" src="${SUB_PATH}embed.js"></script><body>`;

/** Serves `files`, which the test may change; an HTML file is only a body. `visit(path)` returns the first figure's frame. */
export async function openCourses(t, files, { folder, ...options } = {}) {
  const respondInstead = (file) => file in files && {
    headers: { "content-type": file.endsWith(".html") ? "text/html" : "application/octet-stream" },
    body: file.endsWith(".html") ? HEAD + files[file] : files[file],
  };
  const server = await serve({ folder, policy: null, respondInstead });
  const opened = await openAt(t, "about:blank", { servers: [server], ...options });
  const visit = async (path) => {
    await opened.page.goto(server.url + path);
    return opened.frameOf("raft-glass");
  };
  return { ...opened, url: server.url, visit };
}

/** Advances the clock until the lesson waits at a step whose text matches. */
export function showsStep(frame, text) {
  const read = async () => (await frame.locator("[data-playing=false] .lesson-card").allInnerTexts()).join();
  return soon(read, text, passing(frame));
}
