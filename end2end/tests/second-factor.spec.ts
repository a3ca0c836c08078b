// The second step of a sign-in, with every factor that an account can have.
import { App, tokenCode } from "../fixtures/authenticator.ts";
import { KINDS, SecurityKey } from "../fixtures/security-key.ts";
import { expect, test } from "../fixtures/test.ts";
import { ADA } from "../pages/visitor.ts";
import { texts } from "../pages/texts.ts";

test.use({ letters: "mail server" });

for (const javaScriptEnabled of [true, false]) {
  test.describe(javaScriptEnabled ? "with scripts" : "without scripts", () => {
    test.use({ javaScriptEnabled });

    test("an app is added to an account, asked for by the next sign-in, and wrong codes are told", async ({ visitor, newVisitor, mail }) => {
      await visitor.signsIn();
      await visitor.account.followLink(texts.setUpTotp);
      const app = await visitor.addsApp();
      await visitor.account.says("Authenticator app has been added.", "You will be asked for it when you next sign in.");
      await visitor.account.isAt(2, "email and a code, or a trusted browser");
      expect((await mail?.read(ADA, /: A factor was added to your account$/))?.text).toContain("Authenticator app");

      const other = await newVisitor({ javaScriptEnabled });
      const { signIn, account } = other;
      await other.signsIn();
      await signIn.asksForSecondFactor();
      await expect(signIn.second.middle).toHaveText("Authenticator app");
      await account.open();
      await signIn.asksForSecondFactor();
      await signIn.second.type("");
      await signIn.says(texts.noCode);
      await signIn.second.type(app.wrong());
      await signIn.says(texts.wrongCode);
      await signIn.second.type(app.next());
      await account.isOf(ADA);
      await account.isAt(2, "email and a code, or a trusted browser");
      await expect(account.sessions).toHaveCount(2);
      await expect(account.events.first()).toContainText("Signed in with Authenticator app");
      await mail?.read(ADA, /: Someone signed in from a new browser$/);
    });

    test("a second authenticator app is added under a name, and each of them signs in", async ({ visitor, newVisitor }) => {
      const { totp, account } = visitor;
      await visitor.signsIn();
      const first = await visitor.addsApp();
      await totp.addAnother("x".repeat(41));
      await totp.says("That name can’t be used.");
      await expect(totp.page.getByLabel("Name of the app")).toHaveValue("x".repeat(41));
      await totp.page.getByLabel("Name of the app").fill("Spare phone");
      await totp.press(texts.showQr);
      await totp.type(first.next());
      await totp.says("That code is from an app that you have already set up.");
      const spare = new App(await totp.key());
      await totp.type(spare.now());
      await account.says("Spare phone has been added.");
      await expect(account.factors.getByRole("heading")).toHaveText(["Authenticator app", "Spare phone"]);
      await totp.open();
      await totp.hasHeading("Your authenticator apps");
      const other = await newVisitor({ javaScriptEnabled });
      await other.signsIn();
      await other.signIn.second.type(spare.next());
      await other.account.isOf(ADA);
    });

    test("a token opens the account with its next codes, also after some were skipped", async ({ visitor, newVisitor }) => {
      await visitor.signsIn();
      const token = await visitor.addsToken();
      await visitor.account.says("Counter token has been added.");
      await visitor.account.signOut();
      await visitor.signsIn();
      await visitor.signIn.second.type(tokenCode(token, 0));
      await visitor.signIn.says(texts.usedOrSkipped);
      await visitor.signIn.second.type(tokenCode(token, 6));
      await visitor.account.isAt(2, "email and a code, or a trusted browser");

      const other = await newVisitor({ javaScriptEnabled });
      await other.signsIn();
      await other.signIn.second.type(tokenCode(token, 3));
      await other.signIn.says(texts.usedOrSkipped);
      await other.signIn.second.type(tokenCode(token, 7));
      await other.account.isOf(ADA);
    });

    test("a recovery code opens the account once, and a letter says how many are left", async ({ visitor, newVisitor, mail }) => {
      await visitor.signsIn();
      await visitor.addsApp();
      const [first = "", second = ""] = visitor.firstCodes;
      await mail?.read(ADA, /new recovery codes/);

      const other = await newVisitor({ javaScriptEnabled });
      const { signIn } = other;
      await other.signsIn();
      await expect(signIn.second.middle).toHaveText("Authenticator app");
      await signIn.second.takes("Recovery code");
      await signIn.second.type("not one");
      await signIn.says("That is not a recovery code.");
      await signIn.second.type(first.slice(0, -4) + "2222");
      await signIn.says("That recovery code is not correct.");
      await expect(signIn.second.code).toHaveValue("");
      await signIn.second.type(first.toUpperCase().replaceAll("-", " "));
      await other.account.says("You signed in with a recovery code.", "You have 9 codes left. Cross out the one you used.");
      await other.account.isAt(2, "email and a code, or a trusted browser");
      await expect(other.account.part("Recovery codes")).toContainText("9 of 10 codes left.");
      const letter = await mail?.read(ADA, /: A recovery code was used$/);
      expect(letter?.text).toContain("You have 9 codes left.");
      expect(letter?.text).not.toContain(first.slice(0, 9));

      const third = await newVisitor({ javaScriptEnabled });
      await third.signsIn();
      await third.signIn.second.takes("Recovery code");
      await third.signIn.second.type(first);
      await third.signIn.says("That recovery code has already been used.");
      await third.signIn.second.type(second);
      await third.account.says("You have 8 codes left.");
    });

    test("a sign-in is given up at the second step, and nobody is in", async ({ visitor }) => {
      const { signIn, account } = visitor;
      await visitor.signsIn();
      await visitor.addsApp();
      await account.signOut();
      await visitor.signsIn();
      await signIn.startOver();
      await signIn.hasHeading("Sign in");
      await account.open();
      await signIn.hasHeading("Sign in");
      await expect(signIn.second.code).toHaveCount(0);
    });

    test("five wrong codes make everybody wait who has come so far, and another way stays open", async ({ visitor, newVisitor }) => {
      await visitor.signsIn();
      const app = await visitor.addsApp();
      const token = await visitor.addsToken();
      const other = await newVisitor({ javaScriptEnabled });
      const { signIn, account } = other;
      await other.signsIn();
      for (let tries = 0; tries < 5; tries++) await signIn.second.type(app.wrong());
      await signIn.says("Too many wrong");
      await signIn.second.type(app.next());
      await signIn.says("Too many wrong");
      await signIn.second.takes("Counter token");
      await signIn.second.type(tokenCode(token, 1));
      await account.isOf(ADA);
    });
  });
}

