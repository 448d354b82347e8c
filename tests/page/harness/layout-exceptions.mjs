// Everything that the check in layout.mjs accepts on purpose.

/** Pairs of parts that may overlap. A selector also stands for the elements inside its matches. */
const overlaps = [
  // Messages fly over the ring, and over each other.
  [".stage:not(:has(> .board)) .flights", ".stage"],
  [".flights", ".flights"],
  // During a power cut, a blank disc covers each server.
  [".stage .beat", ".server, .stored"],
  // Between two steps, the narration covers the text that no longer describes the picture.
  [".narration", ".passing :is(.lesson-says, .lesson-place)"],
  // In the log view, a notice covers the title for a few seconds.
  [".without-ring .brief", ".lesson-place"],
  // The bar of a challenge sticks to the window's edge, and the page scrolls behind it.
  [".challenge > :is(.deck, .strip)", "main, .action-bar"],
];

/** Parts that may lie on the empty area of another box or control, though not on its contents. */
const backgrounds = [
  // On a phone, the timeline's label is in the margin of its touch area, and Now takes the place of the speed.
  [".tl-where", ".tl-strip"],
  [".tl-now", ".deck"],
  // The touch area of a server's name is higher than a low row, so it reaches a disk's fault and the next row's tint.
  [".disk-fault", ".log-name button"],
  [".log-name button", ".log-name.faulty"],
  // A figure's bar leaves its right end to Pause and Start again.
  [".figure-bar button", ".verbs"],
];

/** The labels that belong on one server, or on its rim. */
const onServers = [".server", ".stored", ".client-token", ".group-letter", ".stage .beat"];

/** Boxes that crop their contents, and show that they do. */
const cropping = [
  // An ellipsis
  ".heading > span", ".disk-fault", ".without-ring .lesson-place > b", ".head .keeping",
  // A long log has a scrollbar, or a torn edge.
  ".log-window",
  // The result code is copied, not read. A click selects all of it.
  ".result-code :is(input, textarea)",
];

/** Boxes that may scroll. Everything else must be reachable by scrolling the page. */
const scrolling = [".log-scroller", ".stage-card", ".answer", ".notices", ".dock *"];

export const EXCEPTIONS = { overlaps, backgrounds, onServers, cropping, scrolling };
