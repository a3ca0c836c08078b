// Tasks on the page of one person.
import { expect } from "@playwright/test";
import { BRUNO, COMPANY, PHONE } from "../../visual/company.ts";
import { test } from "../../visual/console.ts";

test.use({ ...COMPANY, javaScriptEnabled: false });

test("help with a lost phone", { tag: "@slow" }, async ({ adminConsole: admin, company }) => {
  const [bruno] = await company.joinWithApp(BRUNO);
  await admin.task(async () => {
    await admin.click(admin.section("People"));
    await admin.click(admin.link(BRUNO.name));
    await admin.click(admin.link("Issue recovery link"));
    await admin.main.getByRole("checkbox", { name: "Authenticator app" }).check();
    await admin.click(admin.button("Issue recovery link"));
  });
  await expect(admin.main).toContainText("Removed: Authenticator app.");
  await bruno.account.open();
  await expect(bruno.account.heading).toHaveText("You are signed out");

  const newPhone = await company.newBrowser(BRUNO, PHONE);
  const link = newPhone.at(await admin.secret.innerText());
  await link.open();
  await link.press("Send code");
  await newPhone.signIn.type(await newPhone.readCode(BRUNO.address));
  await newPhone.addApp();
  await admin.click(admin.link(`Back to ${BRUNO.name}`));
  await expect(admin.main).toContainText("Bruno Keller can sign in. They have a second factor, but no passkey.");
  await expect(admin.main).toContainText("Signed in with a recovery link");
});

test("disable a leaver", { tag: "@slow" }, async ({ adminConsole: admin, company }) => {
  company.addApplications("Wiki", "Payroll");
  const [bruno] = await company.joinWithApp(BRUNO);
  await bruno.use("Wiki");
  await admin.task(async () => {
    await admin.click(admin.section("People"));
    await admin.click(admin.link(BRUNO.name));
    await admin.click(admin.link("Disable"));
    await expect(admin.main.getByRole("heading", { name: "Disable Bruno Keller?" })).toBeVisible();
    await expect(admin.main).toContainText("They lose access to Wiki.");
    await admin.click(admin.button("Disable"));
  });
  await expect(admin.main).toContainText("Bruno Keller was disabled.");
  await expect(admin.main).toContainText("Bruno Keller cannot sign in. The account is disabled.");
  await bruno.visit("Wiki");
  await expect(bruno.page).toHaveURL(/\/sign-in/);
});
