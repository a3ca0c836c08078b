// The end of a session, the beginning of a new one, and the browser's navigation buttons.
import { TotpApp } from "../fixtures/authenticator.ts";
import { expect, test } from "../fixtures/test.ts";
import { texts } from "../pages/texts.ts";

test("ending a session discards its factors, and a new one starts without any", async ({ visitor }) => {
  const { overview, totp, page } = visitor;
  await visitor.confirmAddress();
  await overview.open();
  await overview.expectLevel(1, "email only");
  const other = await visitor.newTab();
  await other.totp.open();

  await overview.endSession();
  await overview.expectHeading("You ended this session");
  expect(await page.context().cookies()).toEqual([]);
  await other.totp.press(texts.showQr);
  await other.totp.expectHeading(texts.sessionEnded);
  expect(visitor.monitor.document(other.page).status).toBe(401);

  await overview.press(texts.begin);
  await overview.expectHeading(texts.walkthrough);
  await overview.expectNotBegun();
  await totp.open();
  await totp.expectHeading(texts.setUpTotp);
});

test("unknown session cookie is replaced, not adopted", async ({ visitor, portal }) => {
  const { overview, emailCode, page } = visitor;
  const unknown = { name: "postern", value: "AAAAAAAAAAAAAAAAAAAAAA", url: portal.origin };
  await page.context().addCookies([unknown]);
  await overview.open();
  await overview.expectHeading(texts.walkthrough);
  expect((await page.context().cookies())[0]?.value).not.toBe(unknown.value);
  await emailCode.open();
  await emailCode.expectHeading(texts.askForAddress);
});

test("raising the assurance level rotates the session id and invalidates the old one", async ({ visitor, newVisitor, portal }) => {
  await visitor.overview.open();
  const [before] = await visitor.page.context().cookies();
  await visitor.confirmAddress();
  const [after] = await visitor.page.context().cookies();
  expect(after?.value).not.toBe(before?.value);
  const thief = await newVisitor();
  await thief.page.context().addCookies([{ name: "postern", value: before?.value ?? "", url: portal.origin }]);
  await thief.account.open();
  await thief.account.expectHeading(texts.sessionEnded);
});

test("back, forward and reload do not resubmit a form", { tag: "@slow" }, async ({ visitor }) => {
  const { emailCode, overview, page } = visitor;
  await overview.open();
  await overview.start();
  await emailCode.requestCode("ada@example.org");
  await emailCode.type("12345");
  await emailCode.expectMessage(texts.notAnEmailCode);
  const posts = visitor.monitor.posts();
  expect(posts).toBe(2);
  await emailCode.reload();
  await emailCode.expectMessage(texts.notAnEmailCode);
  await emailCode.back();
  await emailCode.navigate(() => page.goForward());
  await emailCode.expectHeading(texts.enterEmailCode);
  expect(visitor.monitor.posts()).toBe(posts);
});

test("reloading keeps each page's heading and a pending enrolment", { tag: "@slow" }, async ({ visitor }) => {
  const { overview, emailCode, totp, clients, rotateClient, disableBySecret, outbox, phone } = visitor;
  await visitor.confirmAddress();
  await totp.open();
  await totp.choose();
  const key = await totp.key();
  for (const pageObject of [overview, emailCode, totp, clients, rotateClient, disableBySecret, outbox, phone, visitor.at("/session-ended"), visitor.at("/nowhere")]) {
    await pageObject.open();
    const heading = await pageObject.heading.innerText();
    await pageObject.reload();
    await pageObject.expectHeading(heading);
  }
  await totp.open();
  expect(await totp.key()).toBe(key);
  await totp.type(new TotpApp(key).now());
  await totp.expectEnrolled();
});

test("code entered again in a second tab is reported as used, and the address stays confirmed", { tag: "@slow" }, async ({ visitor }) => {
  const code = await visitor.requestEmailCode();
  const other = await visitor.newTab();
  await other.emailCode.open();
  await other.emailCode.expectHeading(texts.enterEmailCode);
  await visitor.emailCode.type(code);
  await visitor.emailCode.expectMessage(texts.accepted);
  await other.emailCode.type(code);
  await other.emailCode.expectMessage(texts.codeUsedElsewhere);
  await other.emailCode.expectHeading(texts.addressConfirmed);
});
