// Accounts without a second factor: created by the first sign-in, signed out of, and signed in to again.
import { expect, test } from "../fixtures/test.ts";
import { ADA, type Visitor } from "../pages/visitor.ts";
import { texts } from "../pages/texts.ts";
import { COOLDOWN_SECONDS } from "../fixtures/clock.ts";

test.use({ mailDelivery: "mail server" });

const wrongCode = (code: string) => code.slice(0, -1) + ((Number(code.at(-1)) + 1) % 10);

for (const javaScriptEnabled of [true, false]) {
  test.describe(javaScriptEnabled ? "with scripts" : "without scripts", () => {
    test.use({ javaScriptEnabled });

    test("first sign-in creates an account, and later sign-ins reuse it", async ({ visitor, mail }) => {
      const { overview, signIn, account } = visitor;
      await overview.open();
      await overview.followLink("Sign in");
      await signIn.expectHeading(texts.signIn);
      await signIn.requestCode("Ada@Example.org");
      await signIn.expectHeading(texts.enterEmailCode);
      await signIn.type((await mail?.code("Ada@Example.org")) ?? "");
      await account.expectMessage("Your account has been created.", "Sign in with this email address from now on.");
      await account.expectAddress("Ada@Example.org");
      await expect(account.offer).toContainText("Add a sign-in method");
      await account.expectSignedInWith("email only");
      await expect(account.part("Sign-in methods")).toContainText("Anyone who can read your mailbox can sign in. Add a method to prevent that.");
      await expect(account.devices).toHaveCount(1);
      await account.show("Activity");
      await expect(account.events).toContainText(["Account created"]);
      expect((await mail?.read("Ada@Example.org", /: Your account was created$/))?.text).toContain("/not-me?ticket=");

      await account.signOut();
      await signIn.expectMessage("You are signed out.", "This browser no longer has access to your account.");
      await account.open();
      await signIn.expectHeading(texts.signIn);
      await visitor.signInByEmail(ADA);
      await account.expectAddress("Ada@Example.org");
      await expect(account.note).toHaveCount(0);
      await account.show("Activity");
      await expect(account.events).toContainText(["Signed in with email only", "Signed out", "Account created"]);
    });
  });
}

test("wrong code and another browser's code are rejected, and the correct code is accepted", async ({ visitor, newVisitor, mail }) => {
  const { signIn, account } = visitor;
  await signIn.open();
  await signIn.requestCode("ada");
  await signIn.expectMessage(texts.notAnAddress);
  await expect(signIn.address).toHaveValue("ada");
  await signIn.requestCode(ADA);
  const code = (await mail?.code(ADA)) ?? "";
  await signIn.type("12345");
  await signIn.expectMessage(texts.notAnEmailCode);
  await signIn.type(wrongCode(code));
  await signIn.expectMessage(texts.wrongCode);
  await expect(signIn.page.getByText("4 attempts left.")).toBeVisible();
  const otherBrowser = await newVisitor();
  await otherBrowser.signIn.open();
  await otherBrowser.signIn.requestCode("eve@example.org");
  await otherBrowser.signIn.type(code);
  await otherBrowser.signIn.expectMessage(texts.wrongCode);
  await signIn.type(code);
  await account.expectAddress(ADA);
});

test("changing the address sends no code until the cooldown ends", { tag: "@slow" }, async ({ visitor: { signIn, account }, mail, portal }) => {
  await signIn.open();
  await signIn.requestCode("nobody@example.org");
  await signIn.useAnotherAddress();
  await signIn.expectHeading(texts.signIn);
  await signIn.requestCode(ADA);
  await signIn.expectMessage(texts.sentAMomentAgo);
  await account.open();
  await signIn.expectHeading(texts.signIn);
  portal.clock.advance(COOLDOWN_SECONDS);
  await signIn.requestCode(ADA);
  // This would be the wrong code if the refused request had sent an email too.
  await signIn.type((await mail?.code(ADA)) ?? "");
  await account.expectAddress(ADA);
});

test("known and unknown addresses get the same pages before verification", { tag: "@slow" }, async ({ visitor, newVisitor, mail }) => {
  await visitor.signInByEmail(ADA);
  await visitor.enrolTotp();
  const seen = [];
  for (const address of [ADA, "alice@example.org"]) seen.push(await unverifiedView(await newVisitor(), address, mail));
  expect(seen[0]).toEqual(seen[1]);
});

/** Returns everything that is shown to a person who enters an address but cannot read its email. */
async function unverifiedView({ signIn, page }: Visitor, address: string, mail: Visitor["mail"]): Promise<string[]> {
  const shown: string[] = [];
  const capture = async () => {
    const text = await page.getByRole("main").innerText();
    shown.push(text.replace(/\d+ (minutes?|seconds?)/g, "a while").replaceAll(address, "the address"));
  };
  await signIn.open();
  await signIn.requestCode(address);
  await capture();
  const code = (await mail?.code(address)) ?? "";
  await signIn.type(wrongCode(code));
  await capture();
  await signIn.resend();
  await capture();
  for (let tries = 0; tries < 4; tries++) await signIn.type(wrongCode(code));
  await capture();
  return shown;
}

test("account pages redirect to sign-in when signed out, and the reverse when signed in", { tag: "@slow" }, async ({ visitor }) => {
  const { signIn, account, overview } = visitor;
  for (const path of ["/account", "/account/security", "/account/activity", "/account/profile", "/account/add", "/account/sessions", "/account/address", "/account/delete", "/step-up"]) {
    await visitor.at(path).open();
    await signIn.expectHeading(texts.signIn);
  }
  await visitor.signInByEmail();
  await signIn.open();
  await account.expectAddress(ADA);
  await visitor.saveToAccount.open();
  await account.expectAddress(ADA);
  await overview.open();
  await expect(overview.page.getByRole("region", { name: "Your account" })).toContainText(`Signed in as ${ADA}`);
});
