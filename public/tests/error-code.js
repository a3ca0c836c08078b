// Helper for testing validation errors.
import { InputError } from "../vault/error.js";

/** Returns the code of the InputError that a call throws, or `null` if it throws none. @param {() => unknown} fn */
export function errorCode(fn) {
  try {
    fn();
  } catch (error) {
    if (error instanceof InputError) return error.code;
    throw error;
  }
  return null;
}
