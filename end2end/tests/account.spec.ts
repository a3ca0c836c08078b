// Managing an account: its address, its data, its factors, and its deletion.
import { readFile } from "node:fs/promises";
import { expect, test } from "../fixtures/test.ts";
import { ADA } from "../pages/visitor.ts";
import { texts } from "../pages/texts.ts";
import { COOLDOWN_SECONDS } from "../fixtures/clock.ts";

test.use({ letters: "mail server" });

const GRACE = "grace@example.org";

for (const javaScriptEnabled of [true, false]) {
  test.describe(javaScriptEnabled ? "with scripts" : "without scripts", () => {
    test.use({ javaScriptEnabled });

    test("an account is deleted by typing its address, and the next sign-in makes a new one", async ({ visitor, mail }) => {
      const { account, deleteAccount, signIn } = visitor;
      await visitor.signsIn();
      const app = await visitor.addsApp();
      await account.followLink("Delete account");
      await deleteAccount.hasHeading("Delete your account?");
      await deleteAccount.type("");
      await deleteAccount.says("The email address is missing.");
      await deleteAccount.type(GRACE);
      await deleteAccount.says("That is not the email address of this account.");
      await deleteAccount.type("Ada@Example.ORG");
      await signIn.says("Your account and all its data have been deleted.");
      const letter = await mail?.read(ADA, /: Your account was deleted$/);
      expect(letter?.text).not.toContain("/not-me");
      await account.open();
      await signIn.hasHeading("Sign in");
      await visitor.signsIn();
      await account.says("Your account has been created.");
      await expect(account.factors).toHaveCount(0);
      await expect(account.events).toHaveCount(1);
      expect(visitor.watch.document(visitor.page).body).not.toContain(app.key);
    });

    test("a factor is removed on a page that says what that means, the last one above all", async ({ visitor, newVisitor, mail }) => {
      const { account, removeFactor, signIn } = visitor;
      await visitor.signsIn();
      await visitor.addsApp();
      await visitor.addsToken();
      const other = await newVisitor();
      await account.removes("Counter token");
      await removeFactor.hasHeading("Remove Counter token?");
      await expect(removeFactor.note).toHaveCount(0);
      await removeFactor.followLink("Cancel");
      await expect(account.factors).toHaveCount(2);
      await account.removes("Counter token");
      await removeFactor.confirm();
      await account.says("Counter token has been removed.");
      expect((await mail?.read(ADA, /: A factor was removed from your account$/))?.text).toContain("Counter token");

      await account.removes("Authenticator app");
      await removeFactor.says("This is your last second factor.", "anyone who can read your mailbox can sign in");
      await expect(removeFactor.page.getByText("you will have to sign in again")).toHaveCount(0);
      await removeFactor.confirm();
      await account.says("Authenticator app has been removed.");
      await account.isAt(1, "email only");
      await expect(account.part("Factors")).toContainText("You have not added a second factor.");
      await other.signsIn();
      await other.account.isOf(ADA);
      await account.signOut();
      await signIn.says("You are signed out.");
    });

    test("a factor is renamed, and a name that does not fit comes back", async ({ visitor }) => {
      const { account, signIn } = visitor;
      await visitor.signsIn();
      await visitor.addsApp();
      await account.rename("Authenticator app", "x".repeat(41));
      await account.says("That name can’t be used.");
      await expect(account.factor("Authenticator app").getByLabel("New name")).toHaveValue("x".repeat(41));
      await account.rename("Authenticator app", `<b>Ada's</b> "phone" & more`);
      await account.says("The new name has been saved.");
      await expect(account.factors.getByRole("heading")).toHaveText([`<b>Ada's</b> "phone" & more`]);
      await account.signOut();
      await visitor.signsIn();
      await expect(signIn.page.locator(".challenge")).toContainText(`<b>Ada's</b> "phone" & more`);
    });

    test("step-up asks for a factor and leads back, though nothing waits behind it", async ({ visitor }) => {
      const { account, stepUp } = visitor;
      await visitor.signsIn();
      const app = await visitor.addsApp();
      await stepUp.open();
      await stepUp.hasHeading("Confirm it’s you");
      await stepUp.type(app.wrong());
      await stepUp.says(texts.wrongCode);
      await stepUp.type(app.next());
      await account.says("Identity confirmed.", "You will not be asked again for 10 minutes.");
      await expect(account.events.first()).toContainText("Identity confirmed with Authenticator app");
      await stepUp.open();
      await stepUp.followLink("Cancel and change nothing");
      await account.isOf(ADA);
    });

    test("where there is nothing else, step-up asks for the mail, after the same pause", async ({ visitor }) => {
      const { account, stepUp } = visitor;
      await visitor.signsIn();
      await stepUp.open();
      await expect(stepUp.page.getByText(`We will email a code to ${ADA}, the address of this account.`)).toBeVisible();
      await stepUp.press("Send code");
      await stepUp.says(texts.sentAMomentAgo);
      await stepUp.followLink("Cancel and change nothing");
      await account.isOf(ADA);
    });
  });
}

