// `structuredClone`, which the interpreter lacks. Runs in the interpreter, like node.js.

/**
 * Returns the function `structuredClone`.
 * @param {typeof globalThis} realm
 */
export function createStructuredClone(realm) {
  const { Array, ArrayBuffer, Error, Map, Object, RegExp, Set } = realm;

  /** @type {(value: any, copies: Map<object, object>) => any} */
  const clone = (value, copies) => {
    const type = typeof value;
    if (type !== "function" && type !== "symbol" && (type !== "object" || value === null)) return value;
    if (copies.has(value)) return copies.get(value);
    const copy = type === "object" && shell(value, copies);
    if (!copy) throw Object.assign(new Error(`${String(value)} could not be cloned.`), { name: "DataCloneError" });
    copies.set(value, copy);
    if (Array.isArray(copy) || Object.getPrototypeOf(copy) === Object.prototype) {
      for (const key of Object.keys(value)) copy[key] = clone(value[key], copies);
    } else if (copy instanceof Map) {
      for (const [key, item] of value) copy.set(clone(key, copies), clone(item, copies));
    } else if (copy instanceof Set) {
      for (const item of value) copy.add(clone(item, copies));
    }
    return copy;
  };

  /**
   * Returns a copy of an object without its items and properties, or `undefined` if it cannot be cloned.
   * @type {(value: any, copies: Map<object, object>) => any}
   */
  const shell = (value, copies) => {
    if (Array.isArray(value)) return Array(value.length);
    if (Object.getPrototypeOf(value) === Object.prototype) return new Object();
    if (value instanceof Map) return new Map();
    if (value instanceof Set) return new Set();
    if (value instanceof RegExp) return new RegExp(value);
    if (value instanceof ArrayBuffer) return value.slice(0);
    if (ArrayBuffer.isView(value)) {
      return Reflect.construct(value.constructor, [clone(value.buffer, copies), value.byteOffset, Reflect.get(value, "length") ?? value.byteLength]);
    }
    if (value instanceof Error) {
      const Type = [realm.RangeError, realm.ReferenceError, realm.SyntaxError, realm.TypeError].find(({ name }) => name === value.name) ?? Error;
      return Object.assign(new Type(value.message), { stack: value.stack });
    }
    if ([realm.Number, realm.String, realm.Boolean, realm.BigInt].some((Type) => value instanceof Type)) return Object(value.valueOf());
    return [realm.Promise, realm.WeakMap, realm.WeakSet, realm.WeakRef].some((Type) => value instanceof Type) ? undefined : new Object();
  };

  return (/** @type {unknown} */ value) => clone(value, new Map());
}
