// @ts-check
/** Runs actions one after another, so that none sees the intermediate state of another. */
import { ApiError } from "./error.js";

export class ActionQueue {
  /** @type {Promise<unknown>} */
  #last = Promise.resolve();
  #stale = false;
  #reload;

  /** @param {() => Promise<void>} reload loads the server's state, before the first action after an ApiError */
  constructor(reload) {
    this.#reload = reload;
  }

  /**
   * @template T
   * @param {() => Promise<T>} fn
   * @returns {Promise<T>}
   */
  run(fn) {
    const task = this.#last.then(async () => {
      if (this.#stale) await this.#reload();
      this.#stale = false;
      return fn();
    });
    this.#last = task.catch((error) => {
      this.#stale ||= error instanceof ApiError;
    });
    return task;
  }
}
