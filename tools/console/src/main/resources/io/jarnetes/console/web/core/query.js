import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import { asApiError, request } from "./api.js";

const REST_MILLIS = 250;
const RETRY_MILLIS = 1500;

/**
 * @template T
 * @typedef {object} Result
 * @property {T} [data]
 * @property {Params} [asked] the parameters that gave this data
 * @property {import("./api.js").ApiError} [error]
 */

/**
 * Keeps the answer to a GET up to date. The previous answer stays until the next one is there, so
 * that nothing flickers; give the component a `key` where that would mislead.
 *
 * @template {keyof Api.Routes} P
 * @param {P} path
 * @param {Params | (() => Params)} params a function is called anew for each request
 * @param {{ version?: unknown, everyMillis?: number }} [refresh] when to ask again
 * @returns {Result<Api.Routes[P]>}
 */
export function useQuery(path, params, { version, everyMillis } = {}) {
  const [result, setResult] = useState(/** @type {Result<Api.Routes[P]>} */ ({}));
  const pacer = useMemo(() => new Pacer(), []);
  pacer.task = async () => {
    if (document.hidden) return RETRY_MILLIS;
    try {
      const asked = typeof params === "function" ? params() : params;
      setResult({ data: await request(path, asked), asked });
      return everyMillis;
    } catch (thrown) {
      const error = asApiError(thrown);
      setResult(({ data }) => ({ error, data: error.temporary ? data : undefined }));
      return error.temporary || everyMillis ? RETRY_MILLIS : undefined;
    }
  };
  useLayoutEffect(() => pacer.runWithin(0), [path, JSON.stringify(params)]);
  useLayoutEffect(() => pacer.runWithin(REST_MILLIS), [version, everyMillis]);
  useLayoutEffect(() => () => pacer.stop(), []);
  return result;
}

/** Runs one task at a time, and folds all wishes meanwhile into one run, so no queue builds up. */
class Pacer {
  /**
   * Returns after how many milliseconds it wants to run again.
   *
   * @type {() => Promise<number | undefined>}
   */
  task = async () => undefined;
  #due = Infinity;
  #timer = 0;
  #running = false;
  #stopped = false;

  /** @param {number} millis */
  runWithin(millis) {
    this.#due = Math.min(this.#due, performance.now() + millis);
    if (this.#running || this.#stopped || this.#due === Infinity) return;
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => this.#run(), this.#due - performance.now());
  }

  stop() {
    this.#stopped = true;
    clearTimeout(this.#timer);
  }

  async #run() {
    this.#due = Infinity;
    this.#running = true;
    const again = await this.task();
    this.#running = false;
    this.runWithin(again ?? Infinity);
  }
}
