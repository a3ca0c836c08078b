// A walk through the vault, in all its states.
import type { Walk } from "./walks.ts";

const KEY = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const LONG = "ada.byron.lovelace.of.the.analytical.engine@mathematics.example.org";

export const vaultWalks: Record<string, Walk> = {
  async "through a vault"({ vault, page }, seen) {
    await vault.open();
    await seen("vault-closed");
    await vault.openWith("mine");
    await vault.told("That’s not a vault ID.");
    await seen("vault-no-id");
    await vault.openWith("00000000-0000-0000-0000-000000000000");
    await vault.told("Nothing is stored");
    await seen("vault-nothing-stored");
    await vault.do("Create a vault");
    await page.getByRole("group", { name: "Vault ID" }).waitFor();
    await seen("vault-made");
    await vault.do("I’ve saved it");
    await vault.isOpen();
    await seen("vault-empty");
    await vault.add({ key: "1" });
    await vault.told("That’s not a valid setup key.");
    await seen("vault-no-key");
    await vault.add({ key: KEY, issuer: "GitHub", account: "ada" });
    await vault.told("Added.");
    await vault.add({ key: KEY, issuer: "The house of the analytical engine", account: LONG, type: "hotp", counter: 0 });
    await vault.told("Added.");
    await vault.add({ key: KEY.slice(0, 16), issuer: "", account: "old one", type: "totp", old: true });
    await vault.told("Added.");
    await vault.do("Next code for The house of the analytical engine");
    await vault.code("The house of the analytical engine");
    await seen("vault-open");
    await page.locator("summary", { hasText: "More" }).click();
    await seen("vault-menu");
    await page.keyboard.press("Escape");
    await vault.importLinks("otpauth://nothing");
    await vault.told("Nothing was imported.");
    await vault.takeOut();
    await seen("vault-in-and-out");
    await vault.leave();
    await vault.edit("GitHub");
    await vault.dialog.getByText("Advanced settings").click();
    await vault.dialog.getByLabel("Seconds for each code").fill("3");
    await vault.do("Save", vault.dialog);
    await vault.told("A setting is not valid.");
    await seen("vault-edit-bad");
    await vault.leave();
    await vault.edit("old one");
    await vault.do("Show QR code");
    await page.getByRole("img", { name: "QR code of this entry" }).waitFor();
    await seen("vault-edit-old");
    await vault.do("Delete", vault.dialog);
    await vault.told("Deleted.");
    await seen("vault-deleted");
  },
};
