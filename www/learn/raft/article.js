// The reader's word, the reload, and the folded rules in print. Every other figure works without this file.

/** @import { RaftGlassElement } from "../../embed.js" */

const cluster = /** @type {RaftGlassElement | null} */ (document.getElementById("your-word"));
const firstCluster = /** @type {RaftGlassElement | null} */ (document.getElementById("first-cluster"));

/** The first figure's latest error, in the page's language. */
let figureError = "";
firstCluster?.addEventListener("raft-error", ({ detail }) => { figureError = detail.message; });

/**
 * Returns whether a figure has started, once that is known.
 * @param {RaftGlassElement} figure
 */
async function hasStarted(figure) {
  try {
    await figure.state();
    return true;
  } catch {
    return false;
  }
}

/**
 * Lets the reader watch a command reach the servers of the first figure. Returns false if they have no majority.
 * @param {RaftGlassElement} figure
 * @param {string} command in quotes
 */
async function showWrite(figure, command) {
  const { servers } = await figure.state();
  if (servers.filter(({ state }) => state === "running").length < 2) return false;
  await figure.play();
  // The reader may scroll on, or crash a server meanwhile. The figure's sentence tells what becomes of this write.
  figure.run(`wait until leader\npropose leader ${command}`).catch(() => {});
  return true;
}

/**
 * Writes the form's word to the cluster. The page itself does not keep it.
 * @param {HTMLFormElement} form
 * @param {string} typed
 * @param {RaftGlassElement} figure
 */
async function storeWord(form, typed, figure) {
  const output = /** @type {HTMLOutputElement} */ (form.querySelector("output"));
  const word = /^[\p{L}\p{N}]+$/u.test(typed) ? typed : JSON.stringify(typed);
  const command = JSON.stringify(`set x ${word}`);
  const isSaved = async () => (await figure.state()).saved;
  output.value = output.dataset.pending ?? "";
  // The first figure saves nothing, so another tab cannot be what stops it.
  if (firstCluster && !await hasStarted(firstCluster)) {
    output.value = output.dataset.unavailable?.replace("{reason}", () => figureError) ?? "";
    return;
  }
  try {
    if (firstCluster && !await showWrite(firstCluster, command)) {
      output.value = output.dataset.stopped ?? "";
      return;
    }
    // The reader may have paused the cluster, or crashed its servers.
    await figure.reset();
    // A full storage pauses the cluster, so `run` would not finish.
    if (await isSaved()) await figure.run(`propose S1 ${command}\nwait until all durable 3 and all applied 3`);
    output.value = output.dataset[await isSaved() ? "done" : "unsaved"] ?? "";
  } catch {
    output.value = output.dataset.failed ?? "";
  }
}

const pause = /** @type {HTMLInputElement | null} */ (document.getElementById("pause"));
pause?.addEventListener("change", () => cluster?.toggleAttribute("paused", pause.checked));
document.getElementById("reload")?.addEventListener("click", () => {
  // The browser restores this position, so the restart plays in sight.
  cluster?.scrollIntoView({ block: "nearest" });
  location.reload();
});

// Once the first cluster has a leader again, it needs no restart.
firstCluster?.addEventListener("raft-leader", () => {
  const output = document.querySelector("output");
  if (output && output.value === output.dataset.stopped) output.value = "";
});

/** A word that is entered while another is being stored waits for its turn. */
let storing = Promise.resolve();
document.getElementById("word")?.addEventListener("submit", (event) => {
  event.preventDefault();
  if (pause?.checked) pause.click();
  const form = /** @type {HTMLFormElement} */ (event.target);
  const typed = String(new FormData(form).get("word")).trim();
  if (cluster) storing = storing.then(() => storeWord(form, typed, cluster));
});

// For browsers without `::details-content`, which the style sheet uses.
addEventListener("beforeprint", () => {
  for (const rule of document.querySelectorAll("details:not([open])")) {
    rule.setAttribute("open", "");
    addEventListener("afterprint", () => rule.removeAttribute("open"), { once: true });
  }
});
