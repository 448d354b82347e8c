// Reloads a cached page whose loader, www/boot.js, an update of the site has removed.
//
// Pages of every version request this file, so its path never changes, and it must not depend on their contents.

"use strict";

{
  const navigation = /** @type {PerformanceNavigationTiming | undefined} */ (performance.getEntriesByType("navigation")[0]);
  if (!("raftglassIsOutdated" in window) && navigation && navigation.type !== "reload") location.reload();
}
