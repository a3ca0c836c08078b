// The sessions of an account, and how its owner ends them: one at a time, all at once, or by the link in an email.
import { expect, test } from "../fixtures/test.ts";
import { texts } from "../pages/texts.ts";
import { ADA } from "../pages/visitor.ts";

test.use({ mailDelivery: "mail server" });

test("session ended from another browser gets 401 at its next request", { tag: "@redis" }, async ({ visitor, newVisitor, mail }) => {
  const other = await newVisitor();
  await visitor.signInByEmail();
  await other.signInByEmail();
  const { account } = visitor;
  await account.show("Security");
  await expect(account.devices).toHaveCount(2);
  await expect(account.devices.first()).toContainText("This device");
  await expect(account.devices.nth(1)).toContainText("Chrome on Linux");
  await account.signOutDevice(1);
  await account.expectMessage("The device is signed out.", "Anyone using it has to sign in again.");
  await expect(account.devices).toHaveCount(1);
  await mail?.read(ADA, /: Sessions of your account were ended$/);

  await other.account.reload();
  await other.account.expectHeading("You are signed out");
  expect(other.monitor.document(other.page).status).toBe(401);
  await other.account.press("Sign in again");
  await other.signIn.expectHeading(texts.signIn);
  await account.open();
  await account.expectAddress(ADA);
});

test("ending all other sessions keeps the current one", { tag: "@slow" }, async ({ visitor, newVisitor }) => {
  const others = [await newVisitor(), await newVisitor()];
  for (const one of [visitor, ...others]) await one.signInByEmail();
  const { account, endSessions } = visitor;
  await account.show("Security");
  await account.followLink("Sign out all other devices");
  await expect(endSessions.page.getByText("You are signed in on 2 other devices. You stay signed in here.")).toBeVisible();
  await endSessions.confirm();
  await account.expectMessage("All other sessions have ended.", "You are signed in only here.");
  await expect(account.devices).toHaveCount(1);
  for (const one of others) {
    await one.account.open();
    await one.account.expectHeading("You are signed out");
  }
  await endSessions.open();
  await expect(endSessions.page.getByText("You are signed in only here.")).toBeVisible();
});

test("enabling two-factor authentication ends other sessions and rejects their forms", { tag: "@slow" }, async ({ visitor, newVisitor }) => {
  const other = await newVisitor();
  await visitor.signInByEmail();
  await other.signInByEmail();
  await other.account.show("Profile and data");
  await visitor.enrolTotp();
  await other.account.press("Export data");
  await other.account.expectHeading("You are signed out");
  await visitor.account.show("Activity");
  await expect(visitor.account.events.first()).toBeVisible();
  await expect(visitor.account.events.filter({ hasText: "Data exported" })).toHaveCount(0);
});

test("'This wasn't me' link ends all sessions and suspends the factor", async ({ visitor, newVisitor, mail }) => {
  const { account } = visitor;
  await visitor.signInByEmail();
  await visitor.enrolTotp();
  const email = await mail?.read(ADA, /: A sign-in method was added to your account$/);
  const link = new URL(email?.text?.match(/^http\S+ticket=\S+$/m)?.[0] ?? "");

  const third = await newVisitor();
  const notMe = third.at(link.pathname + link.search);
  await notMe.open();
  await notMe.expectHeading("Was this you?");
  await expect(notMe.page.locator(".facts")).toContainText("Added a sign-in method");
  // Opening the page changes nothing.
  await account.reload();
  await account.expectAddress(ADA);
  await notMe.press("This wasn’t me");
  await notMe.expectHeading("Everyone has been signed out");
  await mail?.read(ADA, /: Everyone was signed out of your account$/);
  await account.reload();
  await account.expectHeading("You are signed out");

  await third.signInByEmail();
  await third.signIn.expectHeading("You need a recovery link");
});

test("'This wasn't me' link opened while signed in shows the result and signs out", { tag: "@slow" }, async ({ visitor, mail }) => {
  await visitor.signInByEmail();
  const email = await mail?.read(ADA, /: Your account was created$/);
  const link = new URL(email?.text?.match(/^http\S+ticket=\S+$/m)?.[0] ?? "");
  const notMe = visitor.at(link.pathname + link.search);
  await notMe.open();
  await notMe.press("This wasn’t me");
  await notMe.expectHeading("Everyone has been signed out");
  await visitor.account.open();
  await visitor.signIn.expectHeading(texts.signIn);
});

test("truncated 'This wasn't me' link shows an error", { tag: "@slow" }, async ({ visitor }) => {
  for (const path of ["/not-me", "/not-me?ticket=", "/not-me?ticket=abc"]) {
    await visitor.at(path).open();
    await visitor.at(path).expectHeading("This link no longer works");
  }
  await visitor.account.followLink("Sign in", visitor.page.getByRole("main"));
  await visitor.signIn.expectHeading(texts.signIn);
});
