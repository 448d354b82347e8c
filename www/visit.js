// What the first paint depends on: the language, and whether this is a first visit, which sees the still picture. Both go on the
// root element. The browser waits for this script, so all else is in www/boot.js.

"use strict";

// A scope of its own: it is no module, since modules run only after the page is parsed.
{
  /** The settings of the host page: see src/page/common/browser/host_settings.rs. */
  const context = new URLSearchParams(window.name);

  /** Which languages are wanted, the dearest first: by the address, by what was chosen before (src/page/common/languages.rs), by the element's page, by the browser. */
  function wanted() {
    return /** @type {string[]} */ ([new URLSearchParams(location.search).get("lang"), remembered(), context.get("lang"), ...preferred()].filter(Boolean));
  }

  /**
   * The first of them that www/boot.js speaks; the program may speak another one.
   * @param {string[]} wanted
   */
  function language(wanted) {
    /** @param {string} tag */
    const known = (tag) => ({ zh: "zh-Hans", en: "en" })[tag.toLowerCase().split("-")[0]];
    return wanted.map(known).find(Boolean) ?? "en";
  }

  /**
   * What the browser prefers. Who reads traditional Chinese is better served by the next language than by simplified
   * characters; browsers add a plain "zh" after "zh-TW", which is no wish of its own.
   */
  function preferred() {
    /** @param {string} tag */
    const traditional = (tag) => {
      // The first `Intl.Locale` loads its tables, which delays the still picture.
      if (!tag.startsWith("zh")) return false;
      try {
        return new Intl.Locale(tag).maximize().script === "Hant";
      } catch {
        // The tag is malformed.
        return false;
      }
    };
    const plain = navigator.languages.some(traditional) ? "zh" : "";
    return navigator.languages.filter((tag) => tag !== plain && !traditional(tag));
  }

  function remembered() {
    try {
      return localStorage.getItem("raftglass/preference/language");
    } catch {
      // The storage is blocked.
      return null;
    }
  }

  /** Whether somebody comes for the first time, and for nothing in particular: then the introduction comes. */
  function isFirstVisit() {
    try {
      return parent === window && !location.search && !location.hash && !localStorage.getItem("raftglass/last");
    } catch {
      return false;
    }
  }

  const root = document.documentElement;
  const languages = wanted();
  root.dataset.languages = languages.join(" ");
  root.lang = language(languages);
  const theme = context.get("theme");
  if (theme) root.dataset.theme = theme;
  if (isFirstVisit()) {
    root.dataset.visit = "first";
    root.dataset.theme = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
  }
}
