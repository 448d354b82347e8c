// The article's own controls. They use only the public interface of <raft-glass>, and each works without the others.

/** @import { RaftGlassElement } from "../../embed.js" */

const cluster = /** @type {RaftGlassElement | null} */ (document.getElementById("your-word"));

/**
 * Writes the form's word to the cluster. The page itself does not keep it.
 * @param {HTMLFormElement} form
 * @param {RaftGlassElement} figure
 */
async function storeWord(form, figure) {
  const output = /** @type {HTMLOutputElement} */ (form.querySelector("output"));
  const typed = String(new FormData(form).get("word")).trim();
  const word = /^[\p{L}\p{N}]+$/u.test(typed) ? typed : JSON.stringify(typed);
  const isSaved = async () => (await figure.state()).saved;
  if (output.value === output.dataset.pending) return;
  output.value = output.dataset.pending ?? "";
  try {
    // The reader may have paused the cluster, or crashed its servers.
    await figure.reset();
    // A full storage pauses the cluster, so `run` would not finish.
    if (await isSaved()) await figure.run(`propose S1 ${JSON.stringify(`set x ${word}`)}\nwait until all durable 3 and all applied 3`);
    output.value = output.dataset[await isSaved() ? "done" : "unsaved"] ?? "";
  } catch {
    output.value = output.dataset.failed ?? "";
  }
}

const pause = /** @type {HTMLInputElement | null} */ (document.getElementById("pause"));
pause?.addEventListener("change", () => cluster?.toggleAttribute("paused", pause.checked));
document.getElementById("reload")?.addEventListener("click", () => location.reload());

document.getElementById("word")?.addEventListener("submit", (event) => {
  event.preventDefault();
  if (pause?.checked) pause.click();
  if (cluster) storeWord(/** @type {HTMLFormElement} */ (event.target), cluster);
});

// A checkbox switches its figure to the script with the remedy.
for (const checkbox of document.querySelectorAll("input")) {
  const figure = checkbox.closest("figure")?.querySelector("raft-glass");
  const [original, remedy] = [figure?.getAttribute("src"), checkbox.dataset.src];
  if (original && remedy) checkbox.addEventListener("change", () => figure?.setAttribute("src", checkbox.checked ? remedy : original));
}
