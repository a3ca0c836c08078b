// @ts-check
/** Divides the label of a key, such as `GitHub:ada`, into the issuer and the account. */

/** Some websites write a space as `+` in the label too. @param {string} name */
const plain = (name) => name.replaceAll("+", " ").trim().toLowerCase();

/**
 * Returns the names of a key. Without an `issuer`, the label is split at its first colon. Otherwise the account is the
 * whole label, less a prefix that only repeats the issuer: in `Slack (Choir):ada`, the prefix tells two accounts apart.
 * @param {string[]} parts the label, split at its colons
 * @param {string} issuer as it is given beside the label, or empty
 */
export function namesOfLabel(parts, issuer) {
  const [prefix = "", ...rest] = parts;
  if (rest.length === 0) return { issuer, account: prefix };
  if (issuer === "") return { issuer: prefix, account: rest.join(":") };

  const label = parts.join(":");
  const [names, issuerParts] = [label.split(":"), issuer.split(":").length];
  const repeatsIssuer = names.length > issuerParts && plain(names.slice(0, issuerParts).join(":")) === plain(issuer);
  return { issuer, account: repeatsIssuer ? names.slice(issuerParts).join(":") : label.replace(/^:+/u, "") };
}
