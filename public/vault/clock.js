// @ts-check
/**
 * Estimates the difference between the server's clock and the device's from the `Date` header of responses. The header
 * has whole seconds, so one response only gives a range, which is a second plus the round trip wide. Each further
 * response can narrow that range.
 */
import { now } from "./idle.js";

/** The wall clock has jumped if it has moved by more than this many seconds against the monotonic clock. */
const MIN_JUMP = 1;

export class Clock {
  /**
   * The bounds on the number of seconds to add to the device's clock to get the server's time.
   * @type {{ least: number, most: number } | null}
   */
  #range = null;
  /** The wall clock minus the monotonic one, in seconds, since the last jump. @type {number | null} */
  #lead = null;

  /**
   * Keeps the estimate right when somebody sets the device's clock. A jump forward can also mean that the device has
   * slept, which leaves the difference as it was. So it counts only if it brings the two clocks closer together.
   * @param {import("./idle.js").Instant} [at]
   */
  follow({ wall, monotonic } = now()) {
    const lead = (wall - monotonic) / 1000;
    const jump = lead - (this.#lead ??= lead);
    if (Math.abs(jump) < MIN_JUMP) return;

    this.#lead = lead;
    const wasSet = jump < 0 || Math.abs(this.offset - jump) < Math.abs(this.offset);
    if (this.#range && wasSet) this.#range = { least: this.#range.least - jump, most: this.#range.most - jump };
  }

  /**
   * Narrows the estimate with the `Date` header of a response.
   * @param {string | null} date the value of the header
   * @param {number} sent when the request was sent, in milliseconds since the epoch on the device's clock
   * @param {number} received when the response arrived, on the same clock
   */
  sample(date, sent, received) {
    const server = Date.parse(date ?? "") / 1000;
    if (Number.isNaN(server)) return;
    const range = { least: server - received / 1000, most: server + 1 - sent / 1000 };
    const before = this.#range ?? range;
    const overlap = { least: Math.max(before.least, range.least), most: Math.min(before.most, range.most) };
    // If the ranges do not overlap, one of the clocks was changed in the meantime.
    this.#range = overlap.least <= overlap.most ? overlap : range;
  }

  /** The seconds to add to the device's clock to get the server's time. 0 before the first response. */
  get offset() {
    return this.#range ? (this.#range.least + this.#range.most) / 2 : 0;
  }

  /** The maximum error of `offset`, in seconds. */
  get uncertainty() {
    return this.#range ? (this.#range.most - this.#range.least) / 2 : Infinity;
  }
}
