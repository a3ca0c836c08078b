// @ts-check
/**
 * Tells the user that a vault has ended, and deals with the offline copy that it leaves behind (its *remnant*). A
 * remnant is never removed unasked, because a thief may have deleted the vault.
 */
import { InputError } from "../error.js";
import { Server } from "../server.js";
import { Vault } from "../vault.js";
import { run } from "./actions.js";
import { focusCard, mentionOfflineCopy, noteDeleted, showCard } from "./cards.js";
import { confirm } from "./confirm.js";
import { notify, text } from "./messages.js";
import { copies } from "./offline.js";
import { clearSecret } from "./secret-form.js";
import { ask } from "./unlock.js";

/**
 * Says on the locked page why the vault does not open, and offers to open or to remove its remnant.
 * @param {import("../error.js").Ended} ended
 * @param {(remnant: Vault) => Promise<void>} enter
 */
export async function explainEnding(ended, enter) {
  const { event, fingerprint } = ended;
  const hasRemnant = (await copies.fingerprints()).includes(fingerprint);
  const isGone = event === "deleted" && !hasRemnant;
  if (isGone) noteDeleted();
  clearSecret("open");
  showCard(isGone ? "begin" : "secret");
  focusCard();

  // Ask for the secret again, because these buttons stay on the locked page, where anybody could press them later.
  async function open() {
    const remnant = await unlockRemnant(fingerprint);
    await (remnant ? run(() => enter(remnant)) : explainEnding(ended, enter));
  }
  async function remove() {
    if (!(await removeCopies([fingerprint], text(event), "offline-off"))) await explainEnding(ended, enter);
  }
  notify(`ended-${event}`, {}, hasRemnant ? { name: "remnant", then: [open, remove] } : undefined);
}

/** @param {string} fingerprint @returns {Promise<Vault | null>} `null` if the user cancels */
async function unlockRemnant(fingerprint) {
  let remnant = null;
  const answer = await ask("remnant", async (secret, isFromPasskey) => {
    const opened = await Vault.openRemnant(secret, new Server(), copies);
    if (opened?.identity.fingerprint !== fingerprint)
      throw new InputError(isFromPasskey ? "other-passkey" : "other-secret");
    remnant = opened;
  });
  return answer === "unlocked" ? remnant : null;
}

/**
 * Offers to remove the copies of other vaults, when a vault gets its first copy in this browser. That is what happens
 * when somebody brings a new secret to a device that has never seen the old one end.
 * @param {string[]} before the fingerprints of the copies that this browser had before it opened the vault
 * @param {Vault} open
 */
export function offerToRemoveOthers(before, open) {
  if (before.length === 0 || before.includes(open.identity.fingerprint)) return;
  const remove = () => removeCopies(before, text("other-copies"), "others-removed");
  notify("other-copies", {}, { name: "remove-others", then: remove });
}

/**
 * Asks the user, and returns whether the copies were removed.
 * @param {string[]} fingerprints
 * @param {string} detail
 * @param {string} message reports the removal
 */
async function removeCopies(fingerprints, detail, message) {
  if (!(await confirm("discard", detail))) return false;
  await run(async () => {
    for (const fingerprint of fingerprints) await copies.remove(fingerprint);
    await mentionOfflineCopy();
    notify(message);
  });
  return true;
}
