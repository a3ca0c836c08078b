// @ts-check
/** Searching without regard to case and accents. */

// In the browser's own language, an accented letter can be a letter of its own.
const COLLATOR = new Intl.Collator("en", { sensitivity: "base" });

/** Returns whether `term` is a part of `text`. @param {string} text @param {string} term */
export function contains(text, term) {
  const whole = text.normalize();
  const part = term.trim().normalize();
  for (let start = 0; start + part.length <= whole.length; start++) {
    if (COLLATOR.compare(whole.slice(start, start + part.length), part) === 0) return true;
  }
  return false;
}
