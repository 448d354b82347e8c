// The buttons of exercise.html. They may come to the page after this script.

/** @import { CallError, RaftGlassElement } from "../embed.js" */

/** What must be true, and what the reader is told if it is not. */
const CHECKS = [
  ["expect S1 running", "Not yet: S1 has stopped."],
  ["expect S1 follower", "Not yet: S1 is not a follower. How can it learn that there is a newer leader?"],
  ["expect leader", "Not yet: there is no leader. Wait for the election."],
  ["expect all key x 5", "Not yet: some servers do not know that x is 5."],
];

/** @param {RaftGlassElement} cluster */
async function check(cluster) {
  try {
    await cluster.run(CHECKS.map(([line]) => line).join("\n"));
    return "Right! S1 follows a leader with a higher term.";
  } catch (error) {
    const { line = 0, message } = /** @type {CallError} */ (error);
    return CHECKS[line - 1]?.[1] ?? message;
  }
}

/**
 * Does what a button says, and returns what to tell the reader.
 * @param {HTMLElement} button
 */
async function press(button) {
  const cluster = /** @type {RaftGlassElement} */ (document.querySelector("#exercise"));
  if (button.id === "check") return check(cluster);
  await (button.id === "again" ? cluster.reset() : cluster.run(/** @type {string} */ (button.dataset.run)));
  return "";
}

addEventListener("click", async (event) => {
  const target = /** @type {HTMLElement} */ (event.target);
  if (!target.matches("#check, #again, [data-run]")) return;
  const answer = await press(target).catch(({ message }) => message);
  const verdict = /** @type {HTMLElement} */ (document.querySelector("#verdict"));
  verdict.textContent = answer.replace("<raft-glass> run: ", "");
});
