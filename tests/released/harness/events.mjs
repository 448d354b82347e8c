// What is known of the API's events, so that what a later release adds to them is no difference.

const SERVER = ["server"];

/** Each kind with its own fields. */
export const KINDS = {
  election: [...SERVER, "term", "majority"],
  leader: [...SERVER, "term", "votes"],
  term: [...SERVER, "from", "to", "shownBy"],
  vote: [...SERVER, "candidate", "term"],
  commit: [...SERVER, "from", "to", "counted"],
  decision: [...SERVER, "decision", "facts"],
  sent: ["message"],
  delivered: ["message"],
  lost: ["message", "why"],
  withheld: ["messageKind", "from", "to"],
  timeout: [...SERVER, "timer"],
  durable: [...SERVER, "currentTerm", "votedFor", "lastIndex", "lastTerm"],
  applied: [...SERVER, "index", "term", "command", "answer"],
  proposed: [...SERVER, "index", "term"],
  client: ["client", "serial"],
  crash: [...SERVER, "why"],
  torn: SERVER,
  refused: SERVER,
  disconnect: SERVER,
  connect: SERVER,
  disk: SERVER,
  start: [...SERVER, "incarnation"],
  restart: [...SERVER, "incarnation"],
  action: ["line"],
  reload: [],
  violation: ["invariant", ...SERVER, "others", "term", "index"],
};

const MESSAGE = ["id", "kind", "from", "to", "term", "says"];

/**
 * These fields of a value.
 * @param {Record<string, any>} value
 * @param {string[]} names
 */
export const pick = (value, names) => Object.fromEntries(names.map((name) => [name, value[name]]));

/**
 * What an event says, but for its sentence.
 * @param {import("../../../www/api/index.d.ts").ClusterEvent} event
 */
export function known(event) {
  const told = pick(event, ["kind", "number", "at", "step", ...(KINDS[event.kind] ?? [])]);
  if (told.message) told.message = pick(told.message, MESSAGE);
  // The outcomes were recorded when events used the other spelling of these two actions.
  if (told.line) told.line = told.line.replace(/^(disk S\d) fake-fsync$/, "$1 lie").replace(/^(disk S\d) real-fsync$/, "$1 sync");
  return told;
}
