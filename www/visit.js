// Sets the root element's language and theme, and marks a first visit, which sees the still picture. This script blocks the
// first paint, so everything else is in www/boot.js.

"use strict";

// The block keeps the names local. A module would run only after the page is parsed.
{
  /** The settings of the host page: see src/page/common/browser/host_settings.rs. */
  const context = new URLSearchParams(window.name);

  /**
   * Returns the requested language tags in order of priority: the URL's, the stored choice (src/page/common/languages.rs),
   * the host page's, and the browser's.
   */
  function wanted() {
    return /** @type {string[]} */ ([new URLSearchParams(location.search).get("lang"), remembered(), context.get("lang"), ...preferred()].filter(Boolean));
  }

  /**
   * Returns the first language for which www/boot.js has texts. The program may have more translations.
   * @param {string[]} wanted
   */
  function language(wanted) {
    /** @param {string} tag */
    const known = (tag) => ({ zh: "zh-Hans", en: "en" })[tag.toLowerCase().split("-")[0]];
    return wanted.map(known).find(Boolean) ?? "en";
  }

  /**
   * Returns the browser's languages without traditional Chinese, whose readers get their next language instead of simplified
   * characters. Browsers add a plain "zh" after "zh-TW", so that is dropped too.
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

  /** Returns whether the introduction will start: no run is stored, and the URL has no parameters. */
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
