// Scenarios for the pages of an account, in every state reachable without a long wait.
import { hotpCode } from "../fixtures/authenticator.ts";
import { SecurityKey } from "../fixtures/security-key.ts";
import { t } from "../pages/i18n.ts";
import { ADA } from "../pages/visitor.ts";
import type { Scenario } from "./scenarios.ts";

export const accountScenarios: Record<string, Scenario> = {
  async "sign-up"(visitor, checkpoint) {
    const { signIn, account, stepUp } = visitor;
    await signIn.open();
    await checkpoint("sign-in-ask");
    await signIn.requestCode("ada");
    await checkpoint("sign-in-ask-no-address");
    await signIn.requestCode(ADA);
    await checkpoint("sign-in-sent");
    const code = await visitor.readCode();
    await signIn.type("");
    await checkpoint("sign-in-code-missing");
    await signIn.type(wrongCode(code));
    await checkpoint("sign-in-code-wrong");
    await signIn.resend();
    await checkpoint("sign-in-too-soon");
    await signIn.type(code);
    await checkpoint("account-made");
    await account.open();
    await checkpoint("account-empty");
    await account.show("Security");
    await checkpoint("security-empty");
    await account.show("Profile and data");
    await checkpoint("profile");
    await visitor.at("/account/release-address").open();
    await checkpoint("release-address");
    await visitor.overview.open();
    await checkpoint("overview-signed-in");
    await visitor.totp.open();
    await checkpoint("totp-choose-signed-in");
    await stepUp.open();
    await checkpoint("step-up-mail");
    await account.open();
    await account.signOut();
    await checkpoint("sign-in-signed-out");
  },

  async "application that uses RADIUS"(visitor, checkpoint, portal) {
    const { account, page } = visitor;
    const tile = page.getByRole("link", { name: "Office VPN" });
    portal.apps("add", "Office VPN", "--who", "everyone", "--radius-client", "192.0.2.7");
    await visitor.signInByEmail();
    await account.open();
    await checkpoint("account-radius-needs-app");
    await tile.click();
    await page.getByRole("link", { name: t("Add an authenticator app") }).waitFor();
    await checkpoint("connect-needs-app");
    await visitor.enrolTotp();
    await account.open();
    await checkpoint("account-radius");
    await tile.click();
    await page.getByRole("heading", { name: "Office VPN" }).waitFor();
    await checkpoint("connect");
  },

  async "invalidated sign-in code"(visitor, checkpoint) {
    const { signIn } = visitor;
    await signIn.open();
    await signIn.requestCode(ADA);
    const code = await visitor.readCode();
    for (let tries = 0; tries < 5; tries++) await signIn.type(wrongCode(code));
    await checkpoint("sign-in-void");
  },

  async "second factor"(visitor, checkpoint) {
    const { account, addMethod, recoveryCodes, signIn, passkeys: keys, page } = visitor;
    await SecurityKey.plugIn(page);
    await visitor.signInByEmail("ada.byron.lovelace.of.the.analytical.engine+postern@mathematics.example.org");
    const app = await visitor.enrolTotp();
    await checkpoint("account-app-added");
    await account.startAdding();
    await addMethod.chooseToken();
    await checkpoint("add-token");
    const token = await addMethod.key();
    await addMethod.type(hotpCode(token, 0));
    await keys.open();
    await checkpoint("keys-signed-in");
    await keys.register("The blue key in the upper drawer");
    await checkpoint("account-key-added");
    await account.open();
    await account.renewCodes();
    await checkpoint("recovery-codes");
    const [recovery = ""] = await recoveryCodes.codes();
    await recoveryCodes.confirmSaved();
    await checkpoint("security-full");
    await account.showDetails("Hardware token");
    await checkpoint("security-full-unfolded");
    await account.followLink("Resynchronise");
    await checkpoint("resync-token");
    await account.open();
    await account.rename("Authenticator app", "x".repeat(41));
    await checkpoint("rename-bad-name");
    await account.rename("Authenticator app", "The phone with the broken glass");
    await checkpoint("security-renamed");
    await visitor.totp.open();
    await checkpoint("totp-paired-signed-in");
    await keys.open();
    await checkpoint("keys-of-account");
    await visitor.stepUp.open();
    await checkpoint("step-up-key");
    await visitor.stepUp.chooseMethod("Authenticator app");
    await checkpoint("step-up-totp");
    await account.open();
    await account.signOut();

    await visitor.signInByEmail("ada.byron.lovelace.of.the.analytical.engine+postern@mathematics.example.org");
    await checkpoint("sign-in-key");
    await signIn.second.chooseMethod("Authenticator app");
    await checkpoint("sign-in-totp");
    await signIn.second.type("");
    await checkpoint("sign-in-totp-missing");
    await signIn.second.type(app.wrong());
    await checkpoint("sign-in-totp-wrong");
    for (let tries = 0; tries < 4; tries++) await signIn.second.type(app.wrong());
    await checkpoint("sign-in-totp-throttled");
    await signIn.second.chooseMethod("Hardware token");
    await checkpoint("sign-in-hotp");
    await signIn.second.type(hotpCode(token, 0));
    await checkpoint("sign-in-hotp-spent");
    await signIn.second.chooseMethod("Recovery code");
    await checkpoint("sign-in-recovery");
    await signIn.second.type("not one");
    await checkpoint("sign-in-recovery-malformed");
    await signIn.second.type(recovery.slice(0, -4) + "2222");
    await checkpoint("sign-in-recovery-wrong");
    await signIn.second.type(recovery);
    await checkpoint("lost-device-after-recovery-code");
  },

  async "passkey offer"(visitor, checkpoint) {
    const { account, signIn, page } = visitor;
    await visitor.signInByEmail();
    const app = await visitor.enrolTotp();
    await account.signOut();
    await checkpoint("sign-in-remembered");
    await visitor.signInByEmail();
    await signIn.second.typeOnly(app.next());
    await checkpoint("passkey-offer");
    await page.evaluate(
      () => (navigator.credentials.create = () => Promise.reject(new DOMException("", "NotAllowedError"))),
    );
    await page.locator("form.ceremony button").click();
    await page.locator(".note.refused").waitFor();
    await checkpoint("passkey-offer-cancelled");
  },

  async "account action"(visitor, checkpoint) {
    const { account, removeFactor, endSessions, changeAddress, deleteAccount, signIn } = visitor;
    await visitor.signInByEmail();
    await visitor.enrolTotp();
    await visitor.enrolHotp();
    await account.startRemoval("Hardware token");
    await checkpoint("remove");
    await removeFactor.confirm();
    await checkpoint("security-removed");
    await account.startRemoval("Authenticator app");
    await checkpoint("remove-last");
    await endSessions.open();
    await checkpoint("end-sessions-none");
    await changeAddress.open();
    await checkpoint("address-ask");
    await changeAddress.requestCode(ADA);
    await checkpoint("address-same");
    await changeAddress.requestCode("grace@example.org");
    await checkpoint("address-sent");
    await visitor.emailCode.resend();
    await changeAddress.expectMessage("Wait a moment before you request another code.");
    await checkpoint("address-too-soon");
    await changeAddress.type("000");
    await checkpoint("address-code-malformed");
    await deleteAccount.open();
    await checkpoint("delete");
    await deleteAccount.type("eve@example.org");
    await checkpoint("delete-refused");
    await deleteAccount.type(ADA);
    await checkpoint("sign-in-deleted");
    await signIn.open();
  },

  async "save to account"(visitor, checkpoint) {
    const { saveToAccount, overview, totp, page } = visitor;
    await saveToAccount.open();
    await checkpoint("keep-no-address");
    await visitor.confirmAddress();
    await saveToAccount.open();
    await checkpoint("keep-nothing");
    await SecurityKey.plugIn(page);
    await visitor.enrolTotp();
    await visitor.passkeys.open();
    await visitor.passkeys.register("Blue key");
    await totp.open();
    await overview.open();
    await checkpoint("overview-keep");
    await saveToAccount.open();
    await checkpoint("keep-proof");
    await saveToAccount.touch();
    await checkpoint("keep");
    await saveToAccount.save();
    await checkpoint("account-kept");
  },

  async "existing account"(visitor, checkpoint) {
    const { saveToAccount, account } = visitor;
    await visitor.signInByEmail();
    await account.signOut();
    await visitor.confirmAddress();
    await saveToAccount.open();
    await checkpoint("keep-exists");
  },
};

function wrongCode(code: string): string {
  return code.slice(0, -1) + ((Number(code.at(-1)) + 1) % 10);
}
