// Managing an account: its address, its factors, and its deletion.
import { expect, test } from "../../fixtures/test.ts";
import { ADA } from "../../pages/visitor.ts";
import { texts } from "../../pages/texts.ts";

test.use({ mailDelivery: "mail server" });

const GRACE = "grace@example.org";

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test(
    "after an account is deleted and its address released, the next sign-in creates an empty one",
    { tag: "@slow" },
    async ({ visitor, mail }) => {
      const { account, deleteAccount, signIn } = visitor;
      await visitor.signInByEmail();
      const app = await visitor.enrolTotp();
      await account.show("Profile and data");

      await account.followLink("Delete account");
      await deleteAccount.expectHeading("Delete your account?");

      await deleteAccount.type("");
      await deleteAccount.expectMessage("The email address is missing.");

      await deleteAccount.type(GRACE);
      await deleteAccount.expectMessage("That is not the email address of this account.");

      await visitor.page.getByLabel("Allow a new account with this address").check();
      await deleteAccount.type("Ada@Example.ORG");
      await signIn.expectMessage("Your account has been deleted.");

      const email = await mail?.read(ADA, /: Your account was deleted$/);
      expect(email?.text).not.toContain("/not-me");

      await account.open();
      await signIn.expectHeading(texts.signIn);

      await visitor.signInByEmail();
      await account.expectMessage("Your account has been created.");

      await account.show("Security");
      await expect(account.factors).toHaveCount(0);
      expect(visitor.monitor.document(visitor.page).body).not.toContain(app.key);

      await account.show("Activity");
      await expect(account.events).toHaveCount(1);
    },
  );

  test("removing a factor needs confirmation, with a warning for the last one", async ({
    visitor,
    newVisitor,
    mail,
  }) => {
    const { account, removeFactor, signIn } = visitor;
    await visitor.signInByEmail();
    await visitor.enrolTotp();
    await visitor.enrolHotp();
    const other = await newVisitor();
    await account.startRemoval("Hardware token");
    await removeFactor.expectHeading("Remove Hardware token?");
    await expect(removeFactor.note).toHaveCount(0);
    await removeFactor.followLink("Cancel");
    await expect(account.factors).toHaveCount(2);
    await account.startRemoval("Hardware token");
    await removeFactor.confirm();
    await account.expectMessage("The method “Hardware token” has been removed.");
    expect((await mail?.read(ADA, /: A sign-in method was removed from your account$/))?.text).toContain(
      "Hardware token",
    );

    await account.startRemoval("Authenticator app");
    await removeFactor.expectMessage(
      "This is your last second factor.",
      "anyone who can read your mailbox can sign in",
    );
    await expect(removeFactor.page.getByText("you may have to sign in again")).toHaveCount(0);
    await removeFactor.confirm();
    await account.expectMessage("The method “Authenticator app” has been removed.");
    await account.expectSignedInWith("email only");
    await expect(account.part("Sign-in methods")).toContainText("Anyone who can read your mailbox can sign in.");
    await other.signInByEmail();
    await other.account.expectAddress(ADA);
    await account.signOut();
    await signIn.expectMessage("You are signed out.");
  });

  test(
    "renaming a factor escapes markup and rejects a name that is too long",
    { tag: "@slow" },
    async ({ visitor }) => {
      const { account, signIn } = visitor;
      await visitor.signInByEmail();
      await visitor.enrolTotp();

      await account.rename("Authenticator app", "x".repeat(41));
      await account.expectMessage("That name can’t be used.");
      await expect(account.newName).toHaveValue("x".repeat(41));

      await account.rename("Authenticator app", `<b>Ada's</b> "phone" & more`);
      await account.expectMessage("The new name has been saved.");
      await expect(account.factorNames).toHaveText([`<b>Ada's</b> "phone" & more`]);

      await account.signOut();
      await visitor.signInByEmail();
      await expect(signIn.page.locator(".challenge")).toContainText(`<b>Ada's</b> "phone" & more`);
    },
  );

  test("step-up finishes the action that it names, and a reload does not repeat it", async ({ visitor, portal }) => {
    const { page, stepUp } = visitor;
    await visitor.signInByEmail();
    const app = await visitor.enrolTotp();
    portal.clock.advance(11 * 60);
    await page.goto("/api-keys");
    await page.locator("#name").fill("Shop");
    await stepUp.press("Create key");
    await expect(page.locator(".action-summary dd")).toHaveText(["Create API key", "Shop"]);

    await stepUp.type(app.ahead(11 * 60));
    await stepUp.expectHeading("Your key for Shop");
    await page.reload();
    await page.goto("/api-keys");
    await expect(page.locator(".item-title strong")).toHaveText(["Shop"]);
  });

  test("step-up without a pending action verifies a factor and returns to the account", async ({ visitor }) => {
    const { account, stepUp } = visitor;
    await visitor.signInByEmail();
    const app = await visitor.enrolTotp();

    await stepUp.open();
    await stepUp.expectHeading("Confirm it’s you");

    await stepUp.type(app.wrong());
    await stepUp.expectMessage(texts.wrongCode);

    await stepUp.type(app.next());
    await account.expectMessage("Identity confirmed.", "You will not be asked again for 10 minutes.");

    await account.show("Activity");
    await expect(account.events.first()).toContainText("Identity confirmed with Authenticator app");

    await stepUp.open();
    await stepUp.press("Cancel and change nothing");
    await account.expectAddress(ADA);
  });
});

test(
  "changing the email address notifies both addresses and ends other sessions",
  { tag: "@slow" },
  async ({ visitor, newVisitor, mail }) => {
    const other = await newVisitor();
    await visitor.signInByEmail();
    await other.signInByEmail();
    const { account, changeAddress, signIn } = visitor;
    await account.show("Profile and data");
    await account.followLink("Change email address");
    await changeAddress.requestCode("grace");
    await changeAddress.expectMessage(texts.notAnAddress);
    await changeAddress.requestCode(ADA);
    await changeAddress.expectMessage("This is your current email address.");
    await changeAddress.requestCode(GRACE);
    await changeAddress.expectHeading("Check your email");
    await changeAddress.type("12345");
    await changeAddress.expectMessage(texts.notAnEmailCode);
    await changeAddress.type((await mail?.code(GRACE)) ?? "");
    await account.expectMessage(`Your email address is now ${GRACE}.`);
    await expect(account.part("Email address")).toContainText(GRACE);
    for (const to of [ADA, GRACE]) {
      const email = await mail?.read(to, /: The email address of your account was changed$/);
      expect(email?.text).toContain("/not-me#ticket=");
      if (to !== GRACE) expect(email?.text).not.toContain(GRACE);
    }
    await other.account.reload();
    await other.account.expectHeading("You are signed out");

    await account.signOut();
    await visitor.signInByEmail(GRACE);
    await account.expectAddress(GRACE);
    await account.signOut();
    // The owner of the old address can restore it for a week. Until then nobody else can create an account with it.
    await visitor.signInByEmail(ADA);
    await signIn.expectMessage("belonged to an account that recently switched to another address.");
  },
);
