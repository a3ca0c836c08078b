// Creating an account from a visit keeps the selected factors.
import { tokenCode } from "../fixtures/authenticator.ts";
import { SecurityKey } from "../fixtures/security-key.ts";
import { expect, test } from "../fixtures/test.ts";
import { ADA } from "../pages/visitor.ts";
import { texts } from "../pages/texts.ts";

test.use({ letters: "mail server" });

test("mail, app and key of a visit are kept in an account, and the same app opens it again", { tag: "@redis" }, async ({ visitor, mail }) => {
  const { overview, keep, account, signIn, securityKeys: keys, page } = visitor;
  await SecurityKey.plugIn(page);
  await visitor.provesAddress();
  const app = await visitor.addsApp();
  await keys.open();
  await keys.register("Blue key");
  await keys.try();
  await overview.open();
  const [before] = await page.context().cookies();
  await overview.followLink("Save to an account");
  await keep.hasHeading("Save to an account");
  await expect(page.getByText(`Create an account for ${ADA}`)).toBeVisible();
  await expect(keep.ticks).toHaveCount(2);
  for (const name of [/^Authenticator app/, /^Blue key/]) await expect(keep.tick(name)).toBeChecked();
  await keep.keep();

  await account.says("Your account has been created.");
  await account.isOf(ADA);
  await account.isAt(3, "email and a security key, or a passkey");
  await expect(account.factors.getByRole("heading")).toHaveText(["Authenticator app", "Blue key"]);
  await expect(account.offer).toContainText("Get your recovery codes");
  const after = await page.context().cookies();
  expect(after.find(({ name }) => name === "postern")?.value).not.toBe(before?.value);
  await mail?.read(ADA, /: Your account was created$/);

  await account.signOut();
  await signIn.says("You are signed out.");
  await visitor.signsIn();
  await signIn.asksForSecondFactor();
  await signIn.second.takes("Authenticator app");
  await signIn.second.type(app.next());
  await account.isOf(ADA);
  await account.isAt(2, "email and a code, or a trusted browser");
});

test("what is not ticked stays behind", async ({ visitor }) => {
  const { keep, account, totp, overview } = visitor;
  await visitor.provesAddress();
  await visitor.addsApp();
  await keep.open();
  await keep.tick(/^Authenticator app/).uncheck();
  await keep.keep();
  await account.says("Your account has been created.");
  await account.isAt(1, "email only");
  await expect(account.factors).toHaveCount(0);
  await totp.open();
  await totp.hasHeading(texts.setUpTotp);
  await overview.open();
  await expect(overview.page.getByRole("link", { name: "Save to an account" })).toHaveCount(0);
});

test("an address that has an account is told so, and nothing of the visit enters it", async ({ visitor, newVisitor }) => {
  await visitor.signsIn();
  const other = await newVisitor();
  const { keep, signIn } = other;
  await other.provesAddress();
  await other.addsApp();
  await keep.open();
  await keep.keep();
  await keep.says("An account with this email address already exists.");
  await keep.followLink("Sign in", keep.page.getByRole("main"));
  await signIn.hasHeading("Sign in");
  await visitor.account.open();
  await expect(visitor.account.factors).toHaveCount(0);
});

test("a visit without an address is sent to prove one", async ({ visitor: { keep, emailCode } }) => {
  await keep.open();
  await keep.says("You have not confirmed an email address yet.");
  await keep.followLink(texts.askForAddress);
  await emailCode.hasHeading(texts.askForAddress);
});

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("a visit with app and token becomes an account that the token opens", async ({ visitor }) => {
    const { overview, keep, account, signIn } = visitor;
    await visitor.provesAddress();
    await visitor.addsApp();
    const token = await visitor.addsToken();
    await overview.open();
    await overview.followLink("Save to an account");
    await keep.keep();
    await account.says("Your account has been created.");
    await expect(account.factors.getByRole("heading")).toHaveText(["Authenticator app", "Counter token"]);
    await account.signOut();
    await visitor.signsIn();
    await signIn.second.takes("Counter token");
    await signIn.second.type(tokenCode(token, 1));
    await account.isOf(ADA);
    await account.isAt(2, "email and a code, or a trusted browser");
  });
});
