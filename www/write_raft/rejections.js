// Finds unhandled promise rejections, for which the interpreter has no hook. Runs in the interpreter, like node.js.

/**
 * Watches the promises that `Promise` and `then` create. The promises of async functions are passed to `watch` by the code that
 * source.js inserts.
 * @param {typeof globalThis} realm
 */
export function trackRejections(realm) {
  const NativePromise = realm.Promise;
  const prototype = NativePromise.prototype;
  const then = prototype.then;
  const handled = new WeakSet();
  /** @type {[promise: object, reason: unknown][]} */
  const rejected = [];
  let isWatching = false;

  /** @type {<T extends object>(promise: T) => T} */
  const watch = (promise) => {
    isWatching = true;
    then.call(promise, undefined, (reason) => rejected.push([promise, reason]));
    isWatching = false;
    return promise;
  };
  Object.defineProperties(prototype, {
    // Both `await` and `then` read the constructor of the promise that they handle.
    constructor: {
      get() {
        if (!isWatching) handled.add(this);
        return NativePromise;
      },
    },
    // oxlint-disable-next-line no-thenable
    then: { value(/** @type {any} */ onValue, /** @type {any} */ onError) { return watch(then.call(this, onValue, onError)); } },
  });
  realm.Promise = new Proxy(NativePromise, { construct: (target, values, subclass) => watch(Reflect.construct(target, values, subclass)) });

  return {
    watch,
    /** Throws the reason of the first rejected promise that has no handler. Call it when no jobs are pending. */
    throwUnhandled() {
      for (const [promise, reason] of rejected.splice(0)) if (!handled.has(promise)) throw reason;
    },
  };
}
