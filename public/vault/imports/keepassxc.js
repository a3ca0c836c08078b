// @ts-check
/** CSV exports of KeePassXC (github.com/keepassxreboot/keepassxc). Only entries with an OTP secret are read. */
import { fieldsOf } from "../otpauth.js";
import { headOf, rowsOf } from "./csv.js";
import { collect } from "./outcome.js";

export const name = "KeePassXC";

/** @param {import("./file.js").Content} file */
export function recognises({ json, text }) {
  const head = json === undefined ? headOf(text) : [];
  return ["Group", "Title", "TOTP"].every((column) => head.includes(column));
}

/** @param {import("./file.js").Content} file */
export function read({ text }) {
  const rows = rowsOf(text).filter(({ TOTP }) => TOTP);
  // The URI repeats the entry's names, with placeholders for empty ones.
  return collect(rows, ({ TOTP = "", Title, Username }) => ({ ...fieldsOf(TOTP), issuer: Title, account: Username }));
}
