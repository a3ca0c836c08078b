// What employees and administrators see once an enrolment window has closed.
import { expect } from "@playwright/test";
import { KINDS } from "../../fixtures/security-key.ts";
import { BRUNO, CARMEN, COMPANY } from "../../visual/company.ts";
import { test } from "../../visual/console.ts";

const DAY_SECONDS = 24 * 60 * 60;

test.use(COMPANY);

test(
  "a late first passkey does not open payroll, and needs attention",
  { tag: "@slow" },
  async ({ company, adminConsole: admin }) => {
    company.addApplications("Payroll");
    const [, app] = await company.joinWithApp(BRUNO);
    company.portal.clock.advance(8 * DAY_SECONDS);

    const phisher = await company.newBrowser(BRUNO);
    await phisher.signInByEmail(BRUNO.address);
    await phisher.signIn.second.type(app.ahead(8 * DAY_SECONDS));
    await phisher.visit("Payroll");
    await expect(phisher.page.getByRole("main")).toContainText("it must also be approved");
    await phisher.addNewKey(KINDS["a synced passkey"]);
    await expect(phisher.account.heading).toContainText("needs a passkey");

    await admin.signInAgain();
    await admin.open();
    await expect(admin.main).toContainText("1 person has a passkey waiting for approval");
    await admin.main.getByRole("listitem").filter({ hasText: "waiting for approval" }).getByRole("link").click();
    await expect(admin.rows).toContainText([BRUNO.name]);
    await admin.link(BRUNO.name).click();
    await expect(admin.main).toContainText("Their new passkey is waiting for approval.");
  },
);

test(
  "an abandoned invitation admits its mailbox again only in a new window",
  { tag: "@slow" },
  async ({ company, adminConsole: admin }) => {
    company.addApplications("Payroll");
    await company.join(CARMEN);
    company.portal.clock.advance(300 * DAY_SECONDS);

    const reader = await company.newBrowser(CARMEN);
    await reader.signInByEmail(CARMEN.address);
    await expect(reader.page.getByRole("main")).toContainText("The time to set up your account has run out");

    await admin.signInAgain();
    await admin.open();
    await admin.section("People").click();
    await admin.link(CARMEN.name).click();
    await expect(admin.link("Issue recovery link")).toBeVisible();
    await admin.button("More").click();
    await admin.link("Open enrolment window").click();
    await admin.click(admin.button("Open enrolment window"));
    await expect(admin.main).toContainText("The enrolment window of Carmen Ruiz is open.");

    const carmen = await company.newBrowser(CARMEN);
    await carmen.signInByEmail(CARMEN.address);
    await carmen.addNewKey(KINDS["a synced passkey"]);
    await carmen.saveCodes();
    await carmen.use("Payroll");
  },
);
