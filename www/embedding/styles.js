// The element's styles. They are a constructed style sheet, which a strict Content Security Policy allows.

const SCREEN = `
:host { display: block; border-radius: 6px; }
:host([hidden]) { display: none; }
.box { position: relative; box-sizing: border-box; height: 580px; min-height: 120px; margin: 0; overflow: hidden; overflow: clip;
  border-radius: inherit; font: 600 15px/1.4 system-ui, sans-serif; }
.box::after { content: ""; position: absolute; inset: 0; border: 1px solid #8884; border-radius: inherit; pointer-events: none; }
.failed { max-height: 160px; }
iframe { display: block; width: calc(100% / var(--scale)); height: calc(100% / var(--scale)); border: 0;
  transform: scale(var(--scale)); transform-origin: 0 0; color-scheme: normal; }
.poster { position: absolute; inset: 0; display: grid; place-content: center; justify-items: center; gap: 20px; text-align: center; }
.poster[hidden], .still, figcaption { display: none; }
.poster > svg { width: min(220px, 50vw); opacity: 0.75; }
.probe { position: absolute; color: color-mix(in srgb, currentcolor, currentcolor); transition: color 1ms; }
button { padding: 10px 22px; border: 0; border-radius: 999px; background: #3346c8; color: #fff; font: inherit; cursor: pointer; }
button:focus-visible, a:focus-visible { outline: 3px solid Highlight; outline-offset: 3px; }
p { max-width: 36em; margin: 0 16px; overflow-wrap: anywhere; }
a { color: inherit; }
iframe:has(~ .poster:not([hidden])), .waiting + .box { opacity: 0; }
slot, .instead + .box { display: none; }
.waiting { display: block; float: left; width: 100%; height: 100%; margin-right: -100%; }
.instead { display: block; }
`;

// Outside of its box, the frame is off screen, where the web app does not run.
const SLIDES = "@media screen { .on-hidden-slide iframe { translate: 200%; } }";

const PRINT = `@media print {
:host, .box { break-inside: avoid; }
.filled { display: block; float: none; height: auto; margin: 0; }
.filled + .box { display: none; }
.box { padding-bottom: 40px; background: #fff; color: #000; -webkit-print-color-adjust: exact; print-color-adjust: exact; }
.in-column { max-height: 580px; }
.in-column.unseen { max-height: 440px; }
.box.failed { max-height: 160px; }
.unseen iframe, .unseen:has(.still)::after, .still ~ *, button { display: none; }
.unseen .poster { display: grid; bottom: 40px; }
.still, .still > svg { position: absolute; display: block; width: 100%; height: 100%; }
.still > svg { font: 13px system-ui, sans-serif; letter-spacing: normal; }
figcaption { position: absolute; inset: auto 12px 4px; display: grid; font: 12px/16px system-ui, sans-serif; text-align: left; }
figcaption > * { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
}`;

/** @type {CSSStyleSheet | undefined} */
let sheet;

export function styles() {
  if (!sheet) {
    sheet = new CSSStyleSheet();
    sheet.replaceSync(SCREEN + SLIDES + PRINT);
  }
  return [sheet];
}
