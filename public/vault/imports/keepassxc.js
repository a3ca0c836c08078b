// @ts-check
/** CSV exports of KeePassXC (github.com/keepassxreboot/keepassxc). Only entries with an OTP secret are read. */
import { fieldsOf } from "../otpauth.js";
import { headOf, rowsOf } from "./csv.js";
import { collect, unlessTrashed } from "./outcome.js";

export const name = "KeePassXC";

/** The export marks the recycle bin only by its name, which is translated. These are the portal's languages. */
const RECYCLE_BIN = /^[^/]*\/(?:Recycle Bin|Papierkorb|Corbeille)(?:\/|$)/u;

/** @param {import("./file.js").Content} file */
export function recognises({ json, text }) {
  const head = json === undefined ? headOf(text) : [];
  return ["Group", "Title", "TOTP"].every((column) => head.includes(column));
}

/** @param {import("./file.js").Content} file */
export function read({ text }) {
  const rows = rowsOf(text).filter(({ TOTP }) => TOTP);
  // The URI repeats the entry's names, with placeholders for empty ones.
  return collect(rows, ({ Group = "", TOTP = "", Title, Username }) =>
    unlessTrashed(RECYCLE_BIN.test(Group), { ...fieldsOf(TOTP), issuer: Title, account: Username }),
  );
}