for (const what of ["a U2F key", "a USB key without user verification", "a USB key with a PIN", "this device"] as const) {
  test(`${what} is added to an account and opens it again`, async ({ visitor, mail }) => {
    const { account, signIn, securityKeys: keys, page } = visitor;
    const key = await SecurityKey.plugIn(page, KINDS[what]);
    await visitor.signsIn();
    await visitor.addsApp();
    await mail?.read(ADA, /: A factor was added to your account$/);
    await keys.open();
    await keys.register("Blue key");
    await account.says("Blue key has been added.");
    expect((await mail?.read(ADA, /: A factor was added to your account$/))?.text).toContain("Blue key");
    // Otherwise a passkey signs in as soon as the browser offers it.
    await key.isTouched(false);
    await account.signOut();
    await visitor.signsIn();
    await signIn.asksForSecondFactor();
    await key.isTouched(true);
    await expect(signIn.second.middle).toHaveText("Security key");
    await signIn.second.touch();
    await account.isOf(ADA);
    await account.isAt(3, "email and a security key, or a passkey");
  });
}

test("a key that is not the account's opens nothing, nor does a copy", { tag: "@redis" }, async ({ visitor }) => {
  const { account, signIn, securityKeys: keys, page } = visitor;
  const own = await SecurityKey.plugIn(page);
  await visitor.signsIn();
  await visitor.addsApp();
  await keys.open();
  await keys.register("Blue key");
  await account.signOut();
  await visitor.signsIn();
  await own.becomesACopyTakenAt(0);
  await signIn.second.touch();
  await signIn.says("There may be a copy of Blue key.");
  await own.pullOut();
  await SecurityKey.plugIn(page);
  await signIn.second.touchInVain();
  await signIn.says("No key answered.");
  await account.open();
  await signIn.asksForSecondFactor();
});

test.describe("where scripts are off", () => {
  test("an account with a key says what is missing, and its app opens it", async ({ visitor, newVisitor }) => {
    const { account, securityKeys: keys, page } = visitor;
    await SecurityKey.plugIn(page);
    await visitor.signsIn();
    const app = await visitor.addsApp();
    await keys.open();
    await keys.register();
    await account.says("Security key 1 has been added.");
    const other = await newVisitor({ javaScriptEnabled: false });
    await other.signsIn();
    await other.signIn.says(texts.noScripts, texts.useAnother);
    await expect(other.page.getByRole("button", { name: texts.useKey })).toHaveCount(0);
    await other.signIn.second.takes("Authenticator app");
    await other.signIn.second.type(app.next());
    await other.account.isOf(ADA);
  });
});
