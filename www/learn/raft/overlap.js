// The figure in which the reader picks two majorities. Without this file, it is a still picture of one such choice.

const MAJORITY = 3;

const figure = /** @type {HTMLElement} */ (document.getElementById("two-majorities"));
const picture = /** @type {SVGSVGElement} */ (figure.querySelector("svg"));
const sentence = /** @type {HTMLElement} */ (figure.querySelector("[role=status]"));
const servers = [...picture.querySelectorAll("g")];

/** @type {Record<"blue" | "green", SVGGElement[]>} */
const picked = { blue: [], green: [] };

/**
 * Adds a server to the majority that is being chosen, or takes it out again.
 * @param {SVGGElement} server
 */
function pick(server) {
  const group = picked.blue.length < MAJORITY ? picked.blue : picked.green;
  if (group.includes(server)) {
    group.splice(group.indexOf(server), 1);
  } else {
    group.push(server);
  }
  if (group.length > MAJORITY) {
    // Dropping a shared server is the reader's best try.
    group.splice(group.findIndex((other) => picked.blue.includes(other)), 1);
  }
  draw();
}

/** @param {SVGGElement} server */
function sidesOf(server) {
  const isGreen = picked.green.includes(server);
  if (picked.blue.includes(server)) return isGreen ? "both" : "blue";
  return isGreen ? "green" : "none";
}

function describe() {
  const texts = sentence.dataset;
  const shared = servers.filter((server) => sidesOf(server) === "both");
  if (picked.blue.length < MAJORITY) return texts.blue;
  if (picked.green.length === MAJORITY) {
    const names = shared.map((server) => `S${servers.indexOf(server) + 1}`);
    return texts.shared?.replace("{servers}", new Intl.ListFormat(document.documentElement.lang).format(names));
  }
  return servers.some((server) => sidesOf(server) === "none") ? texts.green : texts.cornered;
}

function draw() {
  for (const [colour, group] of Object.entries(picked)) {
    picture.querySelector(`.${colour}`)?.setAttribute("points", group.map((server) => server.dataset.at).join(" "));
  }
  for (const server of servers) {
    const sides = sidesOf(server);
    server.classList.toggle("shared", sides === "both");
    server.querySelector(".sides")?.replaceChildren(picture.dataset[sides] ?? "");
  }
  sentence.textContent = describe() ?? "";
}

// Print shows the example, whatever the reader has picked.
const example = /** @type {HTMLElement} */ (figure.cloneNode(true));
addEventListener("beforeprint", () => figure.replaceWith(example));
addEventListener("afterprint", () => example.replaceWith(figure));

for (const server of servers) {
  server.setAttribute("role", "button");
  server.tabIndex = 0;
  server.addEventListener("click", () => pick(server));
  server.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    if (!event.repeat) pick(server);
  });
}
figure.querySelector("button")?.addEventListener("click", () => {
  picked.blue = [];
  picked.green = [];
  draw();
});
draw();
