// The cluster on the page, as the page promises it to tests and assistive technology: attributes of its servers, its
// messages and its root; controls by their roles and names.

import assert from "node:assert/strict";
import { passing } from "./frames.mjs";
import { PATIENCE, soon, until } from "./soon.mjs";

/** Reads, in the page, what its attributes say; null before the cluster is drawn. */
function read() {
  const root = document.querySelector("[data-time-us]");
  if (!root) return null;
  const servers = [...document.querySelectorAll("[data-server]")].map(({ dataset }) => ({
    id: dataset.server,
    role: dataset.role,
    term: Number(dataset.term),
    commitIndex: Number(dataset.commitIndex),
    lastIndex: Number(dataset.lastIndex),
  }));
  const { boot, busy } = document.documentElement.dataset;
  const messages = [...document.querySelectorAll("[data-message]")].map(({ dataset }) => ({
    kind: dataset.message,
    from: dataset.from,
    to: dataset.to,
  }));
  return {
    timeUs: Number(root.dataset.timeUs),
    playing: root.dataset.playing === "true",
    speed: Number(root.dataset.speed),
    digest: root.dataset.digest ?? null,
    isBusy: busy !== undefined && boot !== "panicked",
    servers,
    messages,
  };
}

/** The leader that a view shows; of several, the one of the highest term. */
export function leaderOf(view) {
  return view.servers.filter(({ role }) => role === "leader").sort((one, other) => other.term - one.term)[0];
}

/** Whether every server of a view runs and has committed up to `index`. */
export function allCommitted(view, index) {
  return view.servers.length > 0 && view.servers.every((server) => server.role !== "stopped" && server.commitIndex >= index);
}

/** A page's cluster. `frame` is the page, or the frame of it in which Raftglass runs. */
export class Cluster {
  constructor(frame) {
    this.frame = frame;
  }

  /** What the page shows now; null before there is anything. If it is paused, waits for a pending render and for its digest. */
  async view() {
    const isDrawn = (view) => !view || view.playing || view.digest || !view.isBusy;
    const view = await until(() => this.frame.evaluate(read), isDrawn, "the paused page to be rendered");
    delete view?.isBusy;
    return view;
  }

  /** Waits until `holds(view)`, and returns that view; fails with `what` was awaited and what is there instead. */
  until(holds, what, patience) {
    return this.#until(() => this.view(), (view) => view && holds(view), what, patience);
  }