test("another address is proved, told to both, and ends the other sessions", async ({ visitor, newVisitor, mail, portal }) => {
  await visitor.page.clock.install();
  const other = await newVisitor();
  await visitor.signsIn();
  await other.signsIn();
  const { account, changeAddress, signIn } = visitor;
  await account.followLink("Change email address");
  await changeAddress.askFor("grace");
  await changeAddress.says(texts.notAnAddress);
  await changeAddress.askFor(ADA);
  await changeAddress.says("This is your current email address.");
  await changeAddress.askFor(GRACE);
  // The pause between two codes in one session, after the code of the sign-in. The page counts down by itself.
  await changeAddress.says(texts.sentAMomentAgo);
  portal.clock.advance(COOLDOWN_SECONDS);
  await visitor.page.clock.fastForward(COOLDOWN_SECONDS * 1000);
  await changeAddress.says(texts.sendNow);
  await changeAddress.askFor(GRACE);
  await changeAddress.hasHeading("Enter the code from the new mailbox");
  await changeAddress.type("12345");
  await changeAddress.says(texts.notAnEmailCode);
  await changeAddress.type((await mail?.code(GRACE)) ?? "");
  await account.says(`Your email address is now ${GRACE}.`);
  await account.isOf(GRACE);
  for (const to of [ADA, GRACE]) {
    const letter = await mail?.read(to, /: The email address of your account was changed$/);
    expect(letter?.text).toContain("/not-me?ticket=");
    expect(letter?.text).not.toContain(GRACE);
  }
  await other.account.reload();
  await other.account.hasHeading("You are signed out");

  await account.signOut();
  await visitor.signsIn(GRACE);
  await account.isOf(GRACE);
  await account.signOut();
  // The owner of the old address can restore it for a week. Until then nobody else can create an account with it.
  await visitor.signsIn(ADA);
  await signIn.says("An account recently changed its email address from this one to another.");
});

test("everything but secrets is taken out as a file", async ({ visitor, mail }) => {
  const { page } = visitor;
  await visitor.signsIn();
  const app = await visitor.addsApp();
  const token = await visitor.addsToken();
  const codes = visitor.firstCodes;
  const saving = page.waitForEvent("download");
  await page.getByRole("button", { name: "Export data" }).click();
  const file = await saving;
  expect(file.suggestedFilename()).toMatch(/\.json$/);
  const text = await readFile(await file.path(), "utf8");
  const told = JSON.parse(text);
  expect(told).toMatchObject({ address: ADA, sessions: [{ browser: "Chrome on Linux" }] });
  expect(told.factors.map(({ name }: { name: string }) => name)).toEqual(expect.arrayContaining(["Authenticator app", "Counter token"]));
  expect(told.activity.length).toBeGreaterThanOrEqual(4);
  for (const secret of [app.key, token.replaceAll(" ", ""), ...codes, ...codes.map((code) => code.slice(5))]) expect(text).not.toContain(secret);
  for (const { value } of await page.context().cookies()) expect(text).not.toContain(value);
  await mail?.read(ADA, /: The data of your account was exported$/);
});
