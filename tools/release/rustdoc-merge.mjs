// Merges the rustdoc JSON of a workspace into that of one crate. cargo-semver-checks needs this, because it does not follow
// re-exports into other crates.

/**
 * The parts of rustdoc's JSON format that the tools use.
 * @typedef {{ id: number, crate_id: number, name: string | null, attrs: unknown[], inner: Record<string, any> }} Item
 * @typedef {{ crate_id: number, path: string[], kind: string }} Summary
 * @typedef {object} Crate
 * @property {number} root
 * @property {Record<string, Item>} index
 * @property {Record<string, Summary>} paths
 * @property {Record<string, { name: string }>} external_crates
 */

/** Distance between the item IDs of two crates in the result. */
const ID_STRIDE = 10_000_000;

/** Keys whose numbers are item IDs. */
const ID_KEYS = new Set(["id", "items", "impls", "implementations", "fields", "variants", "tuple"]);

/**
 * Returns a deep copy of `value` with each item ID replaced.
 * @param {any} value
 * @param {(id: number) => number} replace
 * @param {string} key The key under which `value`, or the array that contains it, is stored.
 * @returns {any}
 */
function mapIds(value, replace, key = "") {
  if (typeof value === "number") return ID_KEYS.has(key) ? replace(value) : value;
  if (Array.isArray(value)) return value.map((element) => mapIds(element, replace, key));
  if (value === null || typeof value !== "object") return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, mapIds(field, replace, name)]));
}

/** @param {Summary} summary */
const definitionKey = ({ kind, path }) => `${kind} ${path.join("::")}`;

/**
 * Returns the first crate with the items of all others, in which references between the crates are local.
 * @param {Crate[]} crates
 * @returns {Crate}
 */
export function mergeCrates(crates) {
  const names = new Set(crates.map((crate) => crate.index[crate.root].name));
  /** @type {Map<string, number>} */
  const definitions = new Map();
  for (const [position, crate] of crates.entries()) {
    for (const [id, summary] of Object.entries(crate.paths)) {
      if (summary.crate_id === 0) definitions.set(definitionKey(summary), position * ID_STRIDE + Number(id));
    }
  }

  /** @type {Crate} */
  const merged = { ...crates[0], index: {}, paths: {}, external_crates: {} };
  for (const [position, crate] of crates.entries()) {
    const offset = position * ID_STRIDE;
    /** @param {number} id */
    const isSibling = (id) => names.has(crate.external_crates[id]?.name);
    /** @param {number} id */
    const crateId = (id) => (id === 0 ? 0 : offset + id);
    /** @param {number} id */
    const itemId = (id) => {
      const summary = crate.paths[id];
      return (summary && isSibling(summary.crate_id) ? definitions.get(definitionKey(summary)) : undefined) ?? offset + id;
    };
    for (const [id, external] of Object.entries(crate.external_crates)) merged.external_crates[crateId(Number(id))] = external;
    for (const [id, summary] of Object.entries(crate.paths)) {
      merged.paths[offset + Number(id)] = { ...summary, crate_id: crateId(summary.crate_id) };
    }
    for (const item of Object.values(crate.index)) {
      if (isSibling(item.crate_id) && itemId(item.id) !== offset + item.id) continue;
      merged.index[offset + item.id] = { ...mapIds(item, itemId), crate_id: crateId(item.crate_id), links: {} };
    }
    merged.index[offset + crate.root].inner.module.is_crate = position === 0;
  }

  // A type does not list the impls that a higher crate adds to it.
  for (const item of Object.values(merged.index)) {
    const type = merged.index[item.inner.impl?.for.resolved_path?.id]?.inner;
    const impls = (type?.struct ?? type?.enum)?.impls;
    if (impls && !impls.includes(item.id)) impls.push(item.id);
  }
  return merged;
}
