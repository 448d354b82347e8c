// A browser that translates the page puts a <font> with the translated words in the place of each text. What draws the
// page goes on writing to the text that it has made, so old facts would stay; and it stops where it has to put something
// before a text that is gone.
//
// Here each such text is put back, empty, before its translation. What is written to it takes the translation's place, and
// the browser translates it in its turn.

/** @typedef {{ font: Element, said: string }} Translation */

/** The translation of each text that has one, and what the text said. @type {WeakMap<Node, Translation>} */
const translations = new WeakMap();
/** The text of each translation. @type {WeakMap<Node, Text>} */
const texts = new WeakMap();

/** @param {Text} text @param {Element} font */
function pair(text, font, said = text.data) {
  // Some translators take the text itself into their element.
  if (font.contains(text)) text.replaceWith(text.cloneNode());
  text.data = "";
  font.before(text);
  translations.set(text, { font, said });
  texts.set(font, text);
}

/** Takes a text's translation away; returns what the text said. @param {Node} text */
function part(text) {
  const { font, said } = /** @type {Translation} */ (translations.get(text));
  translations.delete(text);
  texts.delete(font);
  font.remove();
  return said;
}

/** @param {Node | null} node @param {Node} parent */
const isNewTranslation = (node, parent) => node?.nodeName === "FONT" && node.parentNode === parent && !texts.has(node);

/** A node has been taken out of the page. @param {Node} node @param {MutationRecord} record */
function removed(node, { target, addedNodes, previousSibling, nextSibling }) {
  const text = texts.get(node);
  if (translations.has(node)) {
    // The page moves it, or has no use for it: it is a text as before.
    /** @type {Text} */ (node).data = part(node);
  } else if (text?.parentNode === target) {
    // The browser shows the original again, or another language.
    const said = part(text);
    const [instead] = addedNodes;
    if (isNewTranslation(instead, target)) return pair(text, /** @type {Element} */ (instead), said);
    if (instead?.nodeType === Node.TEXT_NODE) /** @type {Text} */ (instead).remove();
    text.data = said;
  } else if (node.nodeType === Node.TEXT_NODE) {
    const font = [...addedNodes, previousSibling, nextSibling].find((other) => isNewTranslation(other, target));
    if (font) pair(/** @type {Text} */ (node), /** @type {Element} */ (font));
  }
}

const observer = new MutationObserver((records) => {
  for (const record of records) {
    if (record.type === "childList") record.removedNodes.forEach((node) => removed(node, record));
    else if (translations.has(record.target)) part(record.target);
  }
  // What was done here is no news.
  observer.takeRecords();
});
// This module is async, so the body may not exist yet.
observer.observe(document.documentElement, { subtree: true, childList: true, characterData: true });