  /** The cluster goes on while it is waited for. */
  #until(read, holds, what, patience = PATIENCE) {
    return until(read, holds, what, patience, passing(this.frame));
  }

  /** Waits until `holds(view)` without advancing the clock, and returns that view. */
  #shows(holds, what) {
    return until(() => this.view(), (view) => view && holds(view), what);
  }

  /** Waits until there is something to see, and returns it. */
  drawn() {
    return this.#shows(({ servers }) => servers.length > 0, "the cluster to be drawn");
  }

  /** Waits for a leader that a majority follows in its term, and returns it. */
  async leader() {
    const isFollowed = (view) => {
      const leader = leaderOf(view);
      return leader && view.servers.filter(({ term }) => term === leader.term).length * 2 > view.servers.length;
    };
    return leaderOf(await this.until(isFollowed, "a leader"));
  }

  server(view, id) {
    return view.servers.find((server) => server.id === id);
  }

  /** The control of this name. */
  button(name) {
    return this.frame.getByRole("button", { name, exact: true });
  }

  /** Types a command into the command line and sends it. In free play, a client takes it to the leader as time passes. */
  async send(command) {
    const line = this.frame.getByRole("textbox", { name: "Command" });
    await line.fill(command);
    await line.press("Enter");
  }

  /** Sends a command straight to the chosen target, or else to the leader, which appends it at once. */
  propose(command) {
    return this.#withTarget(() => this.send(command));
  }

  /** Calls `send` with the leader as the command line's target, unless it has one or there is no leader. */
  async #withTarget(send) {
    const choose = (value) => this.frame.evaluate((value) => {
      const list = document.querySelector(".command select");
      list.value = value;
      list.dispatchEvent(new Event("change", { bubbles: true }));
    }, value);
    const leader = leaderOf(await this.drawn());
    const isUnset = await this.frame.evaluate(() => document.querySelector(".command select")?.value === "0");
    if (!leader || !isUnset) return send();
    await choose(leader.id.slice(1));
    await send();
    await choose("0");
  }

  /** Sends many commands by the same line, in the page itself: each by its own takes a tenth of a second. */
  proposeAll(commands) {
    return this.#withTarget(() => this.frame.evaluate(async (commands) => {
      const line = document.getElementById("command");
      for (const command of commands) {
        line.value = command;
        line.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", code: "Enter", bubbles: true }));
        await scheduler.postTask(() => {});
      }
    }, commands));
  }

  /** What the command line says of the last command. */
  answer() {
    return this.frame.locator("output[for=command]").innerText();
  }

  /** Waits until the command line's answer fits, and returns it. */
  answered(pattern) {
    return this.#until(() => this.answer(), (answer) => pattern.test(answer), `the answer ${pattern}`);
  }

  /** Proposes, and waits until the entry is committed on every server that runs; returns its index. */
  async commit(command) {
    await this.leader();
    await this.propose(command);
    const answer = await this.answered(new RegExp(`^${command}: .*index \\d+ after`));
    const index = Number(answer.match(/index (\d+)/)[1]);
    const has = ({ role, commitIndex }) => role === "stopped" || commitIndex >= index;
    await this.until((view) => view.servers.every(has), `index ${index} to be committed everywhere`);
    return index;
  }

  async play() {
    if (!(await this.drawn()).playing) await this.button("Play").click();
    return this.#shows((view) => view.playing, "playing");
  }

  async stop() {
    if ((await this.drawn()).playing) await this.button("Pause").click();
    return this.#shows((view) => !view.playing, "the pause");
  }

  /** Goes on by one event, and returns what is drawn then. */
  async step() {
    // Its button is shown only with the panels. The key would be lost in a field.
    await this.frame.locator(".transport .one").dispatchEvent("click");
    return this.view();
  }

  /** Goes on event by event until `holds(view)`, paused. */
  async stepUntil(holds) {
    let view = await this.stop();
    for (let steps = 0; !holds(view); steps += 1) {
      assert.ok(steps < 200, "200 steps have not led there");
      view = await this.step();
    }
    return view;
  }

  /** A server's heading in the card, or in the Details panel. */
  inspected(id) {
    return this.frame.getByRole("region", { name: /^(Selection|Inspector)$/ }).getByRole("heading", { name: id });
  }

  /** Selects a server by a click on the ring, and waits for its card. */
  async inspect(id) {
    await this.frame.locator(`[data-server="${id}"]`).click();
    await this.inspected(id).waitFor();
  }

  /** Does something to a server by its button, which may be folded away or only in its context menu: `act("S1", "Crash S1")`. */
  async act(id, name) {
    if (!(await this.inspected(id).isVisible())) await this.inspect(id);
    const folded = this.frame.locator("details:not([open])", { has: this.frame.getByRole("button", { name, exact: true, includeHidden: true }) });
    if (await folded.isVisible()) await folded.locator("summary").click();
    const button = this.frame.locator(".inspector").getByRole("button", { name, exact: true });
    if (await button.isVisible()) return button.click();
    if (await this.frame.locator(".details").isVisible() && !/disk|fsync/.test(name)) return button.click();
    await this.frame.locator(`[data-server="${id}"]`).click({ button: "right" });
    await this.frame.getByRole("menuitem", { name, exact: true }).click();
  }

  /** Each server's key-value state as screen readers get it, S1 first. */
  states() {
    return this.frame.locator(".log-state").allTextContents();
  }

  /** Waits until the page says that the key-value states are these. */
  untilStates(expected) {
    return soon(() => this.states(), expected, passing(this.frame));
  }
}

/** Everything in the page's localStorage, by key. */
export function storage(page) {
  return page.evaluate(() => ({ ...localStorage }));
}
