// Scenarios for the pages that the employees of an organisation see.
import { type Page, expect } from "@playwright/test";
import { KINDS } from "../fixtures/security-key.ts";
import { BRUNO, CARMEN, type Company, type Employee, PHONE, ZOE } from "./company.ts";

type CompanyScenario = (company: Company, checkpoint: (page: Page, state: string) => Promise<void>) => Promise<void>;

/**
 * Gives Carmen two passkeys, an authenticator app, two browsers with applications and an app password. Ends on her
 * security page, with the details of the first passkey open.
 */
async function fillSecurityPage(company: Company): Promise<Employee> {
  company.addApplications("Calendar", "Chat", "Expenses", "Files", "Payroll", "Wiki");
  const carmen = await company.join(CARMEN);
  const passkey = await carmen.addICloudPasskey();
  await carmen.saveCodes();
  await passkey.setUserPresent(false);
  await carmen.addMethod.open();
  const key = await carmen.addNewKey(KINDS["a USB key with a PIN"]);
  await key.unplug();
  await passkey.setUserPresent(true);
  await carmen.addMethod.open();
  await carmen.addApp();
  await carmen.account.signOut();
  await carmen.signIn.press("Sign in with a passkey");
  await carmen.appPassword.open();
  await carmen.appPassword.create("Thunderbird", "calendar.postern.localhost");
  await carmen.use("Wiki", "Chat", "Files", "Payroll");

  const phone = await company.newBrowser(CARMEN, PHONE);
  await phone.signInWithRecoveryCode(carmen.firstCodes[0]);
  await phone.use("Chat", "Expenses");

  await carmen.account.open();
  await carmen.account.showDetails("iCloud Keychain");
  return carmen;
}

export const companyScenarios: Record<string, CompanyScenario> = {
  async "another device"(company, checkpoint) {
    company.addApplications("Wiki");
    const laptop = await company.join(CARMEN);
    await laptop.addNewKey(KINDS["this device"]);
    await laptop.saveCodes();
    await checkpoint(laptop.page, "another-device-suggested");
    await laptop.at("/account/add/device").open();
    await checkpoint(laptop.page, "another-device");

    const phone = await company.newBrowser(CARMEN, PHONE);
    await phone.signInByEmail(CARMEN.address);
    await checkpoint(phone.page, "another-device-sign-in");
    await phone.signIn.second.chooseMethod("Recovery code");
    await phone.signIn.second.type(laptop.firstCodes[0] ?? "");
    await checkpoint(phone.page, "another-device-nothing-lost");
  },

  async "spare key"(company, checkpoint) {
    const [ada, laptop] = await company.appointAdministratorWithKey();
    const { page, account } = ada;
    await laptop.setUserPresent(false);
    await ada.addMethod.open();
    const spare = await ada.addNewKey(KINDS["a USB key with a PIN"]);
    const offer = ada.at(page.url());
    await page.locator("main summary").click();
    await checkpoint(page, "spare-key-offer");
    await ada.at("/account/security").open();
    await page.locator("#factors summary").last().click();
    await checkpoint(page, "spare-key-security");

    await account.signOut();
    await ada.signIn.press("Sign in with a passkey");
    await ada.admin.open();
    await checkpoint(page, "spare-key-step-up");
    await offer.open();
    await laptop.useInsteadOf(spare);
    await offer.navigate(() => page.locator(".ceremony button").click());
    await checkpoint(page, "spare-key-confirmed");
  },

  async invitation(company, checkpoint) {
    company.addApplications("Chat", "Expenses", "Files", "Wiki");
    const link = await company.inviteInConsole(ZOE);
    const zoe = await company.newBrowser(ZOE);
    const { page, account, addMethod } = zoe;
    await zoe.at(link).open();
    await checkpoint(page, "invitation");
    await account.press("Accept invitation");
    await checkpoint(page, "add-first-method");
    await page.evaluate(
      () => (navigator.credentials.create = () => Promise.reject(new DOMException("", "NotAllowedError"))),
    );
    await zoe.button("Add a passkey").click();
    await page.locator(".note.refused").waitFor();
    await checkpoint(page, "add-first-method-cancelled");
    await addMethod.chooseApp();
    await checkpoint(page, "add-app");
    const app = await zoe.scanQrCode();
    await addMethod.type(app.wrong());
    await account.expand("Can’t scan it?");
    await checkpoint(page, "add-app-wrong-unfolded");
    await addMethod.type(app.now());
    await checkpoint(page, "first-recovery-codes");
    await zoe.saveCodes();
    await checkpoint(page, "employee-home-new");
    await account.signOut();
    await zoe.at(link).open();
    await checkpoint(page, "invitation-used");
    await zoe.at("/invitation#ticket=old").open();
    await checkpoint(page, "invitation-expired");
  },

  async "application sign-in"(company, checkpoint) {
    company.addApplications("Wiki");
    const first = await company.join(ZOE);
    await first.addApp();
    const zoe = await company.newBrowser(ZOE);
    const { page, signIn } = zoe;
    await zoe.visit("Wiki");
    await signIn.passkey.waitFor();
    await checkpoint(page, "sign-in-application");
    await signIn.followLink("Help with signing in");
    await checkpoint(page, "sign-in-help");
    await signIn.followLink("Back to sign-in");
    await signIn.requestCode(ZOE.address);
    await checkpoint(page, "sign-in-application-sent");
    await signIn.type(await zoe.readCode(ZOE.address));
    await checkpoint(page, "sign-in-application-second-step");
    await zoe.at("/nowhere").open();
    await checkpoint(page, "employee-not-found");
  },

  async "employee home"(company, checkpoint) {
    company.addApplications();
    const bruno = await company.join(BRUNO);
    const { page, account } = bruno;
    await bruno.addApp();
    await bruno.saveCodes();
    await account.reload();
    await checkpoint(page, "employee-home");
    await account.openMenu();
    await checkpoint(page, "employee-menu");
    await bruno.visit("Payroll");
    await bruno.button("Add a passkey").waitFor();
    await checkpoint(page, "add-passkey-for-application");
    company.announcePasskeys("Wiki");
    await account.open();
    await checkpoint(page, "employee-home-upcoming-level");
    await account.followLink("Add a passkey");
    await checkpoint(page, "add-passkey-upcoming-level");
    await bruno.addMethod.open();
    await checkpoint(page, "add-method");
  },

  async "employee security"(company, checkpoint) {
    const carmen = await fillSecurityPage(company);
    const { page, account } = carmen;
    await checkpoint(page, "employee-security");
    await account.followLink("Lost a phone or passkey?");
    await checkpoint(page, "lost-device");
    await carmen.at("/account/activity").open();
    await checkpoint(page, "employee-activity");
    await carmen.at("/account/profile").open();
    await checkpoint(page, "employee-profile");
    company.portal.clock.advance(11 * 60);
    await carmen.at("/account/lost").open();
    await checkpoint(page, "lost-device-confirm");
  },

  async "lost passkey"(company, checkpoint) {
    company.addApplications("Payroll");
    const before = await company.join(BRUNO);
    await before.addNewKey(KINDS["this device"]);
    await before.saveCodes();
    const bruno = await company.newBrowser(BRUNO);
    const { page, account } = bruno;
    await bruno.signInWithRecoveryCode(before.firstCodes[0]);
    await checkpoint(page, "lost-device-recovered");
    await account.followLink("Add a method");
    await checkpoint(page, "add-method-needs-approval");
    await bruno.addNewKey(KINDS["this device"]);
    await expect(page.locator(".approval-code")).toBeVisible();
    await checkpoint(page, "lost-device-needs-approval");
  },
};
