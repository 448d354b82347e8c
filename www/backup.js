// Keeps the editors' texts in IndexedDB, which survives a crash of the browser. src/page/common/browser/backup.rs loads and
// calls this module.

import { createStore, get, set } from "idb-keyval";

const store = createStore("raftglass", "backups");

/**
 * Stores `backup` under `key` or, without one, returns the stored value. Calls take effect in their order, and reject if
 * IndexedDB is unavailable.
 * @param {string} key
 * @param {string} [backup]
 * @returns {Promise<string | void>}
 */
const raftglassBackup = async (key, backup) => (backup === undefined ? get(key, store) : set(key, backup, store));

Object.assign(globalThis, { raftglassBackup });
