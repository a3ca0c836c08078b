// Accounts without a second factor: created by the first sign-in, signed out of, and signed in to again.
import { expect, test } from "../../fixtures/test.ts";
import { ADA } from "../../pages/visitor.ts";
import { texts } from "../../pages/texts.ts";

test.use({ mailDelivery: "mail server" });

const wrongCode = (code: string) => code.slice(0, -1) + ((Number(code.at(-1)) + 1) % 10);

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("first sign-in creates an account, and later sign-ins reuse it", async ({ visitor, mail }) => {
    const { overview, signIn, account } = visitor;
    await overview.open();
    await overview.followLink("Sign in");
    await signIn.expectHeading(texts.signIn);
    await signIn.requestCode("Ada@Example.org");
    await signIn.expectHeading(texts.enterEmailCode);
    await signIn.type(`Postern: ${await mail?.code("Ada@Example.org")} is your code`);
    await account.expectMessage("Your account has been created.");
    await account.expectAddress("Ada@Example.org");
    await expect(account.offer).toContainText("Add a sign-in method");
    await account.expectSignedInWith("email only");
    await expect(account.part("Sign-in methods")).toContainText(
      "Anyone who can read your mailbox can sign in. Add a method to prevent that.",
    );
    await expect(account.devices).toHaveCount(1);
    await account.show("Activity");
    await expect(account.events).toContainText(["Account created"]);
    expect((await mail?.read("Ada@Example.org", /: Your account was created$/))?.text).toContain("/not-me#ticket=");

    await account.signOut();
    await signIn.expectMessage("You are signed out.");
    await account.open();
    await signIn.expectHeading(texts.signIn);
    await visitor.signInByEmail(ADA);
    await account.expectAddress("Ada@Example.org");
    await expect(account.note).toHaveCount(0);
    await account.show("Activity");
    await expect(account.events).toContainText(["Signed in with email only", "Signed out", "Account created"]);
  });
});

test(
  "wrong code and another browser's code are rejected, and the correct code is accepted",
  { tag: "@slow" },
  async ({ visitor, newVisitor, mail }) => {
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
  },
);

test(
  "account pages redirect to sign-in when signed out, and the reverse when signed in",
  { tag: "@slow" },
  async ({ visitor }) => {
    const { signIn, account, overview } = visitor;

    for (const path of [
      "/account",
      "/account/security",
      "/account/activity",
      "/account/profile",
      "/account/add",
      "/account/sessions",
      "/account/address",
      "/account/delete",
      "/step-up",
    ]) {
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
  },
);
